package sensornet.model.payload;

import java.util.Arrays;

/**
 * Parses a reading as it is sent and stored: {@code DATA|sensor_id|timestamp|temperature|humidity|pressure}, and then
 * {@code |name=value} for each further quantity, in the order of the names. It parses in place and in one pass.
 * One instance reads any number of payloads, one after the other. Not thread-safe.
 *
 * <p>A reading that has a sequence number cannot be skipped any more. Its sensor id becomes a file name, and its fields
 * become a row that people open with a spreadsheet. So every field is checked before the reading is ordered, even if
 * another peer sent it. Only the peer that takes the reading also checks whether the day exists.
 */
public final class Payload {
    /** Between two payloads of a run. No field contains it. */
    public static final byte SEPARATOR = ';';
    /** Between two fields. */
    public static final byte BAR = '|';
    public static final int SENSOR = 0;
    public static final int TIME = 1;
    public static final int TEMPERATURE = 2;
    public static final int HUMIDITY = 3;
    public static final int PRESSURE = 4;
    /** The number of fields after {@code DATA} in every payload. */
    public static final int FIELDS = 5;
    /** Between the name of a further quantity and its value. */
    public static final byte EQUALS = '=';
    /** The most further quantities of one reading. */
    public static final int MOST_FURTHER = 64;
    /** The length of the longest payload, in bytes. */
    public static final int MAX_LENGTH = 4 + 1 + Ids.MAX_LENGTH + 1 + Times.MAX_LENGTH + 3 * (1 + Numbers.MAX_LENGTH)
            + MOST_FURTHER * (1 + QuantityNames.MAX_LENGTH + 1 + Numbers.MAX_LENGTH);
    private static final byte[] WORD = {'D', 'A', 'T', 'A', BAR};

    /** Where each field starts, and at the end where the next one would start. */
    private final int[] starts = new int[FIELDS + 1];
    /** Where the name of each further quantity starts, and at the end where the next one would start. */
    private final int[] names = new int[MOST_FURTHER + 1];
    private final int[] values = new int[MOST_FURTHER];
    private int further;
    private byte[] buf;
    private String fault;
    private int end;

    /**
     * Reads the payload that begins at {@code from}, and returns its end. This is {@code to}, or the first byte that
     * cannot belong to a payload, so the caller need not look for the end beforehand. -1 if there is no payload; then
     * {@link #fault} says why.
     */
    public int read(byte[] bytes, int from, int to) {
        buf = bytes;
        if (!isWord(bytes, from, to)) {
            return refused("payload does not start with DATA|");
        }
        int at = from + WORD.length;
        int end = Ids.endOfName(bytes, at, to);
        if (end == at || !isBar(bytes, end, to)) {
            return refused("payload with a bad sensor id");
        }
        starts[SENSOR] = at;
        at = end + 1;
        end = Times.end(bytes, at, to);
        if (end == at || !isBar(bytes, end, to)) {
            return refused("payload with a bad time");
        }
        starts[TIME] = at;
        for (int field = TEMPERATURE; field < PRESSURE; field++) {
            starts[field] = end + 1;
            end = Numbers.end(bytes, end + 1, to);
            if (!isBar(bytes, end, to)) {
                return refused("payload with a bad number or not six fields");
            }
        }
        starts[PRESSURE] = end + 1;
        end = Numbers.end(bytes, end + 1, to);
        starts[FIELDS] = end + 1;
        further = 0;
        if (isBar(bytes, end, to)) {
            end = readFurther(bytes, end, to);
        }
        if (end < 0 || !isEnd(bytes, end, to)) {
            return end < 0 ? end : refused("payload with a bad number or not six fields");
        }
        this.end = end;
        return end;
    }

    /**
     * Notes the layout of the present payload, so that it need not be read again: the number of further quantities, and the length of each
     * field, name and value with its delimiter. Each of these fits into a byte.
     *
     * @return where the layout of the next payload begins; beyond the array if there was no room
     */
    public int saveLayout(byte[] layout, int from) {
        int to = from + 1 + FIELDS + 2 * further;
        if (to <= layout.length) {
            int at = from;
            layout[at++] = (byte) further;
            for (int field = SENSOR; field < FIELDS; field++) {
                layout[at++] = (byte) (starts[field + 1] - starts[field]);
            }
            for (int i = 0; i < further; i++) {
                layout[at++] = (byte) (values[i] - names[i]);
                layout[at++] = (byte) (names[i + 1] - values[i]);
            }
        }
        return to;
    }

    /**
     * Has the effect of {@link #read} for the payload at {@code payloadFrom}, whose layout was saved at {@code from}. Checks nothing.
     *
     * @return where the layout of the next payload begins
     */
    public int loadLayout(byte[] bytes, int payloadFrom, byte[] layout, int from) {
        int at = from;
        buf = bytes;
        further = layout[at++];
        starts[SENSOR] = payloadFrom + WORD.length;
        for (int field = SENSOR; field < FIELDS; field++) {
            starts[field + 1] = starts[field] + layout[at++];
        }
        names[0] = starts[FIELDS];
        for (int i = 0; i < further; i++) {
            values[i] = names[i] + layout[at++];
            names[i + 1] = values[i] + layout[at++];
        }
        end = names[further] - 1;
        return at;
    }

    /** Where the present payload ends, exclusive. */
    public int end() {
        return end;
    }

    private static boolean isEnd(byte[] bytes, int at, int to) {
        return at == to || bytes[at] == SEPARATOR || bytes[at] == ' ';
    }

    /** Reads all {@code |name=value}, from the first bar on. */
    private int readFurther(byte[] bytes, int from, int to) {
        int end = from;
        names[0] = end + 1;
        while (isBar(bytes, end, to)) {
            int name = end + 1;
            int equals = QuantityNames.end(bytes, name, to);
            if (equals == name || equals == to || bytes[equals] != EQUALS) {
                return refused("payload with a bad name of a quantity");
            }
            if (further == MOST_FURTHER) {
                return refused("payload with more than " + MOST_FURTHER + " further quantities");
            }
            if (further > 0 && Arrays.compare(bytes, names[further - 1], values[further - 1] - 1, bytes, name, equals) >= 0) {
                return refused("payload with names of quantities that do not ascend");
            }
            end = Numbers.end(bytes, equals + 1, to);
            if (end == equals + 1) {
                return refused("payload with a bad number of a quantity");
            }
            values[further++] = equals + 1;
            names[further] = end + 1;
        }
        return end;
    }

    private static boolean isWord(byte[] bytes, int from, int to) {
        boolean is = UsualField.isStart(bytes, from, to);
        for (int i = 0; !is && from + i < to && bytes[from + i] == WORD[i]; i++) {
            is = i == WORD.length - 1;
        }
        return is;
    }

    private static boolean isBar(byte[] bytes, int at, int to) {
        return at < to && bytes[at] == BAR;
    }

    private int refused(String why) {
        fault = why;
        return -1;
    }

    /** Why the last payload was refused, in a few words. */
    public String fault() {
        return fault;
    }

    /** The array that holds the fields. */
    public byte[] buf() {
        return buf;
    }

    /** Where that field starts. */
    public int from(int field) {
        return starts[field];
    }

    /** Where that field ends, exclusive. */
    public int to(int field) {
        return starts[field + 1] - 1;
    }

    /** How many further quantities the payload has. */
    public int further() {
        return further;
    }

    /** Where the name of a further quantity starts, 0 for the first; it ends in front of the {@code =}. */
    public int nameFrom(int quantity) {
        return names[quantity];
    }

    /** Where that name ends, exclusive. */
    public int nameTo(int quantity) {
        return values[quantity] - 1;
    }

    /** Where the value of a further quantity starts; it is never empty. */
    public int valueFrom(int quantity) {
        return values[quantity];
    }

    /** Where that value ends, exclusive. */
    public int valueTo(int quantity) {
        return names[quantity + 1] - 1;
    }

    /** Whether the payload has no value. */
    public boolean isEmpty() {
        return further == 0 && to(PRESSURE) - from(TEMPERATURE) == PRESSURE - TEMPERATURE;
    }

    /** How many payloads {@code buf[from..to)} holds. */
    public static int count(byte[] buf, int from, int to) {
        return 1 + Scan.count(buf, from, to, SEPARATOR);
    }

    /** The end of the first {@code n} payloads of {@code buf[from..to)}; {@code n >= 1}. */
    public static int end(byte[] buf, int from, int to, int n) {
        int end = Scan.indexOf(buf, from, to, SEPARATOR);
        for (int found = 1; found < n && end < to; found++) {
            end = Scan.indexOf(buf, end + 1, to, SEPARATOR);
        }
        return end;
    }
}
