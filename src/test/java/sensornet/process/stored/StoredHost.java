package sensornet.process.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import sensornet.FreePorts;
import sensornet.process.Await;
import sensornet.process.PeerProcess;

/** A peer of any release, used only through its standard input and HTTP. In JSON and in patterns, ' stands for a double quote. */
final class StoredHost {
    /** The host whose directory is stored. */
    static final String ID = "lab1";
    /** A group has a key if this file lies beside the hosts' directories. */
    static final String KEY_FILE = "group.key";
    private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final PeerProcess process;
    private final int devicePort;
    /** Null until the first request. Finding the address means reading the whole log. */
    private String httpAddress;

    private StoredHost(PeerProcess process, int devicePort) {
        this.process = process;
        this.devicePort = devicePort;
    }

    /** Returns at once. The peer reads standard input, and with {@code listens} also accepts readings over HTTP. */
    static StoredHost launch(Site site, String id, PeerProcess.Launch launch, boolean listens, List<String> more) throws IOException {
        Path data = site.data();
        int devicePort = FreePorts.next();
        List<String> options = new ArrayList<>(more);
        options.addAll(List.of("--broadcast-port", "" + site.broadcastPort(), "--sensor", "stdin"));
        if (listens) {
            options.addAll(List.of("--sensor", "own=listen:" + devicePort));
        }
        if (Files.exists(data.resolve(KEY_FILE))) {
            options.addAll(List.of("--key-file", data.resolve(KEY_FILE).toString()));
        }
        return new StoredHost(site.start(id, withMoreHeap(launch), options), devicePort);
    }

    /** The usual heap of a test's peer is too small for the wide rows of {@link Sealed}. */
    private static PeerProcess.Launch withMoreHeap(PeerProcess.Launch launch) {
        List<String> jvm = new ArrayList<>(launch.jvm());
        jvm.add("-Xmx256m");
        return new PeerProcess.Launch(launch.command(), jvm, launch.program());
    }

    StoredHost awaitReady() {
        Await.until(process.id() + " has a view", () -> process.lastView() != null || !process.isAlive());
        assertThat(process.isAlive()).as("%s is running: %s", process.id(), process.stderr()).isTrue();
        Await.until(process.id() + " is ready", () -> request("/readyz", null).statusCode() == 200);
        return this;
    }

    PeerProcess process() {
        return process;
    }

    Path directory() {
        return process.dataDir().resolve(process.id());
    }

    void stop() {
        process.terminate();
        assertEquals(0, process.exitCode());
    }

    /** Writes lines of one reading each to standard input, and waits for their rows. */
    void record(List<String> lines) throws IOException {
        int wanted = process.csv().rowCount() + lines.size();
        process.feed(lines);
        Await.until("the CSV files have " + wanted + " rows", () -> process.csv().rowCount() >= wanted);
    }

    /** Sends a message as a device does. */
    void send(String sensor, String json) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + devicePort + "/in/" + sensor));
        HttpResponse<String> response = exchange(request.POST(body(json)));
        assertEquals(200, response.statusCode(), response.body());
    }

    String get(String path) {
        return answer(path, null);
    }

    String post(String path, String json) {
        return answer(path, json);
    }

    void await(String path, String pattern) {
        String wanted = "(?s).*(?:" + pattern.replace('\'', '"') + ").*";
        try {
            Await.until(path + " has " + pattern, () -> get(path).matches(wanted));
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + ": " + get(path), e);
        }
    }

    /** Sends a change with another token than the owner's, and returns the status, a space, and the body. */
    String postWith(String token, String path, String json) {
        HttpResponse<String> response = request(token, path, json);
        return response.statusCode() + " " + response.body();
    }

    /** Repeats the request while the peer is still reading its files or its logbook. */
    private String answer(String path, String json) {
        List<HttpResponse<String>> responses = new ArrayList<>();
        Await.until(path + " is available", () -> {
            responses.add(0, request(path, json));
            return responses.get(0).statusCode() != 503;
        });
        assertEquals(200, responses.get(0).statusCode(), path + ": " + responses.get(0).body());
        return responses.get(0).body();
    }

    private HttpResponse<String> request(String path, String json) {
        return request(changeToken(), path, json);
    }

    private HttpResponse<String> request(String token, String path, String json) {
        if (httpAddress == null) {
            httpAddress = process.httpAddress();
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + httpAddress + path))
                .header("Authorization", "Bearer " + token).header("Sensornet-Author", "Maria");
        return exchange(json == null ? request : request.header("Content-Type", "application/json").POST(body(json)));
    }

    private String changeToken() {
        Path file = directory().resolve("change-token");
        try {
            return Files.exists(file) ? Files.readAllLines(file).get(0) : "none";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static HttpRequest.BodyPublisher body(String json) {
        return HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'));
    }

    private static HttpResponse<String> exchange(HttpRequest.Builder request) {
        return CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .orTimeout(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }
}
