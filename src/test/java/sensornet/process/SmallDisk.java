package sensornet.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** A file system of 2 MiB in memory that somebody else can fill, so that there is no byte left for a peer. */
public final class SmallDisk implements AutoCloseable {
    private final Path dir;
    private final Path ballast;
    /** A mount would outlive a test run that is stopped half-way. */
    private final Thread atExit = new Thread(this::unmount, "unmount");

    /** @param dir does not exist yet; skips the test where mounting is not allowed */
    public SmallDisk(Path dir) throws IOException {
        this.dir = dir;
        this.ballast = dir.resolve("ballast");
        Files.createDirectories(dir);
        Commands.assumeWorks("mount", "-t", "tmpfs", "-o", "size=2m", "tmpfs", dir.toString());
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    public Path dir() {
        return dir;
    }

    /** To the last byte; a writer that goes on finds room only in pages that it has begun. */
    public void fill() throws IOException {
        ByteBuffer block = ByteBuffer.allocate(4096);
        try (FileChannel file = FileChannel.open(ballast, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (true) {
                file.write(block.clear());
            }
        } catch (IOException full) {
            if (Files.size(ballast) == 0) {
                throw full;
            }
        }
    }

    /** Until only so many bytes are free. */
    public void fillUpTo(int free) throws IOException {
        Files.write(ballast, new byte[(int) dir.toFile().getUsableSpace() - free]);
    }

    public void makeRoom() throws IOException {
        Files.delete(ballast);
    }

    private void unmount() {
        // Lazily: after a failure there may still be a peer that has files open.
        Commands.tryToRun("umount", "-l", dir.toString());
    }

    /** "No space left on device", in the language of those peers. */
    public static String noSpace(Peers peers) {
        List<String> command = new ArrayList<>(List.of("env"));
        peers.environment().forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of("sh", "-c", "! echo byte | cat >/dev/full"));
        String error = Commands.output(command.toArray(String[]::new));
        return error.substring(error.lastIndexOf(": ") + 2);
    }

    @Override
    public void close() {
        unmount();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }
}
