package sensornet.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.client.HttpText;

class ChangeTargetTest {
    @ParameterizedTest
    @CsvSource({"405, runs a release without this command: upgrade it", "500, answers with status 500"})
    void httpErrorWithoutABodyGetsAMessageBasedOnItsStatus(int status, String why) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/set", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
        try {
            String page = "127.0.0.1:" + server.getAddress().getPort();
            ChangeTarget target = new ChangeTarget(new HttpText(null), page, "token", null, "anna");
            assertEquals(HttpText.url(page) + " " + why,
                    assertThrows(IOException.class, () -> target.post("/set", new byte[] {'{', '}'}, 30_000)).getMessage());
        } finally {
            server.stop(0);
        }
    }
}
