package sensornet.store.csv;

import sensornet.payload.Payload;
import sensornet.payload.Scan;
import sensornet.store.file.Bytes;

/**
 * Writes the rows of readings that {@linkplain Payload#following differ only in digits}. It copies the first row for all others, and then puts
 * in their numbers, times and values, column by column. That takes half as long as making each row. Not thread-safe.
 */
final class RowBlock {
    private final SequenceText sequence = new SequenceText();

    /** Whether the rows have equal lengths, and their values fill a word. */
    static boolean fits(Payload payload, long first, int count) {
        long nextPower = 10;
        while (nextPower <= first) {
            nextPower *= 10;
        }
        return first + count <= nextPower && payload.end() - payload.from(Payload.TEMPERATURE) >= Long.BYTES;
    }

    /** Writes six columns for each of the readings that follow the row, and advances it to the last. They have to {@linkplain #fits fit}. */
    void write(Bytes out, Row row, long first, int count) {
        Payload payload = row.payload();
        int start = out.size;
        payload.advance(1);
        row.write(out, first);
        int width = out.size - start;
        int all = width * count;
        out.room(all - width);
        out.size = start + all;
        for (int done = width; done < all; done *= 2) {
            System.arraycopy(out.buf, start, out.buf, start + done, Math.min(done, all - done));
        }
        number(out, start, width, first);
        // A row has its time in front of its sensor. Both together take as many bytes as in the payload.
        int shift = start + width - 1 - payload.end();
        int values = payload.from(Payload.TEMPERATURE);
        copy(payload, payload.from(Payload.TIME), values - 1, out, shift + row.idFrom(), width);
        copy(payload, values, payload.end(), out, shift + values, width);
        payload.advance(count - 1);
    }

    private void number(Bytes out, int start, int width, long first) {
        long seq = first;
        for (int at = start; at < out.size; at += width) {
            sequence.write(out.buf, at, seq++);
        }
    }

    /** Copies {@code from..to} of each payload into its row; {@code at} is the place in the first row. The last word overlaps the one before. */
    private static void copy(Payload payload, int from, int to, Bytes out, int at, int width) {
        for (int done = 0; done < to - from; done += Long.BYTES) {
            int piece = Math.min(done, to - from - Long.BYTES);
            copyWords(payload.buf(), from + piece, payload.step(), out, at + piece, width);
        }
    }

    private static void copyWords(byte[] buf, int from, int step, Bytes out, int at, int width) {
        byte[] rows = out.buf;
        int end = out.size;
        long barsToCommas = Scan.word(buf, from) ^ Scan.word(rows, at); // nothing else differs in the first row
        for (int i = from, j = at; j < end; i += step, j += width) {
            Scan.putWord(rows, j, Scan.word(buf, i) ^ barsToCommas);
        }
    }
}
