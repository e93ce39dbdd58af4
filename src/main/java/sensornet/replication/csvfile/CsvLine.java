package sensornet.replication.csvfile;

import java.util.Arrays;
import sensornet.model.payload.Scan;

/** Inspects a CSV line directly in a byte buffer. The line is {@code buf[from..to)}, without its newline. */
public final class CsvLine {
    private static final int MAX_DIGITS = 18;

    private CsvLine() {
    }

    /** The sequence number that the line starts with, -1 if there is none. */
    public static long sequence(byte[] buf, int from, int to) {
        long n = 0;
        int i = from;
        for (; i < to && i - from < MAX_DIGITS && buf[i] >= '0' && buf[i] <= '9'; i++) {
            n = n * 10 + buf[i] - '0';
        }
        return i > from && i < to && buf[i] == ',' ? n : -1;
    }

    /** Returns the index in {@code buf} where the timestamp begins. The line must start with a {@link #sequence} number. */
    public static int timeAt(byte[] buf, int from, int to) {
        return Scan.indexOf(buf, from, to, (byte) ',') + 1;
    }

    /** Returns the line's sensor id, or null if the line does not begin like a data row. The line may be incomplete. */
    public static String sensor(byte[] buf, int from, int to) {
        int end = Scan.indexOf(buf, from, to, (byte) '\n');
        CsvRow row = new CsvRow().read(buf, from, end);
        return row.fields() > CsvHeader.BEFORE_VALUES && sequence(buf, from, end) > 0 ? row.text(CsvHeader.SENSOR) : null;
    }

    /** Returns the line's end index without trailing empty fields, so that adding a column later does not change the result. */
    public static int end(byte[] buf, int from, int to) {
        int end = to;
        while (end > from && buf[end - 1] == ',') {
            end--;
        }
        return end;
    }

    /** Returns the number of fields in the first {@code length} bytes of the row. */
    public static int fields(byte[] row, int length) {
        int fields = 1;
        for (int i = 0; i < length; i++) {
            fields += row[i] == ',' ? 1 : 0;
        }
        return fields;
    }

    /**
     * Checks that the line has the form that a peer writes: printable ASCII without spaces or quotes, and no leading zero in the sequence
     * number.
     *
     * @return the sequence number if the line is a row of {@code sensor} with {@code fields} fields (0 allows any number), otherwise -1
     */
    public static long checked(byte[] buf, int from, int to, byte[] sensor, int fields) {
        long seq = sequence(buf, from, to);
        if (seq < 0 || buf[from] == '0') {
            return -1;
        }
        int field = 1;
        int start = timeAt(buf, from, to);
        for (int i = start; i <= to; i++) {
            if (i == to || buf[i] == ',') {
                if ((field == 1 && i == start) || (field == CsvHeader.SENSOR && !Arrays.equals(buf, start, i, sensor, 0, sensor.length))) {
                    return -1;
                }
                field++;
                start = i + 1;
            } else if (buf[i] <= ' ' || buf[i] == '"' || buf[i] == 127) {
                return -1; // This also rejects non-ASCII bytes, which are negative.
            }
        }
        return field == fields || fields == 0 ? seq : -1;
    }
}
