package sensornet.cli.command;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import sensornet.base.file.FileChanges;
import sensornet.client.ReadingProgress;

/**
 * Keeps the progress of a reader in a file, which is replaced as a whole. It is locked until {@link #close} or the end of
 * the process, because with two readers each would skip the readings of the other. The lock is on a separate file,
 * because a file that is replaced loses its lock.
 */
final class ResumeFile implements Closeable {
    private final Path path;
    private final FileChannel lock;

    /** @throws IOException one line: the place cannot be written, or another process uses the file */
    ResumeFile(Path path) throws IOException {
        this.path = path;
        Path beside = beside(".lock");
        try {
            lock = FileChanges.PATIENT.open(beside, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new IOException("cannot write " + beside + " (" + reason(e) + ")", e);
        }
        if (!isLocked(beside)) {
            lock.close();
            throw new IOException("another 'peer tail' is using " + path + ": stop it, or name another file");
        }
    }

    private boolean isLocked(Path beside) throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        } catch (IOException e) {
            lock.close();
            throw new IOException("cannot lock " + beside + " (" + e.getMessage() + ")", e);
        }
    }

    private Path beside(String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }

    /** The exceptions of the file system repeat the file's name, and some have no other text. */
    private static String reason(IOException e) {
        return e instanceof java.nio.file.FileSystemException f && f.getReason() != null ? f.getReason()
                : e instanceof NoSuchFileException ? "there is no such directory"
                : e instanceof java.nio.file.AccessDeniedException ? "permission denied" : e.getMessage();
    }

    /**
     * The progress; a new one if there is no file.
     *
     * @throws IOException one line: the file cannot be read, or is not such a file
     */
    ReadingProgress load() throws IOException {
        try {
            FileChanges.PATIENT.recover(path);
            return ReadingProgress.parse(Files.readString(path, StandardCharsets.ISO_8859_1));
        } catch (NoSuchFileException e) {
            return new ReadingProgress();
        } catch (IllegalArgumentException e) {
            throw new IOException(path + " was not written by --resume (" + e.getMessage() + "): name another file, or remove it", e);
        } catch (IOException e) {
            throw new IOException("cannot read " + path + " (" + reason(e) + ")", e);
        }
    }

    /** @throws IOException one line */
    void save(ReadingProgress progress) throws IOException {
        Path beside = beside(".new");
        try (FileChannel out = FileChanges.PATIENT.open(beside, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING)) {
            ByteBuffer text = ByteBuffer.wrap(progress.text().getBytes(StandardCharsets.US_ASCII));
            while (text.hasRemaining()) {
                out.write(text);
            }
            out.force(false); // otherwise a power cut could leave an empty file with this name
        } catch (IOException e) {
            throw new IOException("cannot write " + beside + " (" + reason(e) + ")", e);
        }
        try {
            FileChanges.PATIENT.replace(beside, path);
        } catch (IOException e) {
            throw new IOException("cannot replace " + path + " (" + reason(e) + ")", e);
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
