package sensornet.embed;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;

/**
 * Writes the fields of one payload as bytes, and checks nothing. Formatting the time as a string, and validating a whole reading
 * again, would take most of the time of {@link EmbeddedPeer#submit}. Not thread-safe.
 */
final class PayloadWriter {
    private static final int USUAL_LENGTH = 128;
    private static final int[] POWERS = {1, 10, 100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000, 100_000_000, 1_000_000_000};
    private static final int NANO_DIGITS = 9;

    private byte[] bytes = new byte[USUAL_LENGTH];
    private int length;

    PayloadWriter add(char c) {
        makeRoom(1);
        bytes[length++] = (byte) c;
        return this;
    }

    PayloadWriter add(String ascii) {
        makeRoom(ascii.length());
        System.arraycopy(ascii.getBytes(StandardCharsets.ISO_8859_1), 0, bytes, length, ascii.length());
        length += ascii.length();
        return this;
    }

    /** Adds a time of the years 0 to 9999 in UTC, with that many decimals of its second. */
    void addTime(Instant time, int decimals) {
        LocalDateTime utc = LocalDateTime.ofEpochSecond(time.getEpochSecond(), 0, ZoneOffset.UTC);
        addPadded(utc.getYear(), 4).add('-').addPadded(utc.getMonthValue(), 2).add('-').addPadded(utc.getDayOfMonth(), 2).add('T');
        addPadded(utc.getHour(), 2).add(':').addPadded(utc.getMinute(), 2).add(':').addPadded(utc.getSecond(), 2);
        if (decimals > 0) {
            add('.').addPadded(time.getNano() / POWERS[NANO_DIGITS - decimals], decimals);
        }
        add('Z');
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes, length);
    }

    private PayloadWriter addPadded(int number, int width) {
        makeRoom(width);
        int rest = number;
        for (int at = length + width - 1; at >= length; at--) {
            bytes[at] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        length += width;
        return this;
    }

    private void makeRoom(int more) {
        if (length + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * (length + more));
        }
    }
}
