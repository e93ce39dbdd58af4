package sensornet.cli.log;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import sensornet.FreePorts;
import sensornet.Peer;
import sensornet.cli.PeerCommand;
import sensornet.process.Await;
import sensornet.process.Java;

/** A program runs the daemon twice. It is a process of its own, because a process sets up its logging only once. */
class TwoPeersInOneProcessIT {
    private static final String LOG_A_LINE = "log a line";

    /** Runs a peer for each line of its input, which holds the peer's options. */
    public static final class Program {
        public static void main(String[] args) {
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().forEach(line -> {
                if (line.equals(LOG_A_LINE)) {
                    LoggerFactory.getLogger("program").info("The program's own line");
                    System.out.println("The program has logged");
                } else {
                    new Thread(() -> runPeer(List.of(line.split(" ")))).start();
                }
            });
            System.exit(0);
        }

        private static void runPeer(List<String> options) {
            PeerCommand command = new PeerCommand(config -> Peer.run(config, "test"), System.out, System.err);
            System.out.println("A peer has ended with code " + command.execute(options, Map.of()));
        }
    }

    @TempDir
    Path dir;
    private Process program;

    @BeforeEach
    void startProgram() throws IOException {
        program = new ProcessBuilder(Java.command("-cp", absoluteClassPath(), Program.class.getName()))
                .directory(dir.toFile()).redirectErrorStream(true).redirectOutput(dir.resolve("console").toFile()).start();
    }

    @AfterEach
    void stopProgram() throws InterruptedException {
        program.destroyForcibly().waitFor();
    }

    @Test
    void secondPeerShowsItsReadingsAlthoughTheFirstDoesNot() throws IOException {
        startPeer("first", "");
        startPeer("second", "--show-readings");
        awaitConsole("#20 second ");
        assertFalse(console().contains("#1 first "), this::console);
    }

    @Test
    void firstPeersOptionDoesNotShowTheReadingsOfTheSecond() throws IOException {
        startPeer("first", "--show-readings");
        startPeer("second", "");
        awaitConsole("#60 first ");
        assertFalse(console().matches("(?s).*#\\d+ second .*"), this::console);
    }

    @Test
    void failedStartupOfASecondPeerDoesNotEndTheLogOfTheFirst() throws IOException {
        startPeer("first", "");
        type("--sensor none --bind no-such-interface --key-file none");
        awaitConsole("A peer has ended with code 1");
        type(LOG_A_LINE);
        awaitConsole("The program has logged");
        assertTrue(Files.readString(dir.resolve("logs/first_log.txt")).contains("The program's own line"), this::console);
    }

    /** Without the lock, another process with the first peer's id would empty that peer's log before it is refused. */
    @Test
    void firstPeerKeepsTheLockOfItsLog() throws IOException {
        startPeer("first", "");
        startPeer("second", "");
        try (FileChannel lock = FileChannel.open(dir.resolve("logs/.first_log.txt.lock"), StandardOpenOption.WRITE)) {
            assertNull(lock.tryLock());
        }
    }

    private static String absoluteClassPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Each peer is alone in its group, so a row on the console shows which peer has printed it. */
    private void startPeer(String id, String option) throws IOException {
        type("--peer-id " + id + " --group " + id + " --broadcast-port " + FreePorts.next()
                + " --http-port off --join-timeout 1ms --sensor-interval 50ms " + option);
        Await.until(id + " has a reading", () -> Files.exists(dir.resolve("data").resolve(id).resolve(id + ".csv")));
    }

    private void type(String line) throws IOException {
        program.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        program.getOutputStream().flush();
    }

    private void awaitConsole(String text) {
        Await.until("the console shows " + text, () -> console().contains(text));
    }

    private String console() {
        try {
            return Files.readString(dir.resolve("console"), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
