package sensornet.process.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.FreePorts;
import sensornet.embed.EmbeddedPeer;
import sensornet.embed.RandomReadings;
import sensornet.process.Commands;
import sensornet.process.PeerProcess;
import sensornet.process.ReleaseBuild;

/** Runs one program with the last release and with the current jar. It submits seeded readings with every kind of number and time. */
class SameSubmissionsIT {
    private static final long SEED = Long.getLong("submissions.seed", 164);
    private static final int READINGS = 20_000;
    private static final String OUTCOMES = "outcomes.txt";

    @TempDir
    Path dir;

    /** Takes a directory, a port and a seed, and writes the outcome of each reading to a file. */
    static final class Program {
        private Program() {
        }

        public static void main(String[] args) throws Exception {
            RandomReadings random = new RandomReadings(Long.parseLong(args[2]));
            List<CompletableFuture<String>> outcomes = new ArrayList<>();
            try (EmbeddedPeer peer = EmbeddedPeer.start("--peer-id", "a", "--data-dir", args[0], "--bind", "127.0.0.1",
                    "--broadcast-port", args[1], "--join-timeout", "1ms", "--max-sensors", "5")) {
                for (int i = 0; i < READINGS; i++) {
                    outcomes.add(submit(peer, random));
                }
                CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new)).get(2, TimeUnit.MINUTES);
            }
            Files.write(Path.of(args[0], OUTCOMES), outcomes.stream().map(CompletableFuture::join).toList());
        }

        private static CompletableFuture<String> submit(EmbeddedPeer peer, RandomReadings random) throws InterruptedException {
            try {
                return peer.submit(random.sensor(), random.time(), random.values())
                        .handle((ignored, failure) -> failure == null ? "committed" : "failed: " + failure.getMessage());
            } catch (IllegalArgumentException e) {
                return CompletableFuture.completedFuture("thrown: " + e.getMessage());
            }
        }
    }

    @Test
    void submitGivesTheSameFilesAndRefusalsAsTheLastRelease() throws IOException {
        Path before = run("before", ReleaseBuild.LAST.classes() + File.pathSeparator + ReleaseBuild.LAST.libraries());
        Path now = run("now", PeerProcess.JAR.toString());

        assertThat(before.resolve(OUTCOMES)).content().contains("committed", "failed: ", "has no value", "outside the years",
                "give a finite number", "sensor id", "is no name", "are more than 64");
        assertSameLines(before.resolve(OUTCOMES), now.resolve(OUTCOMES));
        assertThat(csvNames(now)).hasSize(5).isEqualTo(csvNames(before));
        for (String name : csvNames(before)) {
            assertSameLines(before.resolve("a").resolve(name), now.resolve("a").resolve(name));
        }
    }

    private Path run(String name, String classPath) throws IOException {
        Path data = dir.resolve(name);
        Commands.run(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-cp", classPath + File.pathSeparator + Path.of("target", "test-classes"), Program.class.getName(),
                data.toString(), "" + FreePorts.next(), "" + SEED);
        return data;
    }

    private static List<String> csvNames(Path data) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("a"))) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".csv")).sorted().toList();
        }
    }

    /** Reports only the first line that differs, because the files have thousands. */
    private static void assertSameLines(Path expected, Path actual) throws IOException {
        List<String> before = Files.readAllLines(expected);
        List<String> now = Files.readAllLines(actual);
        for (int i = 0; i < Math.min(before.size(), now.size()); i++) {
            assertThat(now.get(i)).as("line %d of %s with seed %d", i + 1, actual.getFileName(), SEED).isEqualTo(before.get(i));
        }
        assertThat(Files.mismatch(expected, actual)).as("first byte that differs in %s", actual.getFileName()).isEqualTo(-1);
    }
}
