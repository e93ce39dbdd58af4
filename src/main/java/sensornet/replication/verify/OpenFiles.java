package sensornet.replication.verify;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashMap;
import sensornet.replication.csvfile.CheckedFile;

/** Reads from any number of files, and keeps only a few of them open. Not thread-safe. */
public final class OpenFiles implements Closeable {
    private static final int MAX_OPEN = 128;
    private final LinkedHashMap<Path, CheckedFile> open = new LinkedHashMap<>(16, 0.75f, true);
    private long bytesRead;

    /** Whether the file was not open; it is now. Another file may have its name by then. */
    boolean open(Path file) throws IOException {
        if (open.containsKey(file)) {
            return false;
        }
        if (open.size() == MAX_OPEN) {
            Iterator<CheckedFile> oldest = open.values().iterator();
            oldest.next().close();
            oldest.remove();
        }
        open.put(file, CheckedFile.open(file));
        return true;
    }

    /** Reads at most {@code length} bytes; returns how many, 0 or less at the end of the file. */
    int read(Path file, long position, byte[] into, int at, int length) throws IOException {
        open(file);
        int n = open.get(file).read(position, into, at, length);
        bytesRead += Math.max(0, n);
        return n;
    }

    /** Whether the open file has so many bytes. Its own peer can read them only a moment after it has written them. */
    boolean has(Path file, long bytes) throws IOException {
        return open.get(file).channel().size() >= bytes;
    }

    /** The next read opens it again. */
    void close(Path file) throws IOException {
        CheckedFile opened = open.remove(file);
        if (opened != null) {
            opened.close();
        }
    }

    /** For a progress bar. */
    long bytesRead() {
        return bytesRead;
    }

    @Override
    public void close() throws IOException {
        for (CheckedFile opened : open.values()) {
            opened.close();
        }
        open.clear();
    }
}
