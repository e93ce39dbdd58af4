package sensornet.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * A Java agent that saves JaCoCo's data several times a second, in the processes that tests start under {@code -Pcoverage}.
 * JaCoCo itself saves only at a normal exit, but tests kill their peers.
 */
public final class CoverageAgent {
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private CoverageAgent() {
    }

    static boolean isEnabled() {
        return System.getProperty("coverage.dir") != null;
    }

    /** Returns the JVM options that measure another process with the same JaCoCo agent as this one. */
    static List<String> options() {
        Path dir = Path.of(System.getProperty("coverage.dir"));
        String jacoco = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.contains("org.jacoco.agent")).findFirst().orElseThrow();
        String jar = jacoco.substring("-javaagent:".length(), jacoco.indexOf('='));
        try {
            // Some peers run as another user, who cannot read Maven's local repository.
            Path copy = dir.resolve("jacoco-" + ProcessHandle.current().pid() + ".jar");
            Files.copy(Path.of(jar), copy, StandardCopyOption.REPLACE_EXISTING);
            return List.of(jacoco.replace(jar, copy.toString()) + ",output=none", "-javaagent:" + writeJar(dir) + "=" + dir);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path writeJar(Path dir) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", CoverageAgent.class.getName());
        String entry = CoverageAgent.class.getName().replace('.', '/') + ".class";
        Path file = dir.resolve("agent-" + ProcessHandle.current().pid() + ".jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(file), manifest);
                InputStream in = CoverageAgent.class.getResourceAsStream("/" + entry)) {
            out.putNextEntry(new JarEntry(entry));
            in.transferTo(out);
        }
        return file;
    }

    public static void premain(String dir) {
        Path file = Path.of(dir, ProcessHandle.current().pid() + "-" + System.nanoTime() + ".exec");
        Thread saver = new Thread(() -> {
            while (save(file)) {
                LockSupport.parkNanos(INTERVAL_NANOS);
            }
        }, "coverage");
        saver.setDaemon(true);
        saver.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> save(file)));
    }

    /** Replaces the file atomically, so that a kill cannot truncate it. Returns false if this process cannot write it. */
    private static synchronized boolean save(Path file) {
        try {
            // JaCoCo is not on the class path of other builds.
            Object agent = Class.forName("org.jacoco.agent.rt.RT").getMethod("getAgent").invoke(null);
            byte[] data = (byte[]) agent.getClass().getMethod("getExecutionData", boolean.class).invoke(agent, false);
            Files.move(Files.write(Path.of(file + ".new"), data), file, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (IOException e) {
            return false;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
