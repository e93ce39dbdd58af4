package sensornet.model.payload;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Searches eight bytes at a time. On the hot path, every incoming byte is searched for the ends of lines, runs, payloads
 * and fields. The tests of all bytes of a word at once are from Warren, Hacker's Delight, 6-1.
 */
public final class Scan {
    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long HASH_FACTOR = 0x9E3779B97F4A7C15L;
    static final long ONES = 0x0101010101010101L;
    static final long HIGHS = 0x8080808080808080L;

    private Scan() {
    }

    /** Eight bytes as a number, of which the first byte is the lowest. */
    public static long word(byte[] buf, int at) {
        return (long) WORDS.get(buf, at);
    }

    /** The opposite of {@link #word}. */
    public static void putWord(byte[] buf, int at, long word) {
        WORDS.set(buf, at, word);
    }

    /**
     * A hash of so many bits for the sensor id that ends at {@code end}, in the payload that begins at {@code payload}. Ids mostly differ
     * at their ends. A short one is filled up with the bytes around it.
     */
    public static int slotOfId(byte[] buf, int payload, int end, int bits) {
        return (int) (word(buf, Math.max(payload, end - Long.BYTES)) * HASH_FACTOR >>> Long.SIZE - bits);
    }

    /** The first place of {@code wanted} in {@code buf[from..to)}, or {@code to}. */
    public static int indexOf(byte[] buf, int from, int to, byte wanted) {
        long pattern = (wanted & 0xff) * ONES;
        int i = from;
        for (; i <= to - Long.BYTES; i += Long.BYTES) {
            long differences = word(buf, i) ^ pattern;
            long equal = (differences - ONES) & ~differences & HIGHS;
            if (equal != 0) {
                return i + (Long.numberOfTrailingZeros(equal) >>> 3);
            }
        }
        if (i < to && i <= buf.length - Long.BYTES) { // this word may reach beyond the end; a match there does not count
            long differences = word(buf, i) ^ pattern;
            long equal = (differences - ONES) & ~differences & HIGHS;
            return Math.min(to, i + (Long.numberOfTrailingZeros(equal) >>> 3));
        }
        while (i < to && buf[i] != wanted) {
            i++;
        }
        return i;
    }

    /** How often {@code wanted} is in {@code buf[from..to)}. */
    static int count(byte[] buf, int from, int to, byte wanted) {
        long pattern = (wanted & 0xff) * ONES;
        int n = 0;
        int i = from;
        for (; i <= to - Long.BYTES; i += Long.BYTES) {
            long differences = word(buf, i) ^ pattern;
            // Not the shorter test of indexOf, which is right only up to the first match.
            n += Long.bitCount(~(((differences & ~HIGHS) + ~HIGHS) | differences) & HIGHS);
        }
        for (; i < to; i++) {
            n += buf[i] == wanted ? 1 : 0;
        }
        return n;
    }
}
