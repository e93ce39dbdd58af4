package sensornet.replication.csvfile;

import java.util.Arrays;
import java.util.stream.IntStream;
import sensornet.model.payload.Numbers;
import sensornet.model.payload.Scan;
import sensornet.model.payload.Times;

/** A row of a sensor's CSV file, parsed in place. One instance reads any number of them. Not thread-safe. */
public final class CsvRow {
    private byte[] buf;
    /** Where each field starts, and at the end where the next one would start. */
    private int[] starts = new int[16];
    private int fields;

    /** @param to where the newline is */
    public CsvRow read(byte[] bytes, int from, int to) {
        buf = bytes;
        fields = 0;
        starts[0] = from;
        int start = from;
        while (start <= to) {
            start = Scan.indexOf(bytes, start, to, (byte) ',') + 1;
            if (++fields == starts.length) {
                starts = Arrays.copyOf(starts, 2 * fields);
            }
            starts[fields] = start;
        }
        return this;
    }

    /** False for a line that no peer wrote: other programs can change the file. */
    boolean isReading() {
        return fields > CsvHeader.BEFORE_VALUES && starts[1] < starts[2] - 1 && Times.end(buf, starts[1], starts[2] - 1) == starts[2] - 1;
    }

    /** Milliseconds since 1970; only of a row that {@link #isReading}. */
    public long time() {
        return Times.millis(buf, starts[1], starts[2] - 1);
    }

    /** The value of a quantity, 0 for the first; not a number if the field is missing, empty, something else, or too large. */
    public double value(int quantity) {
        int at = quantity + CsvHeader.BEFORE_VALUES;
        if (at >= fields || from(at) == to(at) || Numbers.end(buf, starts[at], starts[at + 1] - 1) < starts[at + 1] - 1) {
            return Double.NaN;
        }
        double value = Numbers.value(buf, starts[at], starts[at + 1] - 1);
        return Double.isFinite(value) ? value : Double.NaN;
    }

    /** A field as text. In a header this is a name. */
    public String text(int field) {
        return new String(buf, starts[field], starts[field + 1] - 1 - starts[field], java.nio.charset.StandardCharsets.US_ASCII);
    }

    /** The row's number in the record; 0 if the field is something else. */
    public long sequence() {
        return Math.max(0, CsvLine.sequence(buf, starts[0], starts[fields] - 1));
    }

    /** Where a field starts in the bytes that were read. */
    public int from(int field) {
        return starts[field];
    }

    /** Where it ends. */
    public int to(int field) {
        return starts[field + 1] - 1;
    }

    /** A copy to keep; only of a row that has values. */
    public StoredRow stored() {
        return new StoredRow(sequence(), text(1),
                IntStream.range(CsvHeader.BEFORE_VALUES, fields).mapToObj(this::text).toList());
    }

    public int fields() {
        return fields;
    }
}
