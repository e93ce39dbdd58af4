package sensornet.process;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Java's archive of the classes that a peer loads (class-data sharing). The process tests start peers hundreds of times, and with the
 * archive a start takes two thirds of the processor time. It is made by a peer that runs for a moment, once for each build.
 */
final class ClassArchive {
    private static final Path FILE = Path.of("target", "peer-classes.jsa");
    private static final List<String> OPTIONS = CoverageAgent.isEnabled() ? CoverageAgent.options() : make();

    private ClassArchive() {
    }

    /** For Java, before {@code -jar target/peer.jar}; none if the archive could not be made. A coverage run gets its agents instead. */
    static List<String> options() {
        return OPTIONS;
    }

    private static List<String> make() {
        Path jar = Path.of("target", "peer.jar");
        // The test JVMs all come here at once, and one archive is enough.
        try (FileChannel turn = FileChannel.open(Path.of(FILE + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            turn.lock();
            if (!Files.exists(FILE) || Files.getLastModifiedTime(FILE).compareTo(Files.getLastModifiedTime(jar)) < 0) {
                Path work = Files.createTempDirectory(Path.of("target"), "practice");
                Process peer = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1", "-XX:ArchiveClassesAtExit=" + work.resolve("classes"), "-jar", jar.toString(), "--peer-id", "practice",
                        "--group", "practice-" + ProcessHandle.current().pid(), "--join-timeout", "100ms", "--sensor-interval", "100ms",
                        "--data-dir", work.toString(), "--log-dir", work.toString())
                        .redirectErrorStream(true).redirectOutput(work.resolve("out").toFile()).start();
                Await.until("it records", () -> !peer.isAlive() || Files.exists(work.resolve("practice/practice.csv")));
                peer.destroy();
                if (!peer.waitFor(60, TimeUnit.SECONDS)) {
                    peer.destroyForcibly();
                }
                Files.move(work.resolve("classes"), FILE, StandardCopyOption.REPLACE_EXISTING);
            }
            return List.of("-Xshare:auto", "-Xlog:cds*=off", "-XX:SharedArchiveFile=" + FILE);
        } catch (IOException e) {
            System.err.println("Peers start without an archive of their classes: " + e);
            return List.of();
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }
}
