package sensornet.replication.store.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import sensornet.replication.csvfile.CheckedFile;

/**
 * A file that somebody else may be writing, up to the size that it had when this view was made.
 */
public final class FileView extends ReadOnlyFile {
    private final CheckedFile file;
    private final long size;

    public FileView(FileChannel channel) throws IOException {
        this(new CheckedFile(channel));
    }

    private FileView(CheckedFile file) throws IOException {
        this.file = file;
        this.size = file.size();
    }

    /** Opens a file that must exist. A CSV file of this process's peer is checked, so that no damaged row gets into the archive. */
    public static FileView open(Path file) throws IOException {
        return new FileView(CheckedFile.open(file));
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public int read(long pos, byte[] buf, int off, int len) throws IOException {
        int n = (int) Math.min(len, size - pos);
        return n <= 0 ? -1 : file.read(pos, buf, off, n);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
