package sensornet.process.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.FreePorts;
import sensornet.process.Await;
import sensornet.process.Jar;

/** Peers without {@code --peer-id}, in one data directory. */
class NamelessPeerIT {
    @TempDir
    Path dir;

    @TempDir
    Path outputDir;

    private final List<Path> outputs = new ArrayList<>();
    private final List<Process> all = new ArrayList<>();
    private int broadcastPort;

    @BeforeEach
    void chooseAPort() throws IOException {
        broadcastPort = FreePorts.next();
    }

    @AfterEach
    void stop() {
        all.forEach(Process::destroyForcibly);
    }

    private Process start(String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(Jar.command("--join-timeout", "100ms",
                "--broadcast-port", "" + broadcastPort, "--http-port", "off")));
        command.addAll(List.of(options));
        if (!command.contains("--sensor")) {
            command.addAll(List.of("--sensor", "none"));
        }
        Path output = outputDir.resolve(all.size() + ".out");
        outputs.add(output);
        ProcessBuilder builder = new ProcessBuilder(command).directory(dir.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(k -> k.startsWith("PEER_") || k.startsWith("JAVA_"));
        Process peer = builder.start();
        all.add(peer);
        return peer;
    }

    private Set<String> ids() throws IOException {
        if (!Files.exists(dir.resolve("data"))) {
            return Set.of();
        }
        try (Stream<Path> files = Files.list(dir.resolve("data"))) {
            return files.map(f -> f.getFileName().toString()).collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private void awaitRunning(Process peer) {
        Await.until("a peer that has its data directory", () -> {
            assertTrue(peer.isAlive());
            try {
                for (String id : ids()) {
                    Path lock = dir.resolve("data").resolve(id).resolve("lock");
                    if (Files.exists(lock) && Files.readString(lock).strip().equals("" + peer.pid())
                            && Files.exists(lock.resolveSibling("journal"))) {
                        return true;
                    }
                }
                return false;
            } catch (IOException e) {
                return false;
            }
        });
    }

    private static void end(Process peer) throws InterruptedException {
        peer.destroy();
        assertTrue(peer.waitFor(30, TimeUnit.SECONDS));
    }

    @Test
    void restartsTakeTheIdsThatEarlierOnesMadeUpAndPeersThatRunNeverShareOne() throws Exception {
        List<Process> two = List.of(start(), start());
        two.forEach(this::awaitRunning);
        Set<String> ids = ids();
        assertEquals(2, ids.size());
        for (int i = 0; i < 2; i++) {
            end(all.get(all.size() - 1));
            awaitRunning(start());
            assertEquals(ids, ids());
        }
        Process kept = start("--keep-data");
        awaitRunning(kept);
        assertEquals(3, ids().size());
        end(kept);
        awaitRunning(start()); // not the kept one, which must not be cleared
        assertEquals(4, ids().size());
        awaitRunning(start("--keep-data"));
        assertEquals(4, ids().size());
    }

    @Test
    void aPeerThatItsGroupRefusesLeavesNothingThoughItHasMeasured() throws Exception {
        awaitRunning(start());
        Set<String> ids = ids();
        Process refused = start("--priority", "numeric", "--sensor", "x=mock", "--sensor-interval", "10ms", "--join-timeout", "2s");
        assertTrue(refused.waitFor(30, TimeUnit.SECONDS));
        assertEquals(1, refused.exitValue());
        assertEquals(ids, ids());
        try (Stream<Path> logs = Files.list(dir.resolve("logs"))) {
            assertEquals(2, logs.count(), "the log of the first and its lock");
        }
    }

    @Test
    void aLogDirectoryThatIsAFileIsOneLine() throws Exception {
        Files.writeString(dir.resolve("file"), "");
        Process failed = start("--log-dir", "file");
        assertTrue(failed.waitFor(30, TimeUnit.SECONDS));
        assertEquals(1, failed.exitValue());
        List<String> said = Files.readAllLines(outputs.get(0));
        assertEquals(1, said.size(), said.toString());
        assertTrue(said.get(0).startsWith("peer: cannot write the log file file"), said.get(0));
    }

    @Test
    void aStartThatFailedLeavesNothing() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            for (String[] options : new String[][] {{}, {"--keep-data"}, {"--quorum", "0"},
                {"--data-dir", "new/data", "--log-dir", "new/log/files"}}) {
                Process failed = start(Stream.concat(Stream.of("--port", "" + taken.getLocalPort()), Stream.of(options))
                        .toArray(String[]::new));
                assertTrue(failed.waitFor(30, TimeUnit.SECONDS));
                assertTrue(failed.exitValue() > 0);
                try (Stream<Path> left = Files.walk(dir)) {
                    assertEquals(List.of(dir), left.toList());
                }
            }
        }
    }
}
