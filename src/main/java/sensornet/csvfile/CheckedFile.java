package sensornet.csvfile;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import sensornet.base.Internal;
import sensornet.base.file.LiveFiles;

/**
 * A file that is open for reading. If a peer in this process writes it, each byte is checked against its {@link WrittenFiles}. Any other
 * file is read as it is. Not thread-safe.
 */
@Internal
public final class CheckedFile implements Closeable, PageSums.Source {
    private final FileChannel channel;
    /** Null if nothing is known of the file. */
    private final PageSums sums;
    private final PageSums.Source source;

    /** Checks nothing. */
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
     * Finds the file as {@link LiveFiles#open} does.
     *
     * @throws DamagedFile it is being rebuilt
     */
    public static CheckedFile open(Path file) throws IOException {
        WrittenFiles files = WrittenFiles.around(file);
        return files == null ? new CheckedFile(LiveFiles.open(file)) : files.open(file.toFile().getName());
    }

    /** What is read from this is not checked. */
    public FileChannel channel() {
        return channel;
    }

    public long size() throws IOException {
        return sums == null ? channel.size() : sums.length();
    }

    /**
     * Reads up to {@code length} bytes; returns how many, -1 at the end.
     *
     * @throws DamagedFile they, or others of their pages, are not those that were written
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
