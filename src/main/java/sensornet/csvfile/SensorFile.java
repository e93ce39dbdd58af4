package sensornet.csvfile;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import sensornet.payload.QuantityNames;

/**
 * Reads a sensor's CSV file while another thread writes it: its columns, and its newest rows from its end. The cost does
 * not depend on the length of the file. When a column is added, another file takes its place; this object continues to
 * read the old one. Not thread-safe.
 */
public final class SensorFile implements Closeable {
    public static final long NO_TIME = Long.MIN_VALUE;
    /** 256 names of 48 characters fit. */
    private static final int HEADER_BYTES = 16 * 1024;
    /** Some ten ordinary rows. */
    private static final int LEAST_BYTES = 1024;
    private static final int MOST_BYTES = 1024 * 1024;
    private static final int GROWTH = 8;
    private static final int MOST_DIGITS = 18;

    private final FileChannel channel;
    /** Null until they are needed. */
    private List<String> columns;

    /** @throws IOException it cannot be read; {@code NoSuchFileException} if it is not there */
    public SensorFile(Path file) throws IOException {
        channel = FileChannel.open(file, StandardOpenOption.READ);
    }

    /** The open file. */
    public FileChannel channel() {
        return channel;
    }

    /** The names of all columns; the six that every file has if there is no header yet. */
    public List<String> columns() throws IOException {
        if (columns == null) {
            String text = text(0, LEAST_BYTES);
            if (text.indexOf('\n') < 0) {
                text = text(0, HEADER_BYTES);
            }
            int end = text.indexOf('\n');
            List<String> names = end < 0 ? List.of() : List.of(text.substring(0, end).split(",", -1));
            columns = names.size() <= QuantityNames.COLUMNS.size() ? QuantityNames.COLUMNS : names;
        }
        return columns;
    }

    /**
     * The newest rows, in their order.
     *
     * @param most how many at most; fewer if they take more than a megabyte
     * @param since only rows with a higher sequence number
     */
    public List<String[]> newest(int most, long since) throws IOException {
        long size = channel.size();
        for (long bytes = LEAST_BYTES; ; bytes *= GROWTH) {
            long from = Math.max(0, size - Math.min(bytes, MOST_BYTES));
            List<String[]> rows = new ArrayList<>();
            if (isEnough(text(from, (int) (size - from)), most, since, rows) || from == 0 || bytes >= MOST_BYTES) {
                Collections.reverse(rows);
                return rows;
            }
        }
    }

    /**
     * Takes complete lines from the end on: the first may begin before the text, and the last may be half written. False if
     * rows in front of the text are wanted, too.
     */
    private boolean isEnough(String text, int most, long since, List<String[]> rows) throws IOException {
        int end = text.lastIndexOf('\n');
        while (rows.size() < most) {
            int start = end <= 0 ? -1 : text.lastIndexOf('\n', end - 1);
            if (start < 0) {
                return false;
            }
            String[] row = text.substring(start + 1, end).split(",", -1);
            if (!isRow(row) || Long.parseLong(row[0]) <= since) {
                return true;
            }
            rows.add(row);
            end = start;
        }
        return true;
    }

    /** Most files have the six columns: their header need not be read. */
    private boolean isRow(String[] row) throws IOException {
        boolean isNumber = !row[0].isEmpty() && row[0].length() <= MOST_DIGITS && row[0].chars().allMatch(c -> c >= '0' && c <= '9');
        return isNumber && (row.length == QuantityNames.COLUMNS.size() || row.length == columns().size());
    }

    /** A timestamp in milliseconds since the epoch; {@link #NO_TIME} if there is no such day or hour. */
    public static long millis(String timestamp) {
        try {
            return OffsetDateTime.parse(timestamp).toInstant().toEpochMilli();
        } catch (DateTimeParseException e) {
            return NO_TIME;
        }
    }

    private String text(long at, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining() && channel.read(bytes, at + bytes.position()) > 0) {
            // until the buffer is full, or the file ends
        }
        return new String(bytes.array(), 0, bytes.position(), StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
