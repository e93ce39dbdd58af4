package sensornet.process.alarms;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.monitor.notify.NtfyServer;
import sensornet.process.Await;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** A real ntfy behind a relay that passes an answer on only when it is complete, as nginx does with a short one. */
class BufferingProxyIT {
    @RegisterExtension
    final Peers peers = new Peers();
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    void behindABufferingProxyMessagesArriveAndAFindingAdvisesDisablingBuffering() throws IOException {
        try (NtfyServer ntfy = new NtfyServer(peers.dir(), "visitor-request-limit-burst: 100000")) {
            HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            proxy.createContext("/", exchange -> relay(exchange, ntfy));
            proxy.start();
            try {
                String channel = "maria=ntfy://127.0.0.1:" + proxy.getAddress().getPort() + "/lab?reply=yes";
                PeerProcess peer = peers.start("attic", "--notify", channel);
                Peers.awaitOneGroup(List.of(peer));
                String said = peers.ask(peer, "alarm", "test").out();
                Await.until("the message arrives, of which the command says: " + said, () -> !ntfy.titled("Test").isEmpty());
                Await.until("the buttons fail", () -> PeerHttp.get(peer, "/findings").contains("channel_failing"));
                String findings = PeerHttp.get(peer, "/findings");
                assertTrue(findings.contains("proxy_buffering off"), findings);
            } finally {
                proxy.stop(0);
            }
        }
    }

    private void relay(HttpExchange exchange, NtfyServer ntfy) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + ntfy.address() + exchange.getRequestURI()))
                .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
        exchange.getRequestHeaders().forEach((name, values) -> {
            if (name.startsWith("X-")) {
                request.header(name, values.get(0));
            }
        });
        client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray()).thenAccept(answer -> {
            try (exchange) {
                exchange.sendResponseHeaders(answer.statusCode(), answer.body().length);
                exchange.getResponseBody().write(answer.body());
            } catch (IOException e) {
                // The peer has stopped waiting.
            }
        });
    }
}
