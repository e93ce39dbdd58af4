package sensornet.replication.store.csv;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.csvfile.CsvLine;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;

/** Cuts the newest rows off a CSV file. It reads the file backwards, because rows are in sequence order. */
public final class CsvTail {
    private static final int BLOCK = 64 * 1024;
    private static final Pattern TORN_LINE = Pattern.compile("([\\w,]+)\0*");

    private CsvTail() {
    }

    /**
     * Removes the rows above {@code to}; deletes the file if no row is left. Stops at any whole line that is not a row.
     *
     * @return how many further columns the file has; -1 if it was deleted
     */
    public static int cut(Disk disk, String name, long to) throws IOException {
        long size;
        long keep;
        long header;
        int width;
        try (DiskFile file = disk.open(name)) {
            size = file.size();
            CsvHeader found = CsvHeader.read(file);
            header = length(found);
            width = found == null ? 0 : found.further().size();
            keep = endOfRows(file, found, to);
            if (keep < size && keep > header) {
                file.truncate(keep);
            }
        }
        if (keep <= header && keep < size) {
            disk.delete(name);
            return -1;
        }
        return width;
    }

    private static long length(CsvHeader header) {
        return header == null ? CsvHeader.line(List.of()).length : header.length();
    }

    /** Where the file ends without its last rows above {@code to}, and without a last line that a power cut has made unreadable. */
    static long endOfRows(DiskFile file, CsvHeader found, long to) throws IOException {
        if (found == null && isTornHeader(file)) {
            return 0;
        }
        long header = length(found);
        long keep = file.size();
        while (keep > header) {
            long start = Math.max(header, keep - BLOCK);
            byte[] block = read(file, start, (int) (keep - start));
            int end = block.length;
            while (end > 0) {
                int from = end - 1;
                while (from > 0 && block[from - 1] != '\n') {
                    from--;
                }
                if (from == 0 && start > header) {
                    break;
                }
                long seq = CsvLine.sequence(block, from, end);
                boolean isUnreadable = block[end - 1] == 0 || block[end - 1] != '\n' && seq < 0;
                if (seq <= to && !isUnreadable) {
                    return start + end;
                }
                end = from;
            }
            if (start + end == keep) {
                return keep;
            }
            keep = start + end;
        }
        return keep;
    }

    /** Whether the file holds only the beginning of a header, perhaps followed by zeros. A new sensor or column starts a new file. */
    private static boolean isTornHeader(DiskFile file) throws IOException {
        if (file.size() > BLOCK) {
            return false;
        }
        Matcher torn = TORN_LINE.matcher(new String(read(file, 0, (int) file.size()), StandardCharsets.ISO_8859_1));
        String common = String.join(",", CsvHeader.COMMON);
        return torn.matches() && (common.startsWith(torn.group(1)) || torn.group(1).startsWith(common));
    }

    private static byte[] read(DiskFile file, long at, int length) throws IOException {
        byte[] block = new byte[length];
        for (int done = 0; done < length; ) {
            int n = file.read(at + done, block, done, length - done);
            if (n < 0) {
                throw new IOException("the file became shorter while it was read");
            }
            done += n;
        }
        return block;
    }
}
