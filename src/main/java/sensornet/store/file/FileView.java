package sensornet.store.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import sensornet.internal.file.LiveFiles;

/**
 * A file that somebody else may be writing, up to the size that it had when this view was made.
 */
public final class FileView extends ReadOnlyFile {
    private final FileChannel channel;
    private final long size;

    public FileView(FileChannel channel) throws IOException {
        this.channel = channel;
        this.size = channel.size();
    }

    /** Opens a file that must exist. */
    public static FileView open(Path file) throws IOException {
        return new FileView(LiveFiles.open(file));
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public int read(long pos, byte[] buf, int off, int len) throws IOException {
        int n = (int) Math.min(len, size - pos);
        return n <= 0 ? -1 : channel.read(ByteBuffer.wrap(buf, off, n), pos);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
