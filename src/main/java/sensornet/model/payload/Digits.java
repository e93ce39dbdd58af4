package sensornet.model.payload;

import java.nio.charset.StandardCharsets;

/**
 * Writes whole numbers into lines, without a string in between. Java's compiler copies this code to every place that calls it, and a
 * message has many. So it is small, and has no loop that the compiler would unroll.
 */
public final class Digits {
    /** The most characters of a number. */
    public static final int MAX_LENGTH = 19;
    private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

    private Digits() {
    }

    /** Writes {@code n >= 0} at {@code at}, where there is room, and returns the end. */
    public static int decimal(byte[] line, int at, long n) {
        int end = at + 1;
        for (long power = 10; power <= n && end - at < MAX_LENGTH; power *= 10) {
            end++;
        }
        int i = end;
        long rest = n;
        do {
            long tens = rest / 10;
            line[--i] = (byte) ('0' + rest - 10 * tens);
            rest = tens;
        } while (rest > 0);
        return end;
    }

    /** The same for 64 bits, as {@link Long#toHexString} writes them. */
    public static int hex(byte[] line, int at, long bits) {
        int end = at + (Long.SIZE + 3 - Long.numberOfLeadingZeros(bits | 1)) / 4;
        int i = end;
        long rest = bits;
        do {
            line[--i] = HEX[(int) rest & 15];
            rest >>>= 4;
        } while (rest != 0);
        return end;
    }
}
