package sensornet.process.sensors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.WrittenRows;
import sensornet.replication.store.logbook.LogbookScan;
import sensornet.sensor.shared.Declaration;

/** Devices and real clients in front of real peers. */
class ListenIT {
    private static final String TOKEN = "0123456789abcdef-token";

    @RegisterExtension
    final Peers peers = new Peers();
    private final HttpClient http = HttpClient.newHttpClient();

    /** A paused member stays in the view for a minute. */
    private PeerProcess listener(String id, int port, String... more) throws IOException {
        Path token = Files.writeString(peers.dir().resolve(id + ".token"), TOKEN + "\n");
        PeerProcess peer = peers.startPlain(id, Stream.concat(Stream.of("--sensor", "listen:" + port, "--sensor-option",
                "token-file=" + token, "--heartbeat-timeout", "60s", "--join-timeout", "500ms", "--http-port", "off"), Stream.of(more))
                .toList());
        peer.awaitLogged("devices can send readings to http://127.0.0.1:" + port + "/in/SENSOR");
        return peer;
    }

    private int post(int port, String body) {
        return send(port, body).join();
    }

    private CompletableFuture<Integer> send(int port, String body) {
        return http.sendAsync(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/in/freezer")).timeout(Duration.ofSeconds(30))
                .header("Authorization", "Bearer " + TOKEN).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.discarding()).thenApply(HttpResponse::statusCode);
    }

    private static int sharingHosts(PeerProcess peer) {
        Set<String> hosts = new HashSet<>();
        try {
            LogbookScan.of(peer.dataDir().resolve(peer.id()), event -> !event.kind().equals(Declaration.KIND) || hosts.add(event.key()));
        } catch (IOException e) {
            return 0; // it has no logbook yet
        }
        return hosts.size();
    }

    private static String row(long second) {
        return "freezer," + Instant.ofEpochSecond(second) + ",-18,,\n";
    }

    private static String reading(int second) {
        return "{\"time\":\"2026-01-01T00:00:0" + second + "Z\",\"temp\":-18.5}";
    }

    @Test
    void postSucceedsOnlyOnceReplicatedAndARetryAtAnotherHostIsRecordedOnce() throws Exception {
        int[] ports = {Peers.freeTcpPort(), Peers.freeTcpPort()};
        List<PeerProcess> both = List.of(listener("p1", ports[0]), listener("p2", ports[1]));
        Peers.awaitOneGroup(both);
        for (int second = 0; second < 6; second++) {
            assertEquals(200, post(ports[second % 2], reading(second)));
            assertEquals(200, post(ports[1 - second % 2], reading(second)));
        }
        Peers.awaitSameRows(6, both);

        both.get(0).pause();
        assertEquals(503, post(ports[1], reading(6)));
        both.get(0).resume();
        assertEquals(200, post(ports[1], reading(6)));
        assertEquals(200, post(ports[0], reading(6)));
        assertEquals(7, Peers.awaitSameRows(7, both).rowCount());

        // The first host skips its own large batch in the journal, but not the row of the other host behind it.
        for (int day = 1; day <= 2; day++) {
            long from = 1_800_000_000L + day * 1_000;
            assertEquals(200, post(ports[0], LongStream.range(from, from + 900).mapToObj(ListenIT::row).collect(Collectors.joining())));
        }
        assertEquals(200, post(ports[1], row(1_800_002_950L)));
        assertEquals(200, post(ports[0], row(1_800_002_950L)));
        assertEquals(1_808, Peers.awaitSameRows(1_808, both).rowCount());

        assertEquals(400, post(ports[0], "{\"key\":\"" + TOKEN + "\","));
        both.get(0).awaitLogged("got 400");
        assertThat(String.join("\n", both.get(0).log())).doesNotContain(TOKEN.substring(0, 8));
    }

    @Test
    void withTheSharedOptionAReadingPostedToTwoHostsIsRecordedOnceBeforeTheyReturn200() throws Exception {
        int[] ports = {Peers.freeTcpPort(), Peers.freeTcpPort()};
        List<PeerProcess> both = List.of(listener("p1", ports[0], "--sensor-option=shared=true"),
                listener("p2", ports[1], "--sensor-option=shared=true"));
        int leader = both.indexOf(Peers.awaitOneGroup(both));
        for (PeerProcess peer : both) {
            Await.until("the ranks are known", () -> sharingHosts(peer) == 2);
        }
        int rows = 0;
        for (int first = 0; first < 2; first++) {
            assertEquals(200, post(ports[first], "temp=" + first)); // to one host only
            assertEquals(++rows, both.get(first).csv().rowCount());
            for (int same = 0; same < 2; same++) { // one after the other, and then an equal measurement
                assertEquals(List.of(200, 200), List.of(post(ports[first], "temp=1" + first), post(ports[1 - first], "temp=1" + first)));
                assertEquals(++rows, both.get(1 - first).csv().rowCount());
            }
            for (String body : List.of("temp=2" + first, reading(first))) { // at once
                CompletableFuture<Integer> other = send(ports[first], body);
                assertEquals(List.of(200, 200), List.of(post(ports[1 - first], body), other.join()));
                assertEquals(++rows, both.get(first).csv().rowCount());
            }
        }

        both.get(leader).pause();
        CompletableFuture<Integer> lost = send(ports[leader], "temp=30");
        assertEquals(503, post(ports[1 - leader], "temp=30"));
        both.get(leader).kill9();
        assertThrows(CompletionException.class, lost::join);
        List<PeerProcess> left = List.of(both.get(1 - leader));
        Peers.awaitOneGroup(left);
        assertEquals(200, post(ports[1 - leader], "temp=31"));
        assertEquals(rows + 2, left.get(0).csv().rowCount());
    }

    @Test
    void readingsSentToTheListenPortByTheInfluxClientAndCurlAreRecorded() throws Exception {
        assumeTrue(isInstalled("influx") && isInstalled("curl"), "skipped: needs influx (package influxdb-client) and curl");
        int port = Peers.freeTcpPort();
        PeerProcess peer = listener("p1", port);
        Peers.awaitOneGroup(List.of(peer));
        Path lines = Files.writeString(peers.dir().resolve("lines"), "# DDL\nCREATE DATABASE lab\n# DML\n# CONTEXT-DATABASE: lab\n"
                + "air,room=lab temp=21.5 1767225600\nair,room=lab temp=22 1767225660\n");
        List<String> influx = List.of("influx", "-host", "127.0.0.1", "-port", "" + port, "-username", "me", "-password", TOKEN,
                "-precision", "s");
        run(influx, "-database", "lab", "-execute", "INSERT air,room=lab temp=21.5 1767225600");
        run(influx, "-import", "-path", lines.toString());
        run(List.of("curl", "-sS", "--fail", "--noproxy", "*"), "-d", "temp=4", "http://127.0.0.1:" + port + "/in/fridge?token=" + TOKEN);
        WrittenRows rows = peer.csv();
        assertEquals(List.of(2, 1), List.of(rows.readings("air-lab").size(), rows.readings("fridge").size()));
        assertTrue(rows.readings("air-lab").get(1).contains("2026-01-01T00:01:00Z"), rows.readings("air-lab").toString());
    }

    @Test
    void listenPortInUseFailsStartupWithAdviceToChooseAnotherPort() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            PeerProcess peer = peers.startQuick("p1", List.of("--sensor", "listen:" + taken.getLocalPort()));
            assertEquals(1, peer.exitCode());
            assertEquals(1, peer.stderr().stream().filter(line -> line.contains("choose another port")).count(), peer.describe());
        }
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator)).anyMatch(dir -> Files.isExecutable(Path.of(dir, program)));
    }

    private void run(List<String> program, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(arguments));
        Path output = peers.dir().resolve("client.out");
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("HOME", peers.dir().toString()); // influx keeps a history there
        Process client = builder.start();
        try {
            assertTrue(client.waitFor(30, TimeUnit.SECONDS));
            assertEquals(0, client.exitValue(), Files.readString(output));
            assertFalse(Files.readString(output).contains("ERR"), Files.readString(output));
        } finally {
            client.destroyForcibly();
        }
    }
}
