package sensornet.process.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.InProcessPeer;
import sensornet.Needs;

/** A peer that cannot start says so in one line, with the value. {@link BadUsageIT} has the cases that need a process. */
class BadUsageTest {
    @TempDir
    Path dir;

    @Test
    void invalidOptionValueExitsWith2AndOneLineNamingTheValue() throws IOException {
        assertExitsWithOneErrorLine(2, "70000", "--port", "70000");
        assertExitsWithOneErrorLine(2, "soon", "--heartbeat-interval", "soon");
        assertExitsWithOneErrorLine(2, "a/b", "--sensor", "a/b=mock");
    }

    @Test
    void heartbeatTimeoutBelowItsIntervalIsRejectedNamingBothValues() throws IOException {
        String line = assertExitsWithOneErrorLine(2, "9s", "--heartbeat-interval", "9s", "--heartbeat-timeout", "3s");
        assertTrue(line.contains("3s") && line.contains("--heartbeat-timeout"), line);
    }

    @Test
    void portInUseExitsWith1AndOneLineNamingThePort() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            String port = "" + taken.getLocalPort();
            assertExitsWithOneErrorLine(1, port, "--port", port);
        }
    }

    @Test
    void dataDirectoryThatIsAFileExitsWith1AndOneLineNamingThePath() throws IOException {
        String file = Files.createFile(dir.resolve("file")).toString();
        assertExitsWithOneErrorLine(1, file, "--data-dir", file);
    }

    @Test
    void readOnlyDataDirectoryExitsWith1AndOneLineNamingThePath() throws IOException {
        Needs.unix("file modes");
        Path readOnly = Files.createDirectory(dir.resolve("read-only"));
        assertTrue(readOnly.toFile().setWritable(false));
        assumeFalse(Files.isWritable(readOnly), "root may write everywhere");
        assertExitsWithOneErrorLine(1, readOnly.toString(), "--data-dir", readOnly.toString());
    }

    /** Returns the line. */
    private String assertExitsWithOneErrorLine(int code, String value, String... options) throws IOException {
        try (InProcessPeer peer = new InProcessPeer(dir, options)) {
            assertEquals(code, peer.exitCode(), () -> "exit code; stderr: " + peer.stderr());
            List<String> stderr = peer.stderr();
            assertEquals(1, stderr.size(), () -> "one line, not " + stderr);
            String line = stderr.get(0);
            assertTrue(line.contains(value), () -> "does not name " + value + ": " + line);
            assertFalse(line.contains("Exception"), line);
            return line;
        }
    }
}
