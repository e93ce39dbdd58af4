package sensornet.bench;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import sensornet.base.json.JsonReader;

/** A webhook on loopback that notes when each alarm arrives. */
final class WebhookReceiver implements AutoCloseable {
    private record Raised(Object sensor, long nanos) {
    }

    private final List<Raised> raised = new CopyOnWriteArrayList<>();
    private final int port;
    private HttpServer server;

    /** @param port one that the system does not give to outgoing connections, so that it is still free after an outage */
    WebhookReceiver(int port) throws IOException {
        this.port = port;
        open();
    }

    String url() {
        return "http://127.0.0.1:" + port + "/";
    }

    /** Loads the server's classes. Otherwise that time would count toward the first alarm of whichever contender runs first. */
    void warmUp(HttpClient http) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url())).timeout(Duration.ofSeconds(AlarmPeers.PATIENCE_SECONDS))
                .POST(HttpRequest.BodyPublishers.ofString("{}")).build();
        http.send(request, HttpResponse.BodyHandlers.discarding());
    }

    /** Also ends an outage. */
    void open() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/", this::receive);
        server.start();
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            String text = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            long now = System.nanoTime();
            if (JsonReader.read(text) instanceof Map<?, ?> body && "raised".equals(body.get("state"))
                    && String.valueOf(body.get("rule")).contains("above")) {
                raised.add(new Raised(body.get("sensor"), now));
            }
            exchange.sendResponseHeaders(204, -1);
        }
    }

    /** When each message came that raises the alarm of this sensor's upper limit, by {@link System#nanoTime}. */
    List<Long> arrivals(String sensor) {
        return raised.stream().filter(message -> sensor.equals(message.sensor)).map(Raised::nanos).toList();
    }

    /** Connections are refused from now on. */
    @Override
    public void close() {
        server.stop(0);
    }
}
