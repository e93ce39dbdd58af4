package sensornet.csvfile;

import java.util.Arrays;
import sensornet.payload.Scan;

/** What a line of a CSV file says without being split into cells. It is {@code buf[from..to)}, without its newline. */
public final class CsvLine {
    private static final int MOST_DIGITS = 18;

    private CsvLine() {
    }

    /** The sequence number that the line starts with, -1 if there is none. */
    public static long sequence(byte[] buf, int from, int to) {
        long n = 0;
        int i = from;
        for (; i < to && i - from < MOST_DIGITS && buf[i] >= '0' && buf[i] <= '9'; i++) {
            n = n * 10 + buf[i] - '0';
        }
        return i > from && i < to && buf[i] == ',' ? n : -1;
    }

    /** Where the timestamp begins, in a line that has a {@link #sequence}. */
    public static int timeAt(byte[] buf, int from, int to) {
        return Scan.indexOf(buf, from, to, (byte) ',') + 1;
    }

    /** The sensor that the line names; null if it does not begin like a row. The beginning of a line is enough. */
    public static String sensor(byte[] buf, int from, int to) {
        int end = Scan.indexOf(buf, from, to, (byte) '\n');
        CsvRow row = new CsvRow().read(buf, from, end);
        return row.fields() > CsvHeader.BEFORE_VALUES && sequence(buf, from, end) > 0 ? row.text(CsvHeader.SENSOR) : null;
    }

    /** The end of the line without its last empty fields. So a column that was added later changes nothing. */
    public static int end(byte[] buf, int from, int to) {
        int end = to;
        while (end > from && buf[end - 1] == ',') {
            end--;
        }
        return end;
    }

    /** How many fields the first {@code length} bytes hold. */
    public static int fields(byte[] row, int length) {
        int fields = 1;
        for (int i = 0; i < length; i++) {
            fields += row[i] == ',' ? 1 : 0;
        }
        return fields;
    }

    /**
     * Checks that a peer can have written the line: each value has exactly one spelling.
     *
     * @return the sequence number if it is a row of that sensor with so many fields (0: any number), otherwise -1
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
                return -1; // bytes above 127 are negative and end here too
            }
        }
        return field == fields || fields == 0 ? seq : -1;
    }
}
