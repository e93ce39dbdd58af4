package sensornet.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import sensornet.cli.UsageException;

class TailCommandTest {
    private static final int ALL = 6;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private HttpServer server;
    private int asked;
    /** How many rows come before the connection breaks. */
    private int atOnce;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        asked++;
        int done = Integer.parseInt(exchange.getRequestURI().getQuery().replaceAll(".*after=(x-)?(\\d+).*", "$2"));
        StringBuilder text = new StringBuilder("sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa,origin,n,position\n");
        for (int i = done + 1; i <= Math.min(ALL, done + atOnce); i++) {
            text.append(i).append(",2026-01-01T00:00:00Z,s,1,,,a/1,").append(i).append(",\n#at x-").append(i).append('\n');
        }
        exchange.sendResponseHeaders(200, text.length() + (done + atOnce < ALL ? 1 : 0));
        exchange.getResponseBody().write(text.toString().getBytes(StandardCharsets.US_ASCII));
        exchange.getResponseBody().flush();
        exchange.close();
    }

    private int tail() throws IOException, UsageException {
        TailCommand command = new TailCommand();
        return command.run(new CommandLine(command.spec()).parseArgs("--peer", "127.0.0.1:" + server.getAddress().getPort()),
                new PrintStream(out), new PrintStream(new ByteArrayOutputStream()));
    }

    /** A peer ends an answer that is not read for half a minute. A slow program behind the pipe makes this happen again and again. */
    @Test
    @Tag("long")
    void anAnswerThatBreaksOffIsContinuedAsOftenAsItGetsFurther() throws IOException, UsageException {
        atOnce = 1;
        assertEquals(0, tail());
        assertEquals(ALL + 1, out.toString().lines().count());
    }

    @Test
    @Tag("long")
    void itGivesUpIfItGetsNoFurther() {
        assertThrows(IOException.class, this::tail);
        assertEquals(3, asked);
    }
}
