package sensornet.process.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.monitor.notify.StandIn;
import sensornet.process.Await;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.SmallDisk;
import sensornet.process.Streams;
import sensornet.process.WrittenRows;

/** No room for one more byte, while readings stream in at every peer: who has no disk leaves, and nobody else suffers. */
class FullDiskIT {
    private static final int READINGS_A_SECOND = 300;

    @RegisterExtension
    final Peers peers = Peers.inGerman();

    private SmallDisk disk;

    @AfterEach
    void unmount() {
        if (disk != null) {
            disk.close();
        }
    }

    @Test
    void aLeaderWithAFullDiskLeavesAndComesBackWhenThereIsRoom() throws IOException {
        PeerProcess victim = startOnSmallDisk();
        assertEquals(victim, Peers.awaitOneGroup(List.of(victim)));
        fillTheDiskOf(victim, peers.startAll("p1", "p2"), victim.id());
    }

    @Test
    void aMemberWithAFullDiskLeavesAndComesBackWhenThereIsRoom() throws IOException {
        List<PeerProcess> others = peers.startAll("p1", "p2");
        PeerProcess leader = Peers.awaitOneGroup(others);
        fillTheDiskOf(startOnSmallDisk(), others, leader.id());
    }

    @Test
    void aLoneHostSendsALastMessage() throws IOException {
        try (StandIn webhook = new StandIn()) {
            PeerProcess victim = startOnSmallDisk("--notify", "http://" + webhook.address() + "/");
            Peers.awaitOneGroup(List.of(victim));
            disk.fill();
            victim.feed(Collections.nCopies(500, "DATA|young||21.5||"));
            assertSaysSoAndEnds(victim);
            assertEquals(1, webhook.requests().stream().filter(got -> got.body().contains("Host p3 stops recording and watching")).count());
        }
    }

    @Test
    void aStartWithoutRoomNamesTheFileAndWhatToDo() throws IOException {
        disk = new SmallDisk(peers.dir().resolve("small"));
        disk.fill();
        assertNames(startOnSmallDisk(), "keep-data");
    }

    /** The disk filled up without {@code --keep-for}, and the archive is on it as well. */
    @Test
    void keepForRescuesADiskWithNoByteFree() throws IOException {
        PeerProcess first = startOnSmallDisk();
        first.feed(Readings.lines("old", 1, 5_000));
        first.feed(Collections.nCopies(1_000, "DATA|young||21.5||"));
        Await.until("all are recorded", () -> first.csv().rowCount() == 6_000);
        disk.fill();
        first.feed(Collections.nCopies(500, "DATA|young||21.5||"));
        assertSaysSoAndEnds(first);
        Files.write(disk.dir().resolve("p3/lock"), new byte[0]); // so that not even the pid has room
        disk.fill();

        Path archive = disk.dir().resolve("archive");
        PeerProcess back = startOnSmallDisk("--keep-for", "30d", "--archive", archive.toString());
        Peers.awaitOneGroup(List.of(back));
        back.feed(List.of("DATA|later||1||"));
        Await.until("it records again", () -> back.csv().rowCount("later") == 1);
        assertEquals(0, back.csv().rowCount("old"));
        assertTrue(back.csv().rowCount("young") >= 1_000);
        try (GZIPInputStream month = new GZIPInputStream(Files.newInputStream(archive.resolve("2024-01/old.csv.gz")))) {
            assertEquals(5_001, new String(month.readAllBytes(), StandardCharsets.US_ASCII).lines().count());
        }
    }

    private void assertNames(PeerProcess peer, String file) {
        assertSaysSoAndEnds(peer);
        String line = peer.stderr().get(0);
        assertTrue(line.contains(disk.dir().resolve("p3").resolve(file).toString()), line);
        assertTrue(line.contains("free space"), line);
    }

    private PeerProcess startOnSmallDisk(String... more) throws IOException {
        if (disk == null) {
            disk = new SmallDisk(peers.dir().resolve("small"));
        }
        return peers.startAt(disk.dir(), "p3", Stream.of(Peers.QUICK, List.of(more), List.of("--sensor", "stdin",
                "--keep-data", "--broadcast-port", "" + peers.broadcastPort())).flatMap(List::stream).toList());
    }

    private void fillTheDiskOf(PeerProcess victim, List<PeerProcess> others, String leader) throws IOException {
        List<PeerProcess> three = List.of(others.get(0), others.get(1), victim);
        assertEquals(leader, Peers.awaitOneGroup(three).id());
        Streams streams = new Streams(three, READINGS_A_SECOND);
        Streams.awaitMoreRows(List.of(victim), 1000);

        disk.fill();
        assertSaysSoAndEnds(victim);
        WrittenRows shown = victim.csv().withoutTornTail();
        Peers.awaitOneGroup(others);
        Streams.awaitMoreRows(others, READINGS_A_SECOND);

        int fed = streams.stop(others);
        WrittenRows without = Peers.awaitSame("what was fed", others,
                csv -> others.stream().mapToInt(p -> csv.rowCount(Streams.sensor(p))).sum() == fed);
        streams.assertAllIn(without, others);
        streams.assertBeginningIn(without, victim);
        without.assertStartsWith(shown, "rows that the peer with the full disk had shown");

        // A restart without room must not make it worse, neither for the group nor for what is on that disk.
        assertSaysSoAndEnds(startOnSmallDisk());
        Peers.awaitOneGroup(others);
        disk.makeRoom();
        PeerProcess back = startOnSmallDisk();
        List<PeerProcess> again = List.of(others.get(0), others.get(1), back);
        Peers.awaitOneGroup(again);
        back.feed(Readings.lines("later", 1, 100));
        WrittenRows csv = Peers.awaitSame("readings of the peer that came back", again, c -> c.rowCount("later") == 100);
        streams.assertAllIn(csv, others);
        streams.assertBeginningIn(csv, victim);
        csv.assertStartsWith(without, "rows from before the return");
    }

    private void assertSaysSoAndEnds(PeerProcess peer) {
        assertEquals(1, peer.exitCode());
        assertEquals(1, peer.stderr().size(), () -> "one line on stderr: " + peer.stderr());
        assertTrue(peer.stderr().get(0).contains(SmallDisk.noSpace(peers)), peer.stderr().get(0));
    }
}
