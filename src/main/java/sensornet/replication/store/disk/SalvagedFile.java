package sensornet.replication.store.disk;

import java.io.IOException;
import java.util.Arrays;
import sensornet.base.file.ReadErrors;

/** Reads what is left of a damaged text file. An unreadable sector reads as empty lines, so other lines stay intact. */
public final class SalvagedFile extends ReadOnlyFile {
    private static final int SECTOR = 4_096;
    /** Beyond this many read errors, the disk counts as failed and reads throw. Each failed read can take seconds. */
    private static final int MAX_ERRORS = 1_024;
    private final DiskFile file;
    private final DiskFile unchecked;
    private int errors;

    /** @param unchecked the same file without checksum verification, which is read wherever {@code file} fails */
    public SalvagedFile(DiskFile file, DiskFile unchecked) {
        this.file = file;
        this.unchecked = unchecked;
    }

    @Override
    public long size() throws IOException {
        return file.size();
    }

    @Override
    public int read(long pos, byte[] buf, int off, int len) throws IOException {
        try {
            return file.read(pos, buf, off, len);
        } catch (IOException e) {
            return pos >= size() ? -1 : readSector(pos, buf, off, (int) Math.min(Math.min(len, SECTOR - pos % SECTOR), size() - pos));
        }
    }

    private int readSector(long pos, byte[] buf, int off, int len) throws IOException {
        try {
            return unchecked.read(pos, buf, off, len);
        } catch (IOException e) {
            if (!ReadErrors.isDamage(e) || ++errors > MAX_ERRORS) {
                throw e;
            }
            Arrays.fill(buf, off, off + len, (byte) '\n');
            return len;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
