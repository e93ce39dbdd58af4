package sensornet.model.payload;

/**
 * Ids of peers, groups and sensors: 1 to {@link #MAX_LENGTH} of {@code A-Z a-z 0-9 . _ -}, beginning with a letter or
 * digit. So an id holds nothing that means something to a shell, a file system, the wire or a spreadsheet.
 */
public final class Ids {
    public static final int MAX_LENGTH = 64;
    private static final int LOWER = 0x20;
    private static final boolean[] INSIDE = new boolean[256];

    static {
        for (int c = 0; c < INSIDE.length; c++) {
            INSIDE[c] = isFirst(c) || c == '.' || c == '_' || c == '-';
        }
    }

    private Ids() {
    }

    /** Whether an id may begin with this character. */
    public static boolean isFirst(int c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
    }

    /** Whether an id may hold this character. */
    public static boolean isInside(int c) {
        return c >= 0 && c < INSIDE.length && INSIDE[c];
    }

    /** The end of the id that begins at {@code from}; {@code from} if there is none. */
    public static int end(byte[] buf, int from, int to) {
        int i = from;
        while (i < to && INSIDE[buf[i] & 0xff]) {
            i++;
        }
        return i > from && i - from <= MAX_LENGTH && isFirst(buf[from]) ? i : from;
    }

    /** The same for an id that also becomes a file name, so the name of a Windows device is refused. */
    public static int endOfName(byte[] buf, int from, int to) {
        int end = end(buf, from, to);
        return isDevice(buf, from, end) ? from : end;
    }

    public static boolean isId(String id) {
        boolean is = id.length() <= MAX_LENGTH && !id.isEmpty() && isFirst(id.charAt(0));
        for (int i = 0; is && i < id.length(); i++) { // runs for every line that is written, so it does without a stream
            is = isInside(id.charAt(i));
        }
        return is;
    }

    /**
     * Whether {@code buf[from..end)} is CON, COM1 or the like, with any extension: Windows opens the device and not the
     * file, and data written on another system may be moved to Windows.
     */
    public static boolean isDevice(byte[] buf, int from, int end) {
        if (end - from < 3) {
            return false;
        }
        int name = (buf[from] | LOWER) << 16 | (buf[from + 1] | LOWER) << 8 | buf[from + 2] | LOWER;
        int after = from + 3;
        switch (name) {
            case 'c' << 16 | 'o' << 8 | 'n', 'p' << 16 | 'r' << 8 | 'n', 'a' << 16 | 'u' << 8 | 'x',
                    'n' << 16 | 'u' << 8 | 'l' -> { }
            case 'c' << 16 | 'o' << 8 | 'm', 'l' << 16 | 'p' << 8 | 't' -> {
                if (after == end || buf[after] < '0' || buf[after] > '9') {
                    return false;
                }
                after++;
            }
            default -> {
                return false;
            }
        }
        return after == end || buf[after] == '.';
    }
}
