package sensornet.process.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.WrittenRows;

/** What cannot start says so in one line on stderr, with the value, and harms nobody who runs. */
class BadUsageIT {
    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void anUnknownOption() {
        endsWith(2, "--frobnicate", peers.startQuick("p1", List.of("--frobnicate")));
    }

    @Test
    void aSecondProcessOnTheSameDataTouchesNothing() throws IOException {
        PeerProcess first = peers.start("p1");
        Peers.awaitOneGroup(List.of(first));
        first.feed(Readings.lines("s", 1, 50));
        WrittenRows before = Peers.awaitSameRows(50, List.of(first));

        PeerProcess second = peers.start("p1", "--group", "another");
        endsWith(1, first.dataDir().resolve("p1").toString(), second);
        before.assertSameBytes(first.csv(), "after a second process tried");
        first.feed(Readings.lines("s", 51, 60));
        Peers.awaitSameRows(60, List.of(first));
    }

    @Test
    void aTakenPeerIdIsRefusedAndItsOwnerGoesOn() throws IOException {
        PeerProcess leader = peers.start("p1");
        PeerProcess owner = peers.start("p2");
        List<PeerProcess> two = List.of(leader, owner);
        Peers.awaitOneGroup(two);
        PeerProcess second = peers.startAt(peers.dir().resolve("elsewhere"), "p2", List.of("--sensor", "none",
                "--broadcast-port", "" + peers.broadcastPort(), "--join-timeout", "500ms"));
        endsWith(1, "p2", second);
        owner.feed(Readings.lines("s", 1, 10));
        Peers.awaitSameRows(10, two);
        Peers.awaitOneGroup(two);
    }

    @Test
    void optionsThatContradictTheGroupsAreRefusedWithBothValues() {
        PeerProcess first = peers.start("p1");
        Peers.awaitOneGroup(List.of(first));
        String line = endsWith(1, "--priority", peers.start("p2", "--priority", "numeric"));
        assertTrue(line.contains("numeric") && line.contains("id"), line);
        assertTrue(first.isAlive());
    }

    /** Ends with that code and one line that holds the value in question; returns the line. */
    private static String endsWith(int code, String value, PeerProcess peer) {
        assertEquals(code, peer.exitCode(), () -> "exit code; stderr: " + peer.stderr());
        List<String> stderr = peer.stderr();
        assertEquals(1, stderr.size(), () -> "one line, not " + stderr);
        String line = stderr.get(0);
        assertTrue(line.contains(value), () -> "does not name " + value + ": " + line);
        assertTrue(!line.contains("Exception") && !line.startsWith("\tat "), line);
        return line;
    }
}
