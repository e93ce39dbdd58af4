package sensornet.payload;

/** A text in which certain digits stand for any digit. It is compared eight bytes at a time. Not thread-safe. */
final class Shape {
    /** So many texts are compared together. This bounds the work that is wasted when one of the first differs in its last word. */
    static final int BLOCK = 64;
    private static final long SEPARATOR_LAST = (long) Payload.SEPARATOR << Long.SIZE - Byte.SIZE;

    /** The text and a separator, with {@code 0} for each digit that may differ. The last word overlaps the one before. */
    private final long[] words;
    /** All bits are set in the bytes of these digits. */
    private final long[] digits;
    private final int length;

    /**
     * @param from where the text begins in {@code buf}
     * @param free a copy of the text in which the digits that must not differ are overwritten; at least eight bytes
     */
    Shape(byte[] buf, int from, byte[] free) {
        length = free.length;
        words = new long[length / Long.BYTES + 1];
        digits = new long[words.length];
        for (int i = 0; i < words.length; i++) {
            digits[i] = ((UsualField.noDigits(word(free, 0, i)) ^ Scan.HIGHS) >>> 7) * 0xff;
            words[i] = word(buf, from, i) & ~(digits[i] & 0xf * Scan.ONES);
        }
    }

    /** Word number {@code i} of the text at {@code from}, as if a separator followed it. */
    private long word(byte[] buf, int from, int i) {
        boolean isLast = i == words.length - 1;
        long word = Scan.word(buf, from + Math.min(i * Long.BYTES, length - Long.BYTES));
        return isLast ? word >>> Byte.SIZE | SEPARATOR_LAST : word;
    }

    /** The end of a text of this shape that begins at {@code from}; -1 if {@code buf[from..to)} does not begin with one. */
    int end(byte[] buf, int from, int to) {
        if (to - from < length) {
            return -1;
        }
        long strange = 0;
        for (int i = 0; i < words.length; i++) {
            strange |= UsualField.strange(word(buf, from, i), words[i], digits[i]);
        }
        return strange == 0 ? from + length : -1;
    }

    /** How many texts of this shape, each with a separator behind it, begin {@code buf[from..to)}; at most {@code most}. */
    int count(byte[] buf, int from, int to, int most) {
        int step = length + 1;
        int possible = Math.min(most, (to - from) / step);
        int found = 0;
        for (int fit = BLOCK; fit == BLOCK; found += fit) {
            fit = Math.min(BLOCK, possible - found);
            // The same word of all texts in one loop: a loop over the few words of one text takes twice as long.
            for (int i = 0; i != words.length && fit > 0; i++) {
                fit = fitting(buf, from + found * step + Math.min(i * Long.BYTES, step - Long.BYTES), step, fit, words[i], digits[i]);
            }
        }
        return found;
    }

    /** How many of the words at {@code at}, {@code at + step} and so on fit, up to the first that does not. */
    private static int fitting(byte[] buf, int at, int step, int most, long word, long digits) {
        int n = 0;
        for (int i = at; n < most && UsualField.strange(Scan.word(buf, i), word, digits) == 0; i += step) {
            n++;
        }
        return n;
    }
}
