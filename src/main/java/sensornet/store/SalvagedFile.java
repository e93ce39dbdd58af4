package sensornet.store;

import java.io.IOException;
import java.util.Arrays;
import sensornet.base.file.ReadErrors;
import sensornet.store.file.ReadOnlyFile;

/** What can still be read of a file of lines. A sector that the disk refuses reads as empty lines, so the lines around it stay whole. */
final class SalvagedFile extends ReadOnlyFile {
    private static final int SECTOR = 4_096;
    /** Each can take seconds. With more of them it is the disk that has failed, and the caller gets the error. */
    private static final int MOST_ERRORS = 1_024;
    private final DiskFile file;
    private final DiskFile unchecked;
    private int errors;

    /** @param unchecked the same file without page checks, which is read wherever {@code file} fails */
    SalvagedFile(DiskFile file, DiskFile unchecked) {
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
            if (!ReadErrors.isDamage(e) || ++errors > MOST_ERRORS) {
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
