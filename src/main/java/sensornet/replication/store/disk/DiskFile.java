package sensornet.replication.store.disk;

import java.io.IOException;
import sensornet.replication.csvfile.CsvHeader;

/** An open file that is only read, appended to and cut at its end. Used by one thread at a time. */
public interface DiskFile extends AutoCloseable, CsvHeader.Source {

    long size() throws IOException;

    /** Reads up to {@code len} bytes at {@code pos}; returns how many, -1 at the end. */
    @Override
    int read(long pos, byte[] buf, int off, int len) throws IOException;

    /**
     * Appends all the bytes. After an exception, any first part of them may be in the file.
     *
     * @throws sensornet.replication.store.disk.ChangedByOthers the length of the file has changed since the last write; then nothing is appended
     */
    void append(byte[] buf, int off, int len) throws IOException;

    /** Cuts the file to its first {@code size} bytes. */
    void truncate(long size) throws IOException;

    /** Makes the content survive a power cut. A second thread may call this while the first one writes. */
    void force() throws IOException;

    /** No API. The same file for reading, in which a sector that the disk refuses reads as empty lines. Closing it closes this. */
    default DiskFile salvaged() {
        return new SalvagedFile(this, this);
    }

    @Override
    void close() throws IOException;
}
