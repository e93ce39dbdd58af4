package sensornet.model.payload;

import java.nio.charset.StandardCharsets;

/**
 * Recognises times and numbers in their most common form, eight characters at a time. This saves most of the work of
 * checking a reading. After the answer "no" the caller has to check the field in full, because other forms are valid too.
 */
final class UsualField {
    private static final String TIME = "0000-00-00T00:00:00.000Z";
    private static final String WHOLE_SECOND = ":00Z";
    private static final long START = word("DATA|...", 0);
    private static final long DATE = word(TIME, 0);
    private static final long HOUR = word(TIME, 8);
    private static final long SECOND = word(TIME, 16);
    private static final long DATE_DIGITS = digits(DATE);
    private static final long HOUR_DIGITS = digits(HOUR);
    private static final long SECOND_DIGITS = digits(SECOND);
    private static final long WHOLE = word(WHOLE_SECOND + "....", 0);
    private static final long WHOLE_DIGITS = digits(WHOLE);
    private static final int LOWER = 0x20;

    private UsualField() {
    }

    private static long word(String text, int at) {
        return Scan.word(text.getBytes(StandardCharsets.US_ASCII), at);
    }

    /** Has all bits set in the bytes where {@code word} has the character {@code 0}. */
    private static long digits(long word) {
        long digits = 0;
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            if ((word >>> shift & 0xff) == '0') {
                digits |= 0xffL << shift;
            }
        }
        return digits;
    }

    /** Whether {@code buf[at..to)} begins with {@code DATA|} and has at least three more characters. */
    static boolean isStart(byte[] buf, int at, int to) {
        return to - at >= Long.BYTES && (Scan.word(buf, at) ^ START) << 3 * Byte.SIZE == 0;
    }

    /**
     * The end of {@code YYYY-MM-DDThh:mm:ss.mmmZ} or {@code YYYY-MM-DDThh:mm:ssZ}, with any digits, that begins at
     * {@code at}. -1 if there is neither, or if it ends after {@code to} or too near the end of the array.
     */
    static int endOfTime(byte[] buf, int at, int to) {
        if (at > buf.length - TIME.length() || (strange(Scan.word(buf, at), DATE, DATE_DIGITS)
                | strange(Scan.word(buf, at + 8), HOUR, HOUR_DIGITS)) != 0) {
            return -1;
        }
        long second = Scan.word(buf, at + 16);
        int length = strange(second, SECOND, SECOND_DIGITS) == 0 ? TIME.length()
                : strange(second, WHOLE, WHOLE_DIGITS) << 4 * Byte.SIZE == 0 ? 16 + WHOLE_SECOND.length() : -1;
        return length > 0 && at + length <= to ? at + length : -1;
    }

    /**
     * Not 0 if a byte is not as expected. A digit differs from {@code 0} by 0 to 9, and stays below 16 when 6 is added. A
     * character that is not a digit must not differ. A byte that would carry into the next one has itself bits that are
     * not allowed.
     */
    static long strange(long word, long usual, long digits) {
        long difference = word ^ usual;
        long sixMore = difference + (digits & 6 * Scan.ONES);
        return (difference | sixMore) & ~(digits & 0xf * Scan.ONES);
    }

    /** Has the high bit set in each byte of {@code word} that is no digit. */
    static long noDigits(long word) {
        long value = word ^ '0' * Scan.ONES;
        return ((value & ~Scan.HIGHS) + 0x76 * Scan.ONES | value) & Scan.HIGHS;
    }

    /**
     * The end of {@code [-]digits[.digits]} that begins at {@code at}, if the next character cannot belong to a number;
     * otherwise -1. Recognises at most seven characters without the sign. Always reads eight bytes, wherever the field
     * ends.
     */
    static int endOfNumber(byte[] buf, int at) {
        int from = at < buf.length && buf[at] == '-' ? at + 1 : at;
        if (from > buf.length - Long.BYTES) {
            return -1;
        }
        long others = noDigits(Scan.word(buf, from));
        int length = Long.numberOfTrailingZeros(others) >>> 3; // 8 if all are digits
        if (length == 0 || length == Long.BYTES) {
            return -1;
        }
        if (buf[from + length] == '.') {
            int point = length;
            length = Long.numberOfTrailingZeros(others & others - 1) >>> 3;
            if (length == point + 1 || length == Long.BYTES) {
                return -1;
            }
        }
        int end = from + length;
        return buf[end] == '.' || (buf[end] | LOWER) == 'e' ? -1 : end;
    }
}
