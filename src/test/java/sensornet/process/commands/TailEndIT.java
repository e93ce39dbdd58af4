package sensornet.process.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.Commands;
import sensornet.process.Jar;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.SmallDisk;

/** However {@code tail} ends, the next run with the same file goes on where the output stopped. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class TailEndIT {
    private static final int READINGS = 20_000;
    private static final List<String> ALL = IntStream.rangeClosed(1, READINGS).mapToObj(Integer::toString).toList();
    /** As for a program that a signal ends. */
    private static final int TERMINATED = 143;

    @RegisterExtension
    final Peers peers = new Peers();

    private PeerProcess peerWithReadings() throws IOException {
        PeerProcess peer = peers.start("a");
        peer.feed(Readings.lines("s", 1, READINGS));
        Await.until("all readings are delivered", () -> PeerHttp.status(peer).get("log") instanceof Map<?, ?> log
                && log.get("delivered").equals((long) READINGS));
        return peer;
    }

    private static Process tail(PeerProcess peer, Path resume) {
        return Jar.start("tail", "--peer", peer.httpAddress(), "--resume", resume.toString(), "--follow");
    }

    private static List<String> rest(PeerProcess peer, Path resume) {
        Jar.Ended rest = Jar.run("tail", "--peer", peer.httpAddress(), "--resume", resume.toString());
        assertEquals(0, rest.code(), rest.err());
        return numbers(rest.out().lines().toList());
    }

    private static List<String> numbers(List<String> lines) {
        return lines.stream().filter(line -> !line.startsWith("sequence,")).map(line -> line.substring(0, line.indexOf(','))).toList();
    }

    private static int terminated(Process tail) throws InterruptedException {
        Commands.run("kill", "-TERM", "" + tail.pid());
        assertTrue(tail.waitFor(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS), "it does not end");
        return tail.exitValue();
    }

    @Test
    void whateverEndsItTheNextRunGoesOnWhereItStopped() throws Exception {
        PeerProcess peer = peerWithReadings();
        aSignalInTheMiddleLosesAndRepeatsNothing(peer);
        aPipeThatNobodyReadsHoldsNothingUp(peer);
        aPipeThatIsClosedIsNoFailure(peer);
        aResumeFileWithoutRoomIsSaidAndTheReadingsComeAgain(peer);
    }

    private void aSignalInTheMiddleLosesAndRepeatsNothing(PeerProcess peer) throws Exception {
        Path resume = peers.dir().resolve("sent");
        Process tail = tail(peer, resume);
        List<String> printed = new ArrayList<>();
        try (BufferedReader in = tail.inputReader()) {
            while (printed.size() < READINGS / 10) {
                printed.add(in.readLine());
            }
            Commands.run("kill", "-TERM", "" + tail.pid());
            in.lines().forEach(printed::add);
            assertEquals(TERMINATED, tail.waitFor());
        } finally {
            tail.destroyForcibly();
        }
        List<String> all = new ArrayList<>(numbers(printed));
        all.addAll(rest(peer, resume));
        assertEquals(ALL, all);
    }

    private void aPipeThatNobodyReadsHoldsNothingUp(PeerProcess peer) throws Exception {
        Path resume = peers.dir().resolve("sent-to-nobody");
        Process stuck = tail(peer, resume);
        try (BufferedReader in = stuck.inputReader()) {
            Await.until("the pipe is full", () -> available(stuck) > 60_000);
            assertEquals(TERMINATED, terminated(stuck));
            List<String> all = new ArrayList<>(numbers(in.lines().filter(line -> line.endsWith(",40.0,")).toList()));
            all.addAll(rest(peer, resume));
            assertEquals(ALL, List.copyOf(new LinkedHashSet<>(all)), "some may come twice, and none is left out");
        } finally {
            stuck.destroyForcibly();
        }
    }

    /** As with {@code | head -1}. */
    private void aPipeThatIsClosedIsNoFailure(PeerProcess peer) throws Exception {
        Process head = tail(peer, peers.dir().resolve("sent-to-head"));
        try (BufferedReader errors = head.errorReader()) {
            assertTrue(head.getInputStream().read() >= 0);
            head.getInputStream().close();
            assertEquals(List.of(), errors.lines().toList());
            assertEquals(0, head.waitFor());
        } finally {
            head.destroyForcibly();
        }
    }

    private static int available(Process process) {
        try {
            return process.getInputStream().available();
        } catch (IOException e) {
            return 0;
        }
    }

    private void aResumeFileWithoutRoomIsSaidAndTheReadingsComeAgain(PeerProcess peer) throws IOException {
        try (SmallDisk disk = new SmallDisk(peers.dir().resolve("small"))) {
            Path resume = disk.dir().resolve("sent");
            disk.fill();
            Jar.Ended full = Jar.run("tail", "--peer", peer.httpAddress(), "--resume", resume.toString());
            assertEquals(ALL, numbers(full.out().lines().toList()));
            assertEquals(1, full.code());
            assertTrue(full.err().strip().endsWith(resume + ".new (" + SmallDisk.noSpace(peers)
                    + "): the next run prints the last readings again"), full.err());
            disk.makeRoom();
            assertEquals(ALL, rest(peer, resume));
            byte[] saved = Files.readAllBytes(resume);
            peer.feed(Readings.lines("s", READINGS + 1, READINGS + 1));
            Await.until("one more", () -> PeerHttp.get(peer, "/readings?from=" + (READINGS + 1)).length() > 4);
            disk.fill();
            assertEquals(1, Jar.run("tail", "--peer", peer.httpAddress(), "--resume", resume.toString()).code());
            assertTrue(java.util.Arrays.equals(saved, Files.readAllBytes(resume)), "the old file is whole");
        }
    }
}
