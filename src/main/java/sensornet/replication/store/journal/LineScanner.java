package sensornet.replication.store.journal;

import java.io.IOException;
import sensornet.model.payload.Scan;
import sensornet.replication.store.disk.DiskFile;

/** Reads the lines of a file in big blocks; the current one is {@code buf[from..to)} until the next call. */
public final class LineScanner {
    /** Longer lines come in pieces that are not {@link #complete}. A journal line is at most about 64 KiB. */
    public static final int MAX_LINE = 256 * 1024;
    /** Enough for a step of a binary search in a CSV file. Each start searches every file. */
    public static final int FEW_ROWS = 16 * 1024;

    public final byte[] buf;
    public int from;
    public int to;
    /** Where the line starts in the file. */
    public long offset;
    /** Whether the line ends in a newline. */
    public boolean complete;

    private final DiskFile file;
    private final long size;
    private long filePos;
    private int limit;
    private int next;
    private boolean eof;

    /** The file must not grow while it is read. */
    public LineScanner(DiskFile file, long offset) throws IOException {
        this(file, offset, MAX_LINE);
    }

    /** @param longest instead of {@link #MAX_LINE}; it is also how much is read at once */
    public LineScanner(DiskFile file, long offset, int longest) throws IOException {
        this.file = file;
        this.size = file.size();
        this.filePos = offset;
        this.buf = new byte[(int) Math.max(1, Math.min(longest, size - offset + 1))];
    }

    /** Where the next line starts. */
    public long nextOffset() {
        return filePos - (limit - next);
    }

    public boolean next() throws IOException {
        int search = next;
        while (true) {
            int end = Scan.indexOf(buf, search, limit, (byte) '\n');
            if (end < limit) {
                return line(end, end + 1, true);
            }
            if (eof || next == 0 && limit == buf.length) {
                return limit > next && line(limit, limit, false);
            }
            search = limit - next;
            fill();
        }
    }

    /** Moves to the next line that is not a statement of the format. False if there is none, or if it is damaged. */
    public boolean nextRecord(JournalLine line) throws IOException {
        do {
            if (!next() || !line.parse(buf, from, to)) {
                return false;
            }
        } while (line.kind == JournalLine.FORMAT);
        return true;
    }

    private boolean line(int end, int following, boolean whole) {
        offset = nextOffset();
        from = next;
        to = end;
        next = following;
        complete = whole;
        return true;
    }

    private void fill() throws IOException {
        System.arraycopy(buf, next, buf, 0, limit - next);
        limit -= next;
        next = 0;
        while (limit < buf.length) {
            int n = file.read(filePos, buf, limit, buf.length - limit);
            if (n < 0) {
                eof = true;
                return;
            }
            limit += n;
            filePos += n;
            if (filePos < size) {
                return; // a sealed file comes block by block, and the next one may never be needed
            }
        }
    }
}
