package sensornet.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.client.HttpText;

class AnyPeerTest {
    @ParameterizedTest
    @CsvSource({"127.0.0.1:80,true", "[::1]:80,true", "203.0.113.77:80,false", "[2001:db8::1]:80,false", "localhost:80,false"})
    void onlyALocalIpLiteralCountsAsThisMachine(String page, boolean expected) {
        assertEquals(expected, AnyPeer.isOnThisMachine(page));
    }

    @Test
    void searchPrefersAReadyHostToOneThatNeverAnswers() throws IOException {
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        HttpServer ready = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
        ready.createContext("/readyz", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.close();
        });
        ready.start();
        try (ServerSocket silent = new ServerSocket(0, 0, loopback)) {
            List<String> pages = List.of("127.0.0.1:" + silent.getLocalPort(), "127.0.0.1:" + ready.getAddress().getPort());
            HttpText http = new HttpText(null);
            http.get(pages.get(1), "/readyz", 30_000, 1); // A server's first answer can be slower than the search allows.
            assertEquals(1, AnyPeer.firstReady(http, pages));
        } finally {
            ready.stop(0);
        }
    }
}
