package sensornet.replication.csvfile;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import sensornet.base.file.LiveFiles;

/**
 * Reads a file and detects corruption. If a peer in this process writes the file, every read is verified against the checksums in that
 * peer's {@link WrittenFiles}. Any other file is read without verification. Not thread-safe.
 */
public final class CheckedFile implements Closeable, PageSums.Source {
    private final FileChannel channel;
    /** The file's checksums, or null if the file is read without verification. */
    private final PageSums sums;
    private final PageSums.Source source;

    /** Wraps a channel without verifying any reads. */
    public CheckedFile(FileChannel channel) {
        this.channel = channel;
        this.sums = null;
        this.source = unchecked(channel);
    }

    CheckedFile(FileChannel channel, PageSums sums, WrittenFiles files, String name) {
        this.channel = channel;
        this.sums = sums;
        this.source = files.checked(name, sums, unchecked(channel));
    }

    private static PageSums.Source unchecked(FileChannel channel) {
        return (at, into, offset, length) -> channel.read(ByteBuffer.wrap(into, offset, length), at);
    }

    /**
     * Opens the file for reading through {@link LiveFiles#open}.
     *
     * @throws DamagedFile if the file is being rebuilt, or has disappeared after the peer wrote to it
     */
    public static CheckedFile open(Path file) throws IOException {
        WrittenFiles files = WrittenFiles.forFile(file);
        return files == null ? new CheckedFile(LiveFiles.open(file)) : files.open(file.toFile().getName());
    }

    /** Returns the underlying channel. Reading from it bypasses the checksums. */
    public FileChannel channel() {
        return channel;
    }

    public long size() throws IOException {
        return sums == null ? channel.size() : sums.length();
    }

    /**
     * Reads up to {@code length} bytes. Returns the number of bytes read, or -1 at the end of the file.
     *
     * @throws DamagedFile if a page that contains the requested bytes does not match its checksum
     */
    @Override
    public int read(long at, byte[] into, int offset, int length) throws IOException {
        return source.read(at, into, offset, length);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
