package sensornet.monitor.query;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.csvfile.CsvRow;

/** A reading with the requested quantities, indexed as in the query. Rows sort by time, then by sequence number. */
public final class TimedRow {
    /** The offset of the first sub-millisecond digit in a timestamp. */
    private static final int SUB_MILLI_OFFSET = "0000-00-00T00:00:00.000".length();
    private static final int SUB_MILLI_DIGITS = 6;
    /** The estimated heap size of a row's object headers, fields and list slot. */
    private static final int OVERHEAD_BYTES = 112;

    private final long time;
    private final int nanos;
    private final long sequence;
    private final double[] values;
    private final int[] columns;
    private final long offset;
    /** The row's CSV text, without the line feed. */
    private final byte[] line;
    private final int firstValue;

    /** @param columns for each requested quantity, its index among the file's quantities, or -1; must not be modified later */
    TimedRow(byte[] block, long blockStart, CsvRow row, long time, int[] columns) {
        this.time = time;
        this.columns = columns;
        sequence = row.sequence();
        int finer = 0;
        int zone = row.to(1) - 1;
        for (int i = 0, at = row.from(1) + SUB_MILLI_OFFSET; i < SUB_MILLI_DIGITS; i++, at++) {
            finer = finer * 10 + (at < zone ? block[at] - '0' : 0);
        }
        nanos = finer;
        values = new double[columns.length];
        for (int q = 0; q < columns.length; q++) {
            values[q] = columns[q] < 0 ? Double.NaN : row.value(columns[q]);
        }
        offset = blockStart + row.from(0);
        line = Arrays.copyOfRange(block, row.from(0), row.to(row.fields() - 1));
        firstValue = row.from(CsvHeader.BEFORE_VALUES) - row.from(0);
    }

    /** Returns the reading's timestamp in milliseconds since 1970. */
    public long time() {
        return time;
    }

    /** Returns the sub-millisecond part of the timestamp, in nanoseconds. */
    public int nanos() {
        return nanos;
    }

    /** Returns the quantity's value, or NaN if the reading lacks the quantity. */
    public double value(int quantity) {
        return values[quantity];
    }

    /** Returns the value's digits as the sensor sent them, or an empty string if the reading lacks the quantity. */
    public String digits(int quantity) {
        if (Double.isNaN(values[quantity])) {
            return "";
        }
        int from = firstValue;
        for (int skipped = 0; skipped < columns[quantity]; skipped++) {
            from = endOfField(from) + 1;
        }
        return new String(line, from, endOfField(from) - from, StandardCharsets.US_ASCII);
    }

    private int endOfField(int from) {
        int end = from;
        while (end < line.length && line[end] != ',') {
            end++;
        }
        return end;
    }

    /** Compares rows by timestamp, then by sequence number. */
    public static int compare(TimedRow a, TimedRow b) {
        if (a.time != b.time) {
            return Long.compare(a.time, b.time);
        }
        return a.nanos != b.nanos ? Integer.compare(a.nanos, b.nanos) : Long.compare(a.sequence, b.sequence);
    }

    long sequence() {
        return sequence;
    }

    /** Returns the byte offset at which the row begins in its file. */
    long offset() {
        return offset;
    }

    void feed(MessageDigest digest) {
        RowDigest.feed(digest, line, 0, line.length);
    }

    int bytes() {
        return OVERHEAD_BYTES + Double.BYTES * values.length + line.length;
    }
}
