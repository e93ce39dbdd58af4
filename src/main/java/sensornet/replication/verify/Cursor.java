package sensornet.replication.verify;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import sensornet.base.file.LiveFiles;
import sensornet.model.payload.Ids;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.csvfile.CsvLine;
import sensornet.replication.csvfile.CsvName;

/**
 * Reads one CSV file line by line, up to the size that it had at the last check: a peer may be appending to it. The
 * present line is {@code buf[from..to)}, without its newline. If the peer replaces the file by one with more columns,
 * this continues there after the last row.
 */
final class Cursor {
    private static final int LONGEST_LINE = 1 << 20;
    private static final int FRONT_BYTES = 32 * 1024;

    final Path file;
    final byte[] sensor;
    byte[] buf;
    int from;
    int to;
    /** The line's number in the file; the header is 1. */
    long lineNumber;
    /** The sequence number of the present line; -1 if it is not a row. */
    long seq = -1;
    /** The highest sequence number so far. */
    long highest;
    /** Whether its present row waits for its turn. */
    boolean queued;
    /** From the header; null if the first line is not a header. */
    List<String> columns;
    /** How many of them have a value in at least one row that was compared. */
    int used;

    /** Whether it is the file of another sensor: nothing more is read. */
    boolean foreign;

    private final OpenFiles files;
    /** Tells this file from a later one with the same name. */
    private Object key;
    /** The rows up to here were read in a file that was replaced since; -1 if none was. */
    private long seen = -1;
    private long size;
    /** The position in the file of the next byte to read. */
    private long position;
    private int next;
    private int limit;

    /** @param bufferBytes memory for this file, as long as its lines are short */
    Cursor(Path file, OpenFiles files, int bufferBytes) throws IOException {
        this.file = file;
        this.files = files;
        String name = file.getFileName().toString();
        this.sensor = CsvName.sensor(name).getBytes(StandardCharsets.UTF_8);
        this.buf = new byte[bufferBytes];
        look();
    }

    /** Checks the size again; true if the file has grown. */
    boolean look() throws IOException {
        long before = size;
        BasicFileAttributes now = LiveFiles.attributes(file);
        size = now.size();
        Object present = now.fileKey() != null ? now.fileKey() : front();
        if (!present.equals(key)) {
            key = present;
            files.close(file);
            seen = lineNumber == 0 ? seen : highest;
            lineNumber = 0;
            position = 0;
            next = 0;
            limit = 0;
        }
        return size > before;
    }

    /** Windows gives Java no key of a file. But a new column changes the header, and an expiry the first row. */
    private List<String> front() throws IOException {
        try (FileChannel channel = LiveFiles.open(file)) {
            size = channel.size();
            byte[] bytes = Channels.newInputStream(channel).readNBytes(FRONT_BYTES);
            return new String(bytes, StandardCharsets.ISO_8859_1).lines().limit(2).toList();
        }
    }

    long size() {
        return size;
    }

    /** Moves to the next complete line. False at the end, or if only the beginning of a line is there. */
    boolean next() throws IOException {
        do {
            if (foreign || !nextLine()) {
                return false;
            }
        } while (seen >= 0 && (lineNumber == 1 || seq >= 0 && seq <= seen));
        return true;
    }

    private boolean nextLine() throws IOException {
        int search = next;
        while (true) {
            for (int i = search; i < limit; i++) {
                if (buf[i] == '\n') {
                    take(i);
                    return true;
                }
            }
            if (position < size && files.open(file)) {
                look();
            }
            search = limit - next;
            if (!fill()) {
                return false;
            }
        }
    }

    private void take(int newline) {
        from = next;
        to = newline;
        next = newline + 1;
        lineNumber++;
        if (lineNumber == 1) {
            CsvHeader header = CsvHeader.parse(buf, from, to, CsvHeader.MOST_FURTHER);
            columns = header == null ? null : header.columns();
            seq = -1;
        } else {
            seq = CsvLine.checked(buf, from, to, sensor, columns == null ? CsvHeader.COMMON.size() : columns.size());
        }
    }

    /** The sensor whose row the present line is, if it is another one; otherwise null. */
    String otherSensor() {
        String named = CsvLine.sensor(buf, from, to);
        byte[] other = named == null ? sensor : named.getBytes(StandardCharsets.US_ASCII);
        return !Arrays.equals(other, sensor) && Ids.isId(named) && CsvLine.checked(buf, from, to, other, 0) > 0 ? named : null;
    }

    /** How many bytes follow the last complete line. Only valid at the end. */
    long tornBytes() {
        return limit - next;
    }

    private boolean fill() throws IOException {
        if (position >= size) {
            return false;
        }
        System.arraycopy(buf, next, buf, 0, limit - next);
        limit -= next;
        next = 0;
        if (limit == buf.length) {
            if (buf.length >= LONGEST_LINE) {
                throw new IOException(file + ": line " + (lineNumber + 1) + " is longer than " + LONGEST_LINE
                        + " bytes: this is not a peer's data file");
            }
            buf = Arrays.copyOf(buf, 2 * buf.length);
        }
        int n = files.read(file, position, buf, limit, (int) Math.min(buf.length - limit, size - position));
        if (n <= 0 && files.has(file, size)) {
            return false;
        }
        if (n <= 0) {
            throw new IOException(file + " became shorter while it was read: its peer truncated or cleared it; run verify again");
        }
        limit += n;
        position += n;
        return true;
    }

    /** The sequence number of the last complete row, searched from the end; 0 if there is none near the end. */
    long lastSequence() throws IOException {
        for (int block = 1024; block <= LONGEST_LINE; block *= 8) {
            int length = (int) Math.min(block, size);
            byte[] tail = new byte[length];
            int n = 0;
            while (n < length) {
                int read = files.read(file, size - length + n, tail, n, length - n);
                if (read <= 0) {
                    return 0;
                }
                n += read;
            }
            int end = length - 1;
            while (end >= 0 && tail[end] != '\n') {
                end--;
            }
            int start = end - 1;
            while (start >= 0 && tail[start] != '\n') {
                start--;
            }
            if (start >= 0) {
                return Math.max(0, CsvLine.checked(tail, start + 1, end, sensor, 0));
            }
            if (length == size) {
                return 0;
            }
        }
        return 0;
    }
}
