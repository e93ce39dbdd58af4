package sensornet.model.payload;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Names of further quantities, {@code [a-z][a-z0-9_]{0,47}}, by convention with the unit at the end: {@code co2_ppm}.
 * They become columns of CSV files, so the names of the columns that every file has are not allowed.
 */
public final class QuantityNames {
    public static final int MAX_LENGTH = 48;
    /** The columns of every CSV file, in their order. */
    public static final List<String> COLUMNS = List.of("sequence", "timestamp", "sensor_id", "temperature_c", "humidity_pct",
            "pressure_hpa");
    /** The most columns that a file can have, including {@link #COLUMNS}. */
    public static final int MOST_COLUMNS = 256;
    private static final byte[][] TAKEN = COLUMNS.stream().map(name -> name.getBytes(StandardCharsets.US_ASCII)).toArray(byte[][]::new);
    /** The characters that a name can have after its first one. */
    private static final boolean[] INSIDE = new boolean[256];

    static {
        for (char c : "abcdefghijklmnopqrstuvwxyz0123456789_".toCharArray()) {
            INSIDE[c] = true;
        }
    }

    private QuantityNames() {
    }

    /** The end of the name that begins at {@code from}; {@code from} if there is none. */
    static int end(byte[] buf, int from, int to) {
        int i = from;
        while (i < to && INSIDE[buf[i] & 0xff]) {
            i++;
        }
        return i > from && buf[from] >= 'a' && i - from <= MAX_LENGTH && !isTaken(buf, from, i) ? i : from;
    }

    private static boolean isTaken(byte[] buf, int from, int to) {
        for (byte[] column : TAKEN) {
            if (column.length == to - from && buf[from] == column[0] && Arrays.equals(buf, from, to, column, 0, column.length)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the whole text is such a name. */
    public static boolean isName(String text) {
        byte[] b = text.getBytes(StandardCharsets.UTF_8);
        return b.length > 0 && end(b, 0, b.length) == b.length;
    }
}
