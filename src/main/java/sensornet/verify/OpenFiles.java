package sensornet.verify;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashMap;
import sensornet.internal.file.LiveFiles;

/** Reads from any number of files, and keeps only a few of them open. Not thread-safe. */
public final class OpenFiles implements Closeable {
    private static final int MAX_OPEN = 128;
    private final LinkedHashMap<Path, FileChannel> open = new LinkedHashMap<>(16, 0.75f, true);
    private long bytesRead;

    /** Whether the file was not open; it is now. Another file may have its name by then. */
    boolean open(Path file) throws IOException {
        if (open.containsKey(file)) {
            return false;
        }
        if (open.size() == MAX_OPEN) {
            Iterator<FileChannel> oldest = open.values().iterator();
            oldest.next().close();
            oldest.remove();
        }
        open.put(file, LiveFiles.open(file));
        return true;
    }

    /** Reads at most {@code length} bytes; returns how many, 0 or less at the end of the file. */
    int read(Path file, long position, byte[] into, int at, int length) throws IOException {
        open(file);
        int n = open.get(file).read(ByteBuffer.wrap(into, at, length), position);
        bytesRead += Math.max(0, n);
        return n;
    }

    /** The next read opens it again. */
    void close(Path file) throws IOException {
        FileChannel channel = open.remove(file);
        if (channel != null) {
            channel.close();
        }
    }

    /** For a progress bar. */
    long bytesRead() {
        return bytesRead;
    }

    @Override
    public void close() throws IOException {
        for (FileChannel channel : open.values()) {
            channel.close();
        }
        open.clear();
    }
}
