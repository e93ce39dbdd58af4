package sensornet.process.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import sensornet.process.Java;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Streams;
import sensornet.process.WholeLog;

/** A peer as a service manager sees it. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
class DaemonIT {
    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void sigtermLeavesInUnderTwoSecondsUnderLoadAndWithReadingsThatNobodyTakes() throws IOException {
        List<PeerProcess> two = peers.startAll("a", "b");
        PeerProcess leader = Peers.awaitOneGroup(two);
        Streams streams = new Streams(two, 500);
        Streams.awaitMoreRows(two, 500);
        assertLeavesSoon(leader);
        streams.stop(Peers.without(two, leader));

        PeerProcess lonely = belowQuorum("c");
        assertLeavesSoon(lonely);
        assertTrue(lonely.logged("Leaving with 1 readings"), lonely::describe);
    }

    @Test
    void aSecondSigtermEndsAtOnce() throws IOException {
        PeerProcess lonely = belowQuorum("c");
        lonely.terminate();
        lonely.awaitLogged("Asked to stop");
        lonely.terminate();
        assertEquals(1, lonely.exitCode());
        assertTrue(lonely.log().stream().noneMatch(l -> l.contains("Leaving with")), lonely::describe);
        assertTrue(lonely.stderr().stream().anyMatch(l -> l.startsWith("a second signal: stopping at once")), lonely::describe);
    }

    /** The shell sends the first hangup and the system the second one. The readings that wait must get into their file. */
    @Test
    void aClosedTerminalLetsThePeerLeaveCleanly() throws IOException {
        assumeFalse(isHangUpIgnored(), "the tests run under nohup, and so do the peers that they start");
        PeerProcess lonely = belowQuorum("c");
        lonely.hangUp();
        lonely.awaitLogged("Asked to stop");
        lonely.hangUp();
        assertEquals(0, lonely.exitCode(), lonely::describe);
        assertTrue(lonely.logged("Leaving with"), lonely::describe);
    }

    private static boolean isHangUpIgnored() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/status")).stream().filter(line -> line.startsWith("SigIgn:"))
                .anyMatch(line -> (Long.parseUnsignedLong(line.substring(7).strip(), 16) & 1) != 0); // SIGHUP is 1
    }

    @Test
    void aStopThatFollowsTheStartAtOnceIsCleanToo() {
        PeerProcess peer = peers.start("early", "--join-timeout", "1ms");
        peer.awaitLogged("Updated group view: view_id=1");
        peer.terminate();
        assertEquals(0, peer.exitCode());
        assertTrue(peer.logged("Peer early has left the network"), peer::describe);
        assertEquals(List.of(), peer.stderr());
    }

    @Test
    void aStopDuringTheStartIsCleanToo() {
        PeerProcess peer = peers.start("early");
        peer.awaitLogged("Peer ID: early");
        peer.terminate();
        assertEquals(0, peer.exitCode());
        assertEquals(List.of(), peer.stderr());
    }

    /** Otherwise systemd would take it for a clean stop, and not start the peer again. */
    @Test
    void aPeerThatHasLostAThreadLeavesAndEndsWithCodeOne(@TempDir Path dir) throws Exception {
        Process peer = new ProcessBuilder(Java.command("-cp",
                System.getProperty("java.class.path"), LostThread.class.getName(), dir.resolve("a_log.txt").toString(), "--peer-id", "a", "--group",
                "lost", "--join-timeout", "1ms", "--data-dir", dir.toString(), "--log-dir", dir.toString()))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(dir.resolve("err").toFile()).start();
        try {
            assertTrue(peer.waitFor(60, TimeUnit.SECONDS), "it ends");
            assertEquals(1, peer.exitValue());
        } finally {
            peer.destroyForcibly();
        }
        assertTrue(Files.readString(dir.resolve("err")).startsWith("peer: thread lost failed: "), "one line says why");
        assertTrue(WholeLog.lines(dir.resolve("a_log.txt")).stream().anyMatch(line -> line.contains("Peer a has left the network")),
                "the others need not find out");
    }

    private PeerProcess belowQuorum(String id) throws IOException {
        PeerProcess lonely = peers.start(id, "--quorum", "2", "--group", "lonely");
        lonely.awaitLogged("Below --quorum 2");
        lonely.feed(List.of("DATA|s||1||"));
        lonely.endInput();
        lonely.awaitLogged("stdin: end of input after 1 lines");
        return lonely;
    }

    private static void assertLeavesSoon(PeerProcess peer) {
        peer.terminate();
        long start = System.nanoTime(); // the command that sent the signal has ended
        assertEquals(0, peer.exitCode());
        long ms = (System.nanoTime() - start) / 1_000_000;
        assertTrue(ms < 2_000, peer.id() + " took " + ms + " ms");
    }
}
