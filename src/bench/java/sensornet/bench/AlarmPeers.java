package sensornet.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import sensornet.replication.store.directory.DataDirectory;

/** A group whose peers keep their data and send alarms to a webhook of its own. */
final class AlarmPeers implements AutoCloseable {
    static final int PATIENCE_SECONDS = 60;

    final Group group;
    final WebhookReceiver webhook;
    /** What {@code --notify} is for the peers that start from now on. */
    String channel;
    final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY).build();
    private final int size;

    /** Nothing runs before {@link #start()}. */
    AlarmPeers(Contender contender, int size) throws IOException {
        this.size = size;
        group = new Group(contender, size + 1); // for one more free port
        webhook = new WebhookReceiver(group.ports.get(size));
        channel = webhook.url();
    }

    void start() throws Exception {
        for (int i = 0; i < size; i++) {
            start(i);
        }
        group.awaitView();
    }

    void start(int index, String... more) throws IOException {
        List<String> options = new ArrayList<>(List.of("--keep-data", "--notify", channel, "--max-sensors", "20000",
                "--http-port", group.ports.get(index).toString()));
        options.addAll(List.of(more));
        group.start(index, List.of(Bench.HEAP), options);
    }

    /** A line with the present time. */
    static String reading(String sensor, int degrees) {
        return "DATA|" + sensor + "|" + Instant.now().truncatedTo(ChronoUnit.MILLIS) + "|" + degrees + "||\n";
    }

    void feed(int index, CharSequence lines) throws IOException {
        Node node = group.nodes.get(index);
        node.stdin.write(lines.toString().getBytes(StandardCharsets.US_ASCII));
        node.stdin.flush();
    }

    /** Waits until the first peer has a row of that sensor, because a rule must match one. */
    void awaitRow(String sensor) throws Exception {
        WaitUntil.until("row of " + sensor, PATIENCE_SECONDS, () -> Files.exists(group.nodes.get(0).csv(sensor)));
    }

    String changeToken() throws IOException {
        return Files.readAllLines(group.base.resolve("data").resolve(group.ids.get(0)).resolve(DataDirectory.CHANGE_TOKEN)).get(0);
    }

    void addRule(String rule) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + group.ports.get(0) + "/alarms/add"))
                .header("Authorization", "Bearer " + changeToken()).header("Content-Type", "application/json")
                .timeout(Duration.ofSeconds(PATIENCE_SECONDS))
                .POST(HttpRequest.BodyPublishers.ofString("{\"rule\":\"" + rule + "\"}")).build();
        HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IllegalStateException("the rule '" + rule + "' got " + answer.statusCode() + ": " + answer.body());
        }
    }

    /** Asks the first peer, and drops the answer. */
    void get(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + group.ports.get(0) + path))
                .timeout(Duration.ofSeconds(PATIENCE_SECONDS)).build();
        int status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        if (status != 200) {
            throw new IllegalStateException(path + " got " + status);
        }
    }

    @Override
    public void close() {
        group.close();
        webhook.close();
    }
}
