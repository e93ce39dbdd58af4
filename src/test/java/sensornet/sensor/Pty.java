package sensornet.sensor;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import sensornet.Needs;

/** A serial device: a pseudo-terminal of the kernel, with a link in place of the one in {@code /dev/serial/by-id}. */
public final class Pty implements AutoCloseable {
    /** Waits until the port has been set to that rate. Java cannot make a pseudo-terminal. */
    private static final String SCRIPT = """
            import os, sys, termios, time
            master, slave = os.openpty()
            os.symlink(os.ttyname(slave), sys.argv[1])
            for _ in range(6000):
                if termios.tcgetattr(slave)[4] == termios.B115200:
                    break
                time.sleep(0.01)
            else:
                sys.exit(1)
            while data := os.read(0, 4096):
                os.write(master, data)
            """;

    private final Path link;
    private final Process process;

    /** Plugs in a device that sends at 115,200 baud. Skips the test without python3. */
    public Pty(Path link) {
        Needs.linux("serial ports");
        this.link = link;
        Process started = null;
        try {
            started = new ProcessBuilder("python3", "-c", SCRIPT, link.toString()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        } catch (IOException e) {
            assumeTrue(false, "skipped: a pseudo-terminal needs python3");
        }
        process = started;
    }

    public void send(String text) throws IOException {
        process.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /** Unplugs it. */
    @Override
    public void close() throws IOException {
        Files.deleteIfExists(link);
        process.destroyForcibly().onExit().join();
    }
}
