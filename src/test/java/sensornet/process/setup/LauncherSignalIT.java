package sensornet.process.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sensornet.process.Await;

/** Ctrl-C reaches every process of the launcher, also those that it has started only to ask them something. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU timeout")
class LauncherSignalIT {
    /** The signal goes to the whole process group at the worst moment: while the launcher asks which peers run. */
    private static final String INTERRUPTED = """
            jobs() { if [ -e "$0.started" ] && [ ! -e "$0.sent" ]; then : >"$0.sent"; kill -TERM 0; fi; builtin jobs "$@"; }
            source "$0" 1
            """;

    @TempDir
    Path root;

    @Test
    void launcherStopsCleanlyOnSigtermWhileItPollsItsPeers() throws Exception {
        Path launcher = script("scripts/start-peers.sh", Files.readString(Path.of("scripts/start-peers.sh")));
        script("scripts/peer", "#!/bin/sh\n: >'" + launcher + ".started'\nexec sleep 300\n");
        script("scripts/build-jar.sh", "#!/bin/sh\n");
        Path console = root.resolve("console");
        // timeout gives it a process group of its own.
        Process timeout = new ProcessBuilder("timeout", "300", "bash", "-c", INTERRUPTED, launcher.toString())
                .redirectErrorStream(true).redirectOutput(console.toFile()).start();
        try {
            Await.until("the launcher has ended", () -> !timeout.isAlive());
        } finally {
            timeout.descendants().forEach(ProcessHandle::destroyForcibly);
            timeout.destroyForcibly();
        }
        assertEquals("start-peers: stopping\n", Files.readString(console));
    }

    private Path script(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rwx------"));
    }
}
