package sensornet.process.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.client.HttpText;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.WrittenRows;
import sensornet.replication.store.journal.Inspection;

/** Readings that are older than {@code --keep-for} leave all peers, and one peer keeps them in its archive. */
class RetentionIT {
    private static final int OLD = 500;
    private static final int YOUNG = 10;

    @RegisterExtension
    final Peers peers = new Peers();

    private PeerProcess start(String id, String... options) {
        List<String> all = new ArrayList<>(List.of("--keep-data", "--keep-for", "5min"));
        Collections.addAll(all, options);
        return peers.start(id, all.toArray(String[]::new));
    }

    private static void awaitOnlyYoung(List<PeerProcess> some) {
        Await.until("only the young readings are left, the same everywhere", () -> some.stream().allMatch(p ->
                p.csv().bySensor().keySet().equals(Set.of("young")) && p.csv().rowCount() == YOUNG && p.csv().sameBytes(some.get(0).csv())));
    }

    /** Runs the peer until more readings have expired, kills it, and returns the last expired sequence number. */
    private long expireBeyond(long expired, String keepFor) {
        PeerProcess peer = peers.start("a", "--keep-data", "--keep-for", keepFor);
        Await.until("more readings expire", () -> lastExpired(peer) > expired);
        peer.kill9();
        return lastExpired(peer);
    }

    private static long lastExpired(PeerProcess peer) {
        try {
            return Inspection.of(peer.dataDir().resolve("a")).before();
        } catch (IOException e) {
            return -1; // The peer is replacing its files.
        }
    }

    @Test
    void restartDoesNotAddToTheDailyLimitButANewDayDoes() throws IOException {
        PeerProcess recorder = peers.start("a", "--keep-data");
        recorder.feed(Readings.lines("old", 1, 60_000));
        Instant lastMonth = Instant.now().minus(Duration.ofDays(40)).truncatedTo(ChronoUnit.SECONDS);
        recorder.feed(Collections.nCopies(70_000, "DATA|newer|" + lastMonth + "|21.5||"));
        recorder.feed(List.of("DATA|young||21.5||"));
        Await.until("all readings are recorded", () -> Files.exists(recorder.dataDir().resolve("a/young.csv")));
        recorder.terminate();
        assertEquals(0, recorder.exitCode());
        assertEquals(60_000, expireBeyond(0, "300d"));
        assertEquals(100_000, expireBeyond(60_000, "30d"));
        Files.delete(recorder.dataDir().resolve("a/expiry-day")); // This begins a new day without a change of the clock.
        assertEquals(130_000, expireBeyond(100_000, "30d"));
    }

    @Test
    void whatIsTooOldLeavesAllPeersAndIsInTheArchive() throws IOException {
        Path archive = peers.dir().resolve("archive");
        PeerProcess a = start("a", "--archive", archive.toString());
        PeerProcess b = start("b");
        Peers.awaitOneGroup(List.of(a, b));
        a.feed(Readings.lines("old", 1, OLD));
        a.feed(Collections.nCopies(YOUNG, "DATA|young||21.5||"));
        awaitOnlyYoung(List.of(a, b));
        try (GZIPInputStream month = new GZIPInputStream(Files.newInputStream(archive.resolve("2024-01/old.csv.gz")))) {
            List<String> rows = new String(month.readAllBytes(), StandardCharsets.US_ASCII).lines().toList();
            assertEquals(WrittenRows.HEADER, rows.get(0));
            assertEquals(Readings.rows(1, OLD), rows.stream().skip(1).map(row -> row.replaceFirst("^\\d+,([^,]*),old", "$1")).toList());
        }

        PeerProcess late = start("late");
        Peers.awaitOneGroup(List.of(a, b, late));
        awaitOnlyYoung(List.of(a, b, late));
        Jar.Ended verified = Jar.run("verify", a.dataDir().toString());
        assertEquals(0, verified.code(), verified.out());
        assertTrue(verified.out().contains("sha256 of 501..510: "), verified.out());
        HttpText asker = new HttpText(null);
        assertTrue(asker.get(b.httpAddress(), "/readings", 5_000, 1 << 16).startsWith(WrittenRows.HEADER + "\n501,"));
        assertTrue(asker.get(b.httpAddress(), "/readings?format=json&from=7", 5_000, 1 << 16).startsWith("{\"from\":501,"));
        Jar.Ended tail = Jar.run("tail", "--peer", b.httpAddress(), "--from", "7");
        assertEquals(YOUNG, tail.out().lines().count(), tail.out());
        assertEquals("peer: the readings before sequence 501 were too old and have left the record: continuing there\n", tail.err());
        Path progress = Files.writeString(peers.dir().resolve("progress"), "sensornet progress 1\n0\n");
        Jar.Ended resumed = Jar.run("tail", "--peer", b.httpAddress(), "--resume", progress.toString());
        assertEquals(3, resumed.code(), "it misses what came in between");
        assertEquals(tail.out(), resumed.out());
        Jar.Ended status = Jar.run("status", "--peer", b.httpAddress());
        assertTrue(status.out().contains("3 members, readings from 501 on\n"), status.out());
    }
}
