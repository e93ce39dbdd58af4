package sensornet.process;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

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

    /** "No space left on device", in the system's language. */
    public static String noSpace() {
        return assertThrows(IOException.class, () -> Files.write(Path.of("/dev/full"), new byte[1])).getMessage();
    }

    @Override
    public void close() {
        unmount();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }
}
