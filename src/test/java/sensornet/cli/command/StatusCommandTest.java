package sensornet.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import sensornet.cli.PeerCommand;
import sensornet.client.HttpText;

class StatusCommandTest {
    /** Many programs answer /status, and a stranger may answer the broadcast. */
    @Test
    void whatNoPeerAnswersIsOneLine() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String peer = "127.0.0.1:" + server.getAddress().getPort();
        String[] answer = {""};
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(answer[0].getBytes(StandardCharsets.US_ASCII));
            exchange.close();
        });
        server.start();
        try {
            for (String each : List.of("{\"status\":\"ok\"}", "[]", "7", "x", "{\"peer\":{},\"missing\":[]}", "[".repeat(100_000))) {
                answer[0] = each;
                ByteArrayOutputStream err = new ByteArrayOutputStream();
                StatusCommand command = new StatusCommand();
                IOException failure = assertThrows(IOException.class, () -> command.run(new CommandLine(command.spec()).parseArgs("--peer", peer),
                        new PrintStream(new ByteArrayOutputStream()), new PrintStream(err)), each);
                assertEquals("the answer from http://" + peer + " did not come from a peer", failure.getMessage());
                assertEquals("", err.toString(), "a second line");
            }
        } finally {
            server.stop(0);
        }
    }

    /** Otherwise a host that runs this by cron would be told of trouble for ever. */
    @Test
    void aPeerThatShowsItsPageOnlyWithATokenIsNoTrouble() throws IOException {
        HttpText.Said hidden = new HttpText.Said("b:1", null, new HttpText.TokenNeeded("b asks for a token"));
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{\"findings\":[]}".getBytes(StandardCharsets.US_ASCII));
            exchange.close();
        });
        server.start();
        HttpText.Said open = new HttpText.Said("127.0.0.1:" + server.getAddress().getPort(), "{\"peer\":{\"id\":\"a\",\"http\":\"a:1\",\"phase\":\"LEADER\",\"group\":\"g\"},\"view\":null,"
                + "\"missing\":[],\"log\":{},\"rates\":{},\"queues\":{},\"sensors\":[]}", null);
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        try {
            assertEquals(PeerCommand.OK, StatusCommand.show(List.of(open, hidden), new HttpText(null), false, true, new PrintStream(new ByteArrayOutputStream()), new PrintStream(err)));
        } finally {
            server.stop(0);
        }
        assertEquals("", err.toString());
        assertThrows(HttpText.TokenNeeded.class, () -> StatusCommand.show(List.of(hidden), new HttpText(null), false, true, System.out, System.err));
    }
}
