package sensornet.process.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import sensornet.process.Commands;

/** An ext4 file system on a loop device, whose power can fail. */
final class LoopDisk implements AutoCloseable {
    private static final int BYTES = 64 << 20;
    /** By default, ext4 commits its own journal every five seconds, which could hide a missing flush. */
    private static final String OPTIONS = "loop,commit=600";

    private final Path dir;
    private final Path image;
    /** A mount would outlive a test run that is stopped half-way. */
    private final Thread atExit = new Thread(this::unmount, "unmount");

    /** Mounts a new file system at {@code dir}, or skips the test where that is not allowed. */
    LoopDisk(Path dir) throws IOException {
        this.dir = Files.createDirectories(dir);
        image = Path.of(dir + ".img");
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(BYTES);
        }
        Commands.assumeWorks("mkfs.ext4", "-q", "-E", "lazy_itable_init=0", image.toString());
        Commands.assumeWorks("mount", "-o", OPTIONS, image.toString(), dir.toString());
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    Path dir() {
        return dir;
    }

    /**
     * Discards the page cache, and mounts what is left. The image has only what the file system has sent to its device, so a copy that is
     * made before unmounting lacks the rest. Kill the processes that use the disk first.
     */
    void cutPower() throws IOException {
        Path unflushed = Files.writeString(dir.resolve("unflushed"), "lost");
        Path left = Path.of(image + ".left");
        Commands.run("cp", "--sparse=always", image.toString(), left.toString());
        Commands.run("umount", dir.toString());
        Files.move(left, image, StandardCopyOption.REPLACE_EXISTING);
        Commands.run("mount", "-o", OPTIONS, image.toString(), dir.toString());
        assertThat(Commands.text(unflushed)).as("a file that was never flushed").isEmpty();
    }

    /** Unmounts lazily, because a peer may still have files open. That also frees the loop device. */
    private void unmount() {
        Commands.tryToRun("umount", "-l", dir.toString());
    }

    @Override
    public void close() {
        unmount();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }
}
