package sensornet.base.file;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import sensornet.base.Internal;
import sensornet.base.Threads;

/** The one way to replace, delete or write a file that others may have open. Only Windows needs more than a call: {@link WindowsFiles}. */
@Internal
public enum FileChanges {
    /** Waits out a virus scanner. */
    PATIENT(5_000),
    /** For a caller that has another way. */
    BRIEF(1_000),
    /** For a caller that tries again by itself. */
    AT_ONCE(0);

    public static final boolean WINDOWS = File.separatorChar == '\\';
    private final int patienceMs;

    FileChanges(int patienceMs) {
        this.patienceMs = patienceMs;
    }

    private WindowsFiles windows() {
        return new WindowsFiles(new RealSteps(), patienceMs);
    }

    /**
     * Renames a file, whether or not another has that name. Whoever has the other open keeps reading it. After a crash and
     * {@link #recoverAll}, one of the two has the name.
     *
     * @throws FileHeld both are as they were
     */
    public void replace(Path from, Path to) throws IOException {
        if (WINDOWS) {
            windows().replace(from.toString(), to.toString());
        } else {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Deletes a file if it exists. Its name is free at once. */
    public void delete(Path file) throws IOException {
        if (WINDOWS) {
            windows().delete(file.toString());
        }
        Files.deleteIfExists(file);
    }

    public FileChannel open(Path file, OpenOption... options) throws IOException {
        return WINDOWS ? windows().patiently(() -> FileChannel.open(file, options)) : FileChannel.open(file, options);
    }

    /** Gives a file its name back if a crash came while it was being replaced. */
    public void recover(Path file) throws IOException {
        windows().recover(file + WindowsFiles.ASIDE);
    }

    /** The same for a directory in which nobody else changes anything. On every system, since it may be a copy from Windows. */
    public void recoverAll(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (String leftover : files.map(Path::toString).filter(WindowsFiles::isLeftover).toList()) {
                windows().recover(leftover);
            }
        }
    }

    private static final class RealSteps implements WindowsFiles.Steps {
        @Override
        public boolean isFile(String name) {
            return new File(name).isFile();
        }

        @Override
        public void move(String from, String to) throws IOException {
            Files.move(Path.of(from), Path.of(to), StandardCopyOption.ATOMIC_MOVE);
        }

        @Override
        public void remove(String name) throws IOException {
            if (!new File(name).delete()) { // unlike Files, it also deletes a read-only file
                Files.deleteIfExists(Path.of(name));
            }
        }

        @Override
        public long fresh() {
            return ThreadLocalRandom.current().nextLong();
        }

        @Override
        public boolean pause(int millis) {
            return Threads.sleep(millis);
        }
    }
}
