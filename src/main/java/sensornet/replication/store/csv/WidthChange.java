package sensornet.replication.store.csv;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import sensornet.model.payload.Scan;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.store.disk.Bytes;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SideFile;

/**
 * Copies a CSV file beside itself with more columns at the end, or with fewer where the last ones are empty. The copy takes
 * the file's name when it is whole, so a crash at any moment leaves one or the other. Memory: one block, whatever the file's
 * size.
 */
final class WidthChange implements AutoCloseable {
    private static final int BLOCK = 256 * 1024;
    private static final byte[] COMMAS = new byte[CsvHeader.MOST_FURTHER];

    static {
        Arrays.fill(COMMAS, (byte) ',');
    }

    private final DiskFile old;
    private final SideFile copy;
    private final byte[] block;
    private final int more;
    private long at;

    /** @param further the columns that the file gets after the six common ones */
    WidthChange(Disk disk, String name, List<String> further) throws IOException {
        old = disk.open(name);
        CsvHeader header = CsvHeader.read(old);
        at = header == null ? 0 : header.length();
        more = header == null ? 0 : further.size() - header.further().size();
        block = new byte[(int) Math.max(1, Math.min(BLOCK, old.size()))];
        copy = new SideFile(disk, name);
        byte[] line = CsvHeader.line(further);
        copy.buffer().put(line, 0, line.length);
    }

    /** Copies about so many bytes. True if that was the rest. */
    boolean copy(long bytes) throws IOException {
        for (long until = at + bytes; at < until; ) {
            int n = old.read(at, block, 0, block.length);
            if (n < 0) {
                return true;
            }
            int lines = wholeLines(n, (int) Math.min(n, until - at));
            if (lines == 0) { // no row is so long: somebody else wrote it, and the next start will repair the file
                copy.buffer().put(block, 0, n);
                lines = n;
            } else {
                change(block, lines, more, copy.buffer());
            }
            at += lines;
        }
        return false;
    }

    /** How many of the block's first {@code read} bytes are whole lines: about {@code wanted} bytes, but at least one line. */
    private int wholeLines(int read, int wanted) {
        int end = Scan.indexOf(block, wanted - 1, read, (byte) '\n') + 1;
        if (end > read) {
            end = read;
            while (end > 0 && block[end - 1] != '\n') {
                end--;
            }
        }
        return end;
    }

    /** Appends new rows to the copy. */
    void add(Bytes rows) throws IOException {
        copy.buffer().put(rows.buf, 0, rows.size);
    }

    /** Gives the copy the file's name. The old file must not be open elsewhere. */
    void finish() throws IOException {
        old.close();
        copy.finish(false); // not forced: after a power cut the rows are made again from the journal
    }

    /** Copies whole lines, and adds {@code more} empty fields at the end of each, or removes some if it is negative. */
    static void change(byte[] lines, int length, int more, Bytes out) {
        int start = 0;
        while (start < length) {
            int end = Scan.indexOf(lines, start, length, (byte) '\n');
            out.put(lines, start, Math.max(start, end + Math.min(0, more)));
            out.put(COMMAS, 0, Math.max(0, more)).put('\n');
            start = end + 1;
        }
    }

    @Override
    public void close() throws IOException {
        old.close();
        copy.close();
    }
}
