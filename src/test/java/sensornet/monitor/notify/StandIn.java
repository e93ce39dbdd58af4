package sensornet.monitor.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP server on loopback that keeps the requests, and answers as it is told. */
public final class StandIn implements AutoCloseable {
    private final HttpServer server;
    private final List<Got> requests = new CopyOnWriteArrayList<>();
    private volatile Canned answer = new Canned(200, "", Map.of());

    /** One request. */
    public record Got(String method, String target, Headers headers, String body) {
    }

    private record Canned(int status, String body, Map<String, String> headers) {
    }

    public StandIn() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                Canned canned = answer;
                requests.add(new Got(exchange.getRequestMethod(), exchange.getRequestURI().toString(), exchange.getRequestHeaders(),
                        new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
                canned.headers().forEach(exchange.getResponseHeaders()::add);
                byte[] body = canned.body().getBytes(UTF_8);
                exchange.sendResponseHeaders(canned.status(), body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
    }

    public void answer(int status, String body) {
        answer(status, body, Map.of());
    }

    public void answer(int status, String body, Map<String, String> headers) {
        answer = new Canned(status, body, headers);
    }

    /** {@code HOST:PORT}. */
    public String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    public List<Got> requests() {
        return List.copyOf(requests);
    }

    public Got last() {
        return requests.get(requests.size() - 1);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
