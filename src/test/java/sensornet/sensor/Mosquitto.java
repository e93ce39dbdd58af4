package sensornet.sensor;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import sensornet.FreePorts;

/** A real MQTT broker, which listens on this machine only. */
public final class Mosquitto implements Closeable {
    private static final Path BROKER = Path.of("/usr/sbin/mosquitto");
    private static final Path SUBSCRIBER = Path.of("/usr/bin/mosquitto_sub");

    private final Path settings;
    private final Path log;
    private final int port;
    private Process process;

    /**
     * Starts it; without Mosquitto on this machine, the test is skipped.
     *
     * @param settings lines of its configuration
     */
    public Mosquitto(Path dir, String... settings) throws IOException {
        assumeInstalled();
        port = FreePorts.next();
        this.log = dir.resolve("mosquitto.log");
        this.settings = Files.write(dir.resolve("mosquitto.conf"), new ArrayList<>(List.of("listener " + port + " 127.0.0.1", "user root",
                String.join("\n", settings))));
        start();
    }

    /** For a test that needs Mosquitto's other programs first. */
    public static void assumeInstalled() {
        assumeTrue(Files.isExecutable(BROKER) && Files.isExecutable(SUBSCRIBER),
                "mosquitto and mosquitto-clients are not installed: .ci/install-tools installs them as root");
    }

    /** Starts it again, on the same port. */
    public void start() {
        try {
            process = new ProcessBuilder(BROKER.toString(), "-c", settings.toString()).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Eventually.until("the broker listens", () -> {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return socket.isConnected();
            } catch (IOException e) {
                return false;
            }
        });
    }

    public int port() {
        return port;
    }

    public void kill9() {
        process.destroyForcibly();
        await();
    }

    /** A subscriber that prints what comes into that file, and comes back after the broker was away. */
    public Process subscribe(Path file, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(SUBSCRIBER.toString(), "-p", "" + port, "-V", "5"));
        command.addAll(Arrays.asList(options));
        return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(file.toFile()).start();
    }

    private boolean await() {
        try {
            return process.waitFor(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        process.destroy();
        if (!await()) {
            process.destroyForcibly();
        }
    }
}
