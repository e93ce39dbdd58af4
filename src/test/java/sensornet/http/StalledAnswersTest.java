package sensornet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StalledAnswersTest {
    private static final int THREADS = 3;

    @Test
    @Tag("long")
    void clientsThatDoNotReadGiveTheThreadsBack() throws IOException {
        byte[] much = new byte[16 << 20];
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        List<Socket> clients = new ArrayList<>();
        try (StalledAnswers stalled = new StalledAnswers(300)) {
            server.setExecutor(threads);
            server.createContext("/", exchange -> {
                stalled.begin(exchange);
                try {
                    Answers.send(exchange, 200, "text/plain", exchange.getRequestURI().getPath().equals("/much") ? much : new byte[] {'x'});
                } finally {
                    exchange.close();
                    stalled.end();
                }
            });
            server.start();
            for (int i = 0; i < 2 * THREADS; i++) {
                Socket client = new Socket(InetAddress.getLoopbackAddress(), server.getAddress().getPort());
                client.getOutputStream().write("GET /much HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                clients.add(client);
            }
            var asked = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/").toURL().openConnection();
            asked.setReadTimeout(60_000);
            assertEquals("x", new String(asked.getInputStream().readAllBytes(), StandardCharsets.US_ASCII));
            var whole = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/much").toURL().openConnection();
            assertEquals(much.length, whole.getInputStream().readAllBytes().length, "an answer that is read");
        } finally {
            for (Socket client : clients) {
                client.close();
            }
            server.stop(0);
            threads.shutdownNow();
        }
    }
}
