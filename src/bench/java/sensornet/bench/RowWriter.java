package sensornet.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import sensornet.model.payload.Scan;
import sensornet.replication.store.disk.BytesKey;

/**
 * Writes rows as the product does, for the contenders that have no CSV files of their own, and as fast as we know how:
 * on a thread of its own, everything that waits in one write a file, and at once when nothing waits.
 */
final class RowWriter {
    private static final int FLUSH_BYTES = 1024 * 1024;
    private static final int USUAL_FIELDS = 6;

    /** Whole lines {@code bytes[from..to)}, the last without a line feed or with one. */
    private record Lines(byte[] bytes, int from, int to, long firstSequence) {
    }

    private static final class Sheet {
        final FileChannel file;
        byte[] rows = new byte[4096];
        int size;

        /** @param first the sensor's first line; all its lines have the same further quantities */
        Sheet(Path dir, String first) throws IOException {
            String[] fields = first.split("\\|");
            file = FileChannel.open(dir.resolve(fields[1] + ".csv"),
                    StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
            put(MadeReadings.HEADER, 0, MadeReadings.HEADER.length - 1);
            for (int i = USUAL_FIELDS; i < fields.length; i++) {
                rows[size++] = ',';
                put(fields[i].getBytes(StandardCharsets.US_ASCII), 0, fields[i].indexOf('='));
            }
            rows[size++] = '\n';
        }

        void put(byte[] b, int from, int to) {
            if (size + to - from + 64 > rows.length) {
                rows = Arrays.copyOf(rows, 2 * rows.length);
            }
            System.arraycopy(b, from, rows, size, to - from);
            size += to - from;
        }

        void flush() throws IOException {
            for (ByteBuffer out = ByteBuffer.wrap(rows, 0, size); out.hasRemaining(); ) {
                file.write(out);
            }
            size = 0;
        }
    }

    private final Path dir;
    private final BlockingQueue<Lines> waiting;
    private final Map<BytesKey, Sheet> sheets = new HashMap<>();
    private final byte[] digits = new byte[20];
    private final BytesKey probe = new BytesKey();
    private long unflushed;
    private long nextSequence = 1;

    /** @param capacity how many pieces may wait until {@link #put} waits */
    RowWriter(Path dir, int capacity) throws IOException {
        this.dir = Files.createDirectories(dir);
        waiting = new ArrayBlockingQueue<>(capacity);
        Thread thread = new Thread(this::run, "rows");
        thread.setDaemon(true);
        thread.start();
    }

    void put(byte[] bytes, int from, int to, long firstSequence) throws InterruptedException {
        waiting.put(new Lines(bytes, from, to, firstSequence));
    }

    /** Numbers the lines itself. The last line has no line feed. Calls must not overlap. */
    void append(byte[] bytes, int from, int to) throws InterruptedException {
        long first = nextSequence++;
        for (int i = from; i < to; i++) {
            if (bytes[i] == '\n') {
                nextSequence++;
            }
        }
        put(bytes, from, to, first);
    }

    private void run() {
        try {
            while (true) {
                Lines next = waiting.take();
                while (next != null) {
                    write(next);
                    next = waiting.poll();
                }
                flush();
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private void write(Lines lines) throws IOException {
        long sequence = lines.firstSequence;
        byte[] b = lines.bytes;
        for (int from = lines.from; from < lines.to; ) {
            int end = Scan.indexOf(b, from, lines.to, (byte) '\n');
            row(b, from, end, sequence++);
            from = end + 1;
        }
        if (unflushed > FLUSH_BYTES) {
            flush();
        }
    }

    /** {@code DATA|sensor|timestamp|t|h|p|name=x} becomes {@code sequence,timestamp,sensor,t,h,p,x}. */
    private void row(byte[] b, int from, int to, long sequence) throws IOException {
        int sensor = from + 5;
        int time = find(b, sensor);
        int rest = find(b, time + 1);
        Sheet sheet = sheets.get(probe.set(b, sensor, time));
        if (sheet == null) {
            sheet = new Sheet(dir, new String(b, from, to - from, StandardCharsets.US_ASCII));
            sheets.put(probe.copy(), sheet);
        }
        int start = sheet.size;
        int d = digits.length;
        for (long n = sequence; n > 0; n /= 10) {
            digits[--d] = (byte) ('0' + n % 10);
        }
        sheet.put(digits, d, digits.length);
        sheet.rows[sheet.size++] = ',';
        sheet.put(b, time + 1, rest);
        sheet.rows[sheet.size++] = ',';
        sheet.put(b, sensor, time);
        int values = sheet.size;
        sheet.put(b, rest, to);
        sheet.size = cells(sheet.rows, values, sheet.size);
        sheet.rows[sheet.size++] = '\n';
        unflushed += sheet.size - start;
    }

    /** Turns bars into commas and removes the names, in place. Returns the new end. */
    private static int cells(byte[] row, int from, int to) {
        int at = from;
        int cell = from;
        for (int i = from; i < to; i++) {
            byte c = row[i];
            if (c == '=') {
                at = cell;
            } else if (c == '|') {
                row[at++] = ',';
                cell = at;
            } else {
                row[at++] = c;
            }
        }
        return at;
    }

    private static int find(byte[] b, int from) {
        return Scan.indexOf(b, from, b.length, (byte) '|');
    }

    private void flush() throws IOException {
        for (Sheet sheet : sheets.values()) {
            if (sheet.size > 0) {
                sheet.flush();
            }
        }
        unflushed = 0;
    }
}
