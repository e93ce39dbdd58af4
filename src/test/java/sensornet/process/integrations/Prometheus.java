package sensornet.process.integrations;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import sensornet.base.json.JsonReader;
import sensornet.process.Commands;
import sensornet.process.Peers;

/** A real Prometheus, which listens on this machine only. */
final class Prometheus implements AutoCloseable {
    private static final Path SERVER = Path.of("/usr/bin/prometheus");

    private final HttpClient client = HttpClient.newHttpClient();
    private final String address;
    private final Process process;

    /** Skips the test on a machine without Prometheus. */
    static void assumeInstalled() {
        assumeTrue(Files.isExecutable(SERVER), "prometheus is not installed: .ci/install-tools installs it as root");
    }

    /** @param config its configuration; all other files are beside it */
    Prometheus(Path config) throws IOException {
        assumeInstalled();
        address = "127.0.0.1:" + Peers.freeTcpPort();
        process = new ProcessBuilder(SERVER.toString(), "--config.file=" + config, "--storage.tsdb.path=" + config.resolveSibling("tsdb"),
                "--web.listen-address=" + address).redirectErrorStream(true).redirectOutput(config.resolveSibling("prometheus.log").toFile()).start();
    }

    /** The series that the expression has now; none while Prometheus does not answer yet. */
    List<?> query(String expression) {
        return (List<?>) data("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8)).getOrDefault("result", List.of());
    }

    void readConfigAgain() {
        Commands.run("kill", "-HUP", "" + process.pid());
    }

    /** Each of our alerts that fires now, as its name and labels: {@code PeerMissing job=sensornet peer_id=a}. */
    Set<String> alerts() {
        Set<String> firing = new TreeSet<>();
        for (Object each : (List<?>) data("alerts").getOrDefault("alerts", List.of())) {
            Map<?, ?> alert = (Map<?, ?>) each;
            if (alert.get("state").equals("firing")) {
                StringBuilder text = new StringBuilder();
                ((Map<?, ?>) alert.get("labels")).forEach((name, value) -> text.append(name.equals("alertname") ? "" : " " + name + "=").append(value));
                firing.add(text.toString().replaceFirst("^Sensornet", ""));
            }
        }
        return firing;
    }

    @SuppressWarnings("unchecked")
    private Map<Object, Object> data(String path) {
        try {
            HttpResponse<String> answer = client.send(HttpRequest.newBuilder(URI.create("http://" + address + "/api/v1/" + path)).build(),
                    HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() == 400) {
                throw new AssertionError(path + ": " + answer.body());
            }
            return answer.statusCode() == 200 ? (Map<Object, Object>) ((Map<?, ?>) JsonReader.read(answer.body())).get("data") : Map.of();
        } catch (java.net.ConnectException e) {
            return Map.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }

    @Override
    public void close() {
        process.destroy();
        try {
            process.waitFor(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
    }
}
