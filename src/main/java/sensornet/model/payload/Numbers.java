package sensornet.model.payload;

import java.nio.charset.StandardCharsets;

/**
 * Numbers as text, {@code [+-]digits[.digits][e[+-]digits]} with at most {@link #MAX_LENGTH} characters. They are checked
 * and never converted, so that they keep the digits they came with.
 */
public final class Numbers {
    public static final int MAX_LENGTH = 32;
    private static final int LOWER = 0x20;
    /** In characters. Numbers of fifteen digits are below 2^53. */
    private static final int MOST_EXACT = 16;
    private static final double[] POWERS = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15};

    private Numbers() {
    }

    /**
     * The end of the number that begins at {@code from}; {@code from} if there is none. The caller has to check what
     * follows: {@code 1.5.2} ends before its second point.
     */
    public static int end(byte[] buf, int from, int to) {
        int end = UsualField.endOfNumber(buf, from);
        return end >= 0 && end <= to ? end : endOfAny(buf, from, to);
    }

    /** Whether the whole text is one number. */
    public static boolean isNumber(String text) {
        byte[] b = text.getBytes(StandardCharsets.UTF_8);
        return b.length > 0 && end(b, 0, b.length) == b.length;
    }

    /** The value of the number {@code buf[from..to)}, correctly rounded; not a number if there is none. */
    public static double value(byte[] buf, int from, int to) {
        int at = afterSign(buf, from, to);
        long digits = 0;
        int point = to;
        for (int i = at; i < to; i++) {
            if (buf[i] == '.') {
                point = i;
            } else if (buf[i] > '9' || to - at > MOST_EXACT) {
                return Double.parseDouble(new String(buf, from, to - from, StandardCharsets.US_ASCII));
            } else {
                digits = digits * 10 + buf[i] - '0';
            }
        }
        if (at == to) {
            return Double.NaN;
        }
        // Both are exact as doubles, so only the quotient is rounded, as IEEE 754 requires.
        double value = digits / POWERS[Math.max(0, to - point - 1)];
        return buf[from] == '-' ? -value : value;
    }

    private static int endOfAny(byte[] buf, int from, int to) {
        int start = afterSign(buf, from, to);
        int end = digits(buf, start, to);
        if (end == start) {
            return from;
        }
        if (end < to && buf[end] == '.') {
            int fraction = digits(buf, end + 1, to);
            if (fraction == end + 1) {
                return end;
            }
            end = fraction;
        }
        if (end < to && (buf[end] | LOWER) == 'e') {
            int exponent = afterSign(buf, end + 1, to);
            int last = digits(buf, exponent, to);
            end = last > exponent ? last : end;
        }
        return end - from <= MAX_LENGTH ? end : from;
    }

    private static int afterSign(byte[] buf, int i, int to) {
        return i < to && (buf[i] == '-' || buf[i] == '+') ? i + 1 : i;
    }

    /** The end of the digits that begin at {@code from}. */
    static int digits(byte[] buf, int from, int to) {
        int i = from;
        while (i < to && buf[i] >= '0' && buf[i] <= '9') {
            i++;
        }
        return i;
    }
}
