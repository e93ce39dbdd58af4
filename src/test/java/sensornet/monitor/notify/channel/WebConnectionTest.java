package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.FreePorts;
import sensornet.base.Threads;
import sensornet.monitor.notify.delivery.SendProblem;
import sensornet.monitor.notify.delivery.SendResult;

/** Proxies, addresses and TLS, all on loopback. */
@Timeout(120)
class WebConnectionTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private final List<String> tunnels = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.example.org | x, .example.org   | 1
            a.example.org | EXAMPLE.org:443   | 1
            a.example.org | *                 | 1
            a.example.org | ample.org         | 2
            192.0.2.7     | 192.0.2.0/24      | 1
            192.0.2.7     | 192.0.2.128/25    | 2
            [::1]         | ::1               | 1
            """)
    void hostListedInTheNoProxyVariableBypassesTheProxy(String host, String rules, int ways) {
        assertEquals(ways, ProxyRoutes.to(URI.create("https://" + host), Map.of("HTTPS_PROXY", "p:3128", "no_proxy", rules)).size());
    }

    @Test
    void nextAddressIsTriedIfTheFirstRefusesTheConnection() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK); Socket socket = WebConnection.dial(
                List.of(new InetSocketAddress(LOOPBACK, FreePorts.next()), new InetSocketAddress(LOOPBACK, server.getLocalPort())),
                Socket::new, System.nanoTime() + TimeUnit.MINUTES.toNanos(1))) {
            assertEquals(server.getLocalPort(), socket.getPort());
        }
    }

    @Test
    @Tag("long")
    void proxiedRequestVerifiesTheTlsHostnameAndConnectsDirectlyIfTheProxyLoginFails(@TempDir Path directory) throws Exception {
        SSLContext usual = SSLContext.getDefault();
        SSLContext own = certificate(directory.resolve("store.p12"));
        HttpsServer server = HttpsServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(own));
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(exchange.getRequestHeaders().containsKey("Proxy-Authorization") ? 400 : 204, -1);
            exchange.close();
        });
        server.start();
        SSLContext.setDefault(own);
        try (ServerSocket proxy = new ServerSocket(0, 5, LOOPBACK)) {
            int port = server.getAddress().getPort();
            Threads.start("proxy", () -> IntStream.range(0, 4).forEach(i -> tunnel(proxy, port)));
            String closed = "127.0.0.1:" + FreePorts.next();
            String at = "@127.0.0.1:" + proxy.getLocalPort();
            assertEquals(SendResult.SENT, post(closed, "http://u:p%40" + at));
            assertEquals(List.of("CONNECT " + closed + " HTTP/1.1"), tunnels);
            assertEquals(SendProblem.of(SendProblem.Reason.UNREACHABLE,
                    "through the proxy, HTTP 407: check the login in https_proxy; directly, the server cannot be reached"),
                    post(closed, "u:wrong" + at).problem());
            assertEquals(SendResult.SENT, post("127.0.0.1:" + port, "u:wrong" + at));
            assertThat(post("localhost:" + port, "u:p@" + at).problem().text()).contains("not trusted");
        } finally {
            SSLContext.setDefault(usual);
            server.stop(0);
        }
    }

    private static SendResult post(String server, String proxy) {
        try (WebConnection connection = WebConnection.open(URI.create("https://" + server), Map.of("https_proxy", proxy), 30_000)) {
            return WebCall.Reply.of(connection.exchange("POST", Map.of(), "x")).result("");
        } catch (IOException e) {
            return SendResult.failed(Problems.of(e));
        }
    }

    /** Leads to that port, whatever it is asked for. */
    private void tunnel(ServerSocket proxy, int port) {
        try (Socket client = proxy.accept()) {
            List<String> head = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)).lines()
                    .takeWhile(line -> !line.isEmpty()).toList();
            boolean known = head.contains("Proxy-Authorization: " + WebCall.basic("u", "p@"));
            client.getOutputStream().write(("HTTP/1.1 " + (known ? 200 : 407) + " x\r\n\r\n").getBytes(UTF_8));
            if (known) {
                tunnels.add(head.get(0));
                try (Socket server = new Socket(LOOPBACK, port)) {
                    Threads.start("proxy-back", () -> copy(server, client));
                    copy(client, server);
                }
            }
        } catch (IOException e) {
            // The test is over.
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has left.
        }
    }

    private static SSLContext certificate(Path file) throws IOException, GeneralSecurityException, InterruptedException {
        assertEquals(0, new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-keyalg",
                "EC", "-dname", "CN=web", "-ext", "san=ip:127.0.0.1", "-keystore", file.toString(), "-storepass", "changeit")
                .start().waitFor());
        KeyStore store = KeyStore.getInstance(file.toFile(), "changeit".toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, "changeit".toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}
