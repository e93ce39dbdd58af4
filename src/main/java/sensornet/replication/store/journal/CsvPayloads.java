package sensornet.replication.store.journal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import sensornet.model.payload.Payload;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.csvfile.CsvLine;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.csvfile.CsvRow;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;

/**
 * Converts CSV rows back into reading payloads, to repair the journal. A row preserves the exact text of every field, so the result matches
 * the original payload byte for byte.
 */
final class CsvPayloads {
    /** The maximum number of readings held in memory at a time. */
    static final int WINDOW = 8_192;
    private static final int FIRST_EXTRA = CsvHeader.COMMON.size();
    /** Marks a sequence number that occurs in several rows, none of which can be trusted. */
    private static final byte[] DUPLICATE = new byte[0];
    private final Disk disk;
    private final CsvRow row = new CsvRow();
    private final Payload grammar = new Payload();
    private long nextSeq;
    private int duplicates;

    CsvPayloads(Disk disk) {
        this.disk = disk;
    }

    /** Returns whether each sequence number in the inclusive range has exactly one row. */
    boolean hasAll(long from, long to) throws IOException {
        for (long next = from; next <= to; next += WINDOW) {
            if (window(next, to) == null) {
                return false;
            }
        }
        return true;
    }

    /** Like {@link #find}, but returns null if any payload is missing. */
    byte[][] window(long from, long to) throws IOException {
        byte[][] found = find(from, to);
        return Arrays.asList(found).contains(null) ? null : found;
    }

    /**
     * Returns the payloads for an inclusive range of sequence numbers, limited to the first {@link #WINDOW}. An element is null if its
     * number has no valid row, or several.
     */
    byte[][] find(long from, long to) throws IOException {
        byte[][] found = new byte[(int) Math.min(WINDOW, to - from + 1)][];
        nextSeq = Long.MAX_VALUE;
        duplicates = 0;
        for (String name : disk.list()) {
            if (CsvName.matches(name) && disk.isUsable(name)) {
                try (DiskFile file = disk.open(name).salvaged()) {
                    collect(file, CsvName.sensor(name).getBytes(StandardCharsets.US_ASCII), from, found);
                }
            }
        }
        return Arrays.stream(found).map(payload -> payload == DUPLICATE ? null : payload).toArray(byte[][]::new);
    }

    /** Returns the lowest sequence number seen beyond the last {@link #find} window, or {@code Long.MAX_VALUE} if there was none. */
    long nextSeq() {
        return nextSeq;
    }

    /** Returns how many rows repeated another row's sequence number in the last call of {@link #find}. */
    int duplicates() {
        return duplicates;
    }

    private void collect(DiskFile file, byte[] sensor, long from, byte[][] found) throws IOException {
        CsvHeader header = CsvHeader.read(file);
        int fields = header == null ? FIRST_EXTRA : header.columns().size();
        LineScanner lines = new LineScanner(file, offsetBefore(file, from));
        int beyond = 0; // Stop at the second row past the range, since the first may just have a corrupt number.
        while (beyond < 2 && lines.next()) {
            long seq = lines.complete ? CsvLine.checked(lines.buf, lines.from, lines.to, sensor, fields) : -1;
            beyond = seq >= from + found.length ? beyond + 1 : 0;
            nextSeq = beyond > 0 ? Math.min(nextSeq, seq) : nextSeq;
            if (seq >= from && beyond == 0) {
                int at = (int) (seq - from);
                duplicates += found[at] == null ? 0 : 1;
                found[at] = found[at] == null ? payload(lines, header) : DUPLICATE;
            }
        }
    }

    /** Returns the offset of a line at or before the row {@code seq}, found by binary search. */
    private static long offsetBefore(DiskFile file, long seq) throws IOException {
        long low = 0;
        long high = file.size();
        while (high - low > LineScanner.MAX_LINE) {
            long middle = (low + high) >>> 1;
            LineScanner lines = new LineScanner(file, middle, LineScanner.FEW_ROWS);
            lines.next(); // Skip the partial line.
            if (isBefore(lines, seq) && isBefore(lines, seq) && lines.offset < high) { // Test two rows, as one may be corrupt.
                low = lines.offset;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static boolean isBefore(LineScanner lines, long seq) throws IOException {
        long found = lines.next() ? CsvLine.sequence(lines.buf, lines.from, lines.to) : -1;
        return found >= 0 && found < seq;
    }

    /** Converts a CSV line to a payload, or returns null if the line is not a valid reading. */
    private byte[] payload(LineScanner line, CsvHeader header) {
        row.read(line.buf, line.from, line.to);
        StringBuilder text = new StringBuilder("DATA|").append(row.text(CsvHeader.SENSOR)).append('|').append(row.text(1));
        Map<String, String> extraFields = new TreeMap<>();
        for (int field = CsvHeader.BEFORE_VALUES; field < row.fields(); field++) {
            if (field < FIRST_EXTRA) {
                text.append('|').append(row.text(field));
            } else if (row.from(field) < row.to(field)) {
                extraFields.put(header.further().get(field - FIRST_EXTRA), row.text(field));
            }
        }
        extraFields.forEach((name, value) -> text.append('|').append(name).append('=').append(value));
        byte[] bytes = text.toString().getBytes(StandardCharsets.US_ASCII);
        return grammar.read(bytes, 0, bytes.length) == bytes.length ? bytes : null;
    }
}
