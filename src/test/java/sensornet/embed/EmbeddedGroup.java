package sensornet.embed;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import sensornet.FreePorts;
import sensornet.PeerFailure;
import sensornet.embed.EmbeddedPeer.Membership;
import sensornet.feed.CommittedReading;
import sensornet.process.Await;

/** Starts embedded peers on loopback with short timeouts, and closes them after the test. */
public final class EmbeddedGroup implements AutoCloseable {
    private final List<EmbeddedPeer> peers = new ArrayList<>();
    private final Path dataDir;
    private final int broadcastPort;

    public EmbeddedGroup(Path dataDir, int broadcastPort) {
        this.dataDir = dataDir;
        this.broadcastPort = broadcastPort;
    }

    EmbeddedGroup(Path dataDir) throws IOException {
        this(dataDir, FreePorts.next());
    }

    /** @param id the peer id, or null for a generated one */
    public EmbeddedPeer start(String id, String... more) throws PeerFailure {
        List<String> options = new ArrayList<>(List.of("--data-dir", dataDir.toString(), "--broadcast-port", "" + broadcastPort,
                "--join-timeout", "200ms", "--election-timeout", "1s", "--heartbeat-interval", "500ms", "--heartbeat-timeout", "5s"));
        options.addAll(id == null ? List.of() : List.of("--peer-id", id));
        options.addAll(List.of(more));
        EmbeddedPeer peer = EmbeddedPeer.start(options.toArray(String[]::new));
        peers.add(peer);
        return peer;
    }

    /** Submits the temperatures {@code from} to {@code to}, and returns the last reading's future. */
    public static CompletableFuture<Void> submit(EmbeddedPeer peer, String sensor, int from, int to) {
        try {
            CompletableFuture<Void> last = null;
            for (int n = from; n <= to; n++) {
                last = peer.submit(sensor, Map.of("temperature_c", n));
            }
            return last;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    public static <T> T await(CompletableFuture<T> future) {
        Await.until("the future is done", future::isDone);
        return future.join();
    }

    public static Queue<CommittedReading> listen(EmbeddedPeer peer, long first) {
        Queue<CommittedReading> readings = new ConcurrentLinkedQueue<>();
        peer.onReading(first, readings::add);
        return readings;
    }

    /** Waits for at least that many readings, and returns all as "sensor temperature". */
    public static List<String> awaitReadings(Queue<CommittedReading> readings, int count) {
        Await.until(count + " readings arrive", () -> readings.size() >= count);
        return readings.stream().map(EmbeddedGroup::row).toList();
    }

    static String row(CommittedReading reading) {
        return reading.sensor() + " " + reading.digits("temperature_c");
    }

    /** Returns the {@link #row}s of what {@link #submit} submits. */
    static List<String> rows(String sensor, int from, int to) {
        return IntStream.rangeClosed(from, to).mapToObj(n -> sensor + " " + n).toList();
    }

    public static Membership awaitMembers(EmbeddedPeer peer, String... ids) {
        CompletableFuture<Membership> found = new CompletableFuture<>();
        try (EmbeddedPeer.Subscription views = peer.onView(view -> {
            if (view.members().equals(List.of(ids))) {
                found.complete(view);
            }
        })) {
            return await(found);
        }
    }

    @Override
    public void close() {
        peers.forEach(EmbeddedPeer::close);
    }
}
