package sensornet.payload;

/** A text in which certain digits stand for any digit. It is compared eight bytes at a time. Not thread-safe. */
final class Shape {
    /** The text, with {@code 0} for each digit that may differ. The last word overlaps the one before. */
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
        words = new long[(length + Long.BYTES - 1) / Long.BYTES];
        digits = new long[words.length];
        for (int i = 0; i < words.length; i++) {
            int at = Math.min(i * Long.BYTES, length - Long.BYTES);
            digits[i] = ((UsualField.noDigits(Scan.word(free, at)) ^ Scan.HIGHS) >>> 7) * 0xff;
            words[i] = Scan.word(buf, from + at) & ~(digits[i] & 0xf * Scan.ONES);
        }
    }

    /** The end of a text of this shape that begins at {@code from}; -1 if {@code buf[from..to)} does not begin with one. */
    int end(byte[] buf, int from, int to) {
        if (to - from < length) {
            return -1;
        }
        int last = words.length - 1;
        long strange = 0;
        for (int i = 0; i < last; i++) {
            strange |= UsualField.strange(Scan.word(buf, from + i * Long.BYTES), words[i], digits[i]);
        }
        return (strange | UsualField.strange(Scan.word(buf, from + length - Long.BYTES), words[last], digits[last])) == 0 ? from + length : -1;
    }
}
