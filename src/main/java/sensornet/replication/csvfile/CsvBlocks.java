package sensornet.replication.csvfile;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import sensornet.model.payload.Scan;

/**
 * Reads a sensor's CSV file in blocks of whole lines, while its peer appends to it. The present block is
 * {@code buf[0..length)}. Not thread-safe.
 */
public final class CsvBlocks implements Closeable {
    /** A block ends with the first line that ends after so many bytes. */
    public static final int BLOCK = 16 * 1024;
    /** A row with all columns is shorter. */
    private static final int LONGEST_LINE = 16 * 1024;
    /** A reader by time opens the file for each block, and must not read and check two more to find the header. */
    private static final int USUAL_HEADER = 1024;

    /** Takes rows one by one. */
    @FunctionalInterface
    public interface Sink {
        void row(CsvRow row);
    }

    private final CheckedFile file;
    private final Predicate<CsvRow> skipped;
    private final CsvRow row = new CsvRow();
    /** The names of the quantities, in the order of the columns. */
    public final List<String> quantities = new ArrayList<>();
    /** Where the first row starts. */
    public final int headerLength;
    public final byte[] buf = new byte[BLOCK + LONGEST_LINE];
    public int length;

    /** @param skipped the readings that {@link #forEach} leaves out */
    public CsvBlocks(Path file, Predicate<CsvRow> skipped) throws IOException {
        this.skipped = skipped;
        this.file = CheckedFile.open(file);
        try {
            fill(0, USUAL_HEADER);
            if (newline(0) < 0) {
                fill(0, buf.length);
            }
        } catch (IOException e) {
            this.file.close();
            throw e;
        }
        int end = newline(0);
        headerLength = end + 1;
        row.read(buf, 0, Math.max(0, end));
        for (int i = CsvHeader.BEFORE_VALUES; i < row.fields(); i++) {
            quantities.add(row.text(i));
        }
    }

    public long size() throws IOException {
        return file.size();
    }

    /** The same for a block that ends with the first line after so many bytes, at most {@link #BLOCK}. */
    public boolean next(long at, int bytes) throws IOException {
        fill(at, bytes + LONGEST_LINE);
        int end = length <= bytes ? -1 : newline(bytes);
        length = end + 1;
        return length > 0;
    }

    /** Reads {@code bytes} from {@code at} on, or as many as there are whole lines. */
    public void read(long at, int bytes) throws IOException {
        fill(at, Math.min(bytes, buf.length));
        while (length > 0 && buf[length - 1] != '\n') {
            length--;
        }
    }

    private void fill(long at, int most) throws IOException {
        length = file.fill(at, buf, most);
    }

    private int newline(int from) {
        int at = Scan.indexOf(buf, from, length, (byte) '\n');
        return at < length ? at : -1;
    }

    /** Hands over the readings of the present block. */
    public void forEach(Sink sink) {
        int start = 0;
        for (int end = newline(0); end >= 0; end = newline(start)) {
            if (row.read(buf, start, end).isReading() && !skipped.test(row)) {
                sink.row(row);
            }
            start = end + 1;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
