package sensornet.process.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import sensornet.process.Commands;
import sensornet.process.Lan;

/** Debian's NUT with its driver {@code dummy-ups}, as {@code ups@localhost} of one host of a {@link Lan}. It begins on line. */
final class DummyUps implements AutoCloseable {
    private final Path directory;
    private final Process driver;
    private final Process server;
    private long changes;

    /** @param directory with a short name, since it holds a socket */
    DummyUps(Lan lan, int host, Path directory) throws IOException {
        Commands.assumeWorks("/lib/nut/upsd", "-V");
        this.directory = directory;
        Files.writeString(directory.resolve("ups.conf"), "pollinterval = 1\n[ups]\ndriver = dummy-ups\nport = ups.dev\n");
        Files.writeString(directory.resolve("upsd.conf"), "LISTEN 127.0.0.1\n");
        Files.writeString(directory.resolve("upsd.users"), "");
        status("OL");
        driver = start(lan, host, "dummy-ups", "-a", "ups");
        server = start(lan, host, "upsd");
    }

    private Process start(Lan lan, int host, String program, String... options) throws IOException {
        List<String> command = new ArrayList<>(lan.host(host).command());
        command.addAll(List.of("env", "NUT_CONFPATH=" + directory, "NUT_STATEPATH=" + directory, "NUT_ALTPIDPATH=" + directory,
                "/lib/nut/" + program, "-F", "-u", "root"));
        command.addAll(List.of(options));
        return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(directory.resolve(program + ".out").toFile()).start();
    }

    /** Such as {@code OB DISCHRG}. */
    void status(String words) throws IOException {
        Path next = Files.writeString(directory.resolve("next"), "ups.status: " + words + "\n");
        // The driver reads the file again when its time differs, in whole seconds.
        Files.setLastModifiedTime(next, FileTime.from(Instant.EPOCH.plusSeconds(++changes)));
        Files.move(next, directory.resolve("ups.dev"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** The server stays, with the last status that it has heard. */
    void killDriver() {
        driver.destroyForcibly();
    }

    @Override
    public void close() {
        driver.destroyForcibly().onExit().join();
        server.destroyForcibly().onExit().join();
    }
}
