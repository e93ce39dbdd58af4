package sensornet.sensor.imports.send;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sensornet.sensor.imports.cell.NumberText;
import sensornet.sensor.imports.cell.Stamp;
import sensornet.sensor.imports.file.ScratchFile;

/**
 * Collects the rows of all files and returns them sorted by sensor and time, spilling to disk if needed (an external merge sort). Sorting
 * brings duplicates together, and lets the peer compare a batch with one short section of one CSV file. Not thread-safe.
 */
public final class RowSpool implements Closeable {
    private static final long MEMORY = 16 << 20;
    /** The estimated memory use of a row in bytes, excluding its values. */
    private static final int OVERHEAD = 80;
    /** The maximum number of rows with the same sensor and time that are compared here. The peer finds any remaining duplicates. */
    private static final int MAX_PER_TIMESTAMP = 10_000;
    private static final Comparator<Entry> ORDER = (one, other) -> {
        int bySensor = one.sensor.compareTo(other.sensor);
        return bySensor != 0 ? bySensor : Long.compare(one.nanos, other.nanos);
    };

    /** One reading. Its time is in epoch nanoseconds, and {@code values} is the part of the payload after the time. */
    public record Entry(String sensor, long nanos, String values) {
        public long millis() {
            return Math.floorDiv(nanos, 1_000_000);
        }

        /** Appends the payload. The time has the format of {@code Instant.toString}, but avoids that method's slow formatter. */
        public StringBuilder appendTo(StringBuilder text) {
            LocalDateTime time = LocalDateTime.ofEpochSecond(Math.floorDiv(nanos, Stamp.SECOND), (int) Math.floorMod(nanos, Stamp.SECOND),
                    ZoneOffset.UTC);
            text.append("DATA|").append(sensor).append('|');
            if (time.getNano() != 0) {
                text.append(time);
            } else {
                text.append(time.getYear()); // Epoch nanoseconds in a long always give a four-digit year.
                appendPart(text, '-', time.getMonthValue());
                appendPart(text, '-', time.getDayOfMonth());
                appendPart(text, 'T', time.getHour());
                appendPart(text, ':', time.getMinute());
                appendPart(text, ':', time.getSecond());
            }
            return text.append("Z|").append(values);
        }

        private static void appendPart(StringBuilder text, char mark, int value) {
            text.append(mark).append((char) ('0' + value / 10)).append((char) ('0' + value % 10));
        }

        /** Returns the values in a canonical form, in which 4 and 4.0 are equal. */
        private String canonicalValues() {
            StringBuilder text = new StringBuilder();
            for (String field : values.split("\\|", -1)) {
                int digits = field.indexOf('=') + 1;
                text.append(field, 0, digits).append(field.isEmpty() ? Double.NaN : NumberText.valueOf(field.substring(digits)) + 0.0)
                        .append('|');
            }
            return text.toString();
        }
    }

    /** Receives the rows, sorted by sensor and time. */
    public interface Reader {
        void row(Entry row) throws IOException;

        /** Called instead of {@link #row} for a duplicate of an earlier row. */
        default void repeat(Entry row) {
        }
    }

    private record Segment(long start, int rows) {
    }

    private final long memory;
    private final List<Entry> held = new ArrayList<>();
    private final List<Segment> segments = new ArrayList<>();
    private long heldBytes;
    private long size;
    /** The file of spilled segments, or null while all rows fit in memory. */
    private ScratchFile file;

    public RowSpool() {
        this(MEMORY);
    }

    RowSpool(long memory) {
        this.memory = memory;
    }

    public void add(Entry row) throws IOException {
        held.add(row);
        size++;
        heldBytes += OVERHEAD + row.values.length();
        if (heldBytes > memory) {
            spill();
        }
    }

    /** Returns the number of rows added, including duplicates. */
    public long size() {
        return size;
    }

    /** Sorts each sensor's rows separately. They usually arrive in ascending or descending time order, which sorts in one pass. */
    private void sortHeld() {
        Map<String, List<Entry>> bySensor = held.stream().collect(Collectors.groupingBy(Entry::sensor));
        held.clear();
        for (List<Entry> rows : new TreeMap<>(bySensor).values()) {
            rows.sort(Comparator.comparingLong(Entry::nanos));
            held.addAll(rows);
        }
    }

    private void spill() throws IOException {
        if (file == null) {
            file = new ScratchFile();
        }
        sortHeld();
        segments.add(new Segment(file.end(), held.size()));
        String sensor = "";
        for (Entry row : held) {
            file.write(row.sensor.equals(sensor) ? "" : row.sensor);
            file.out().writeLong(row.nanos);
            file.write(row.values);
            sensor = row.sensor;
        }
        file.end();
        held.clear();
        heldBytes = 0;
    }

    /** Passes all rows to the reader, and can be called repeatedly. Rows with the same sensor and time keep their insertion order. */
    public void read(Reader reader) throws IOException {
        sortHeld();
        PriorityQueue<Head> heads = new PriorityQueue<>(Head::compare);
        for (int i = 0; i <= segments.size(); i++) {
            Head head = new Head(i);
            if (head.advance()) {
                heads.add(head);
            }
        }
        Entry first = null;
        Set<String> seen = new HashSet<>();
        for (Head head = heads.poll(); head != null; head = next(head, heads)) {
            Entry row = head.row;
            if (first == null || ORDER.compare(first, row) != 0 || seen.size() >= MAX_PER_TIMESTAMP) {
                first = row;
                seen = seen.isEmpty() ? seen : new HashSet<>();
                reader.row(row);
            } else if (row.values.equals(first.values)) {
                reader.repeat(row);
            } else {
                deliverSameTimeRow(row, first, seen, reader);
            }
        }
    }

    /** Returns the head with the next row, or null at the end. That is usually the same head, which then bypasses the queue. */
    private static Head next(Head head, PriorityQueue<Head> others) throws IOException {
        if (!head.advance()) {
            return others.poll();
        }
        if (others.isEmpty() || head.compare(others.element()) < 0) {
            return head;
        }
        others.add(head);
        return others.remove();
    }

    /**
     * Delivers a row with the same sensor and time as {@code first}, but different text. It may still be a duplicate, as 4.0 is of 4.
     *
     * @param seen the canonical values seen at that time; filled only here, because most timestamps have a single row
     */
    private static void deliverSameTimeRow(Entry row, Entry first, Set<String> seen, Reader reader) throws IOException {
        if (seen.isEmpty()) {
            seen.add(first.canonicalValues());
        }
        if (seen.add(row.canonicalValues())) {
            reader.row(row);
        } else {
            reader.repeat(row);
        }
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    /** A merge cursor over one spilled segment, or over the rows in memory, which come last in a tie. */
    private final class Head {
        private final int rank;
        private final DataInputStream in;
        private final Iterator<Entry> inMemory = held.iterator();
        private int left;
        private Entry row;

        Head(int rank) {
            this.rank = rank;
            in = rank < segments.size() ? file.from(segments.get(rank).start) : null;
            left = rank < segments.size() ? segments.get(rank).rows : held.size();
        }

        int compare(Head other) {
            int byRow = ORDER.compare(row, other.row);
            return byRow != 0 ? byRow : Integer.compare(rank, other.rank);
        }

        boolean advance() throws IOException {
            if (left-- == 0) {
                return false;
            }
            if (in == null) {
                row = inMemory.next();
            } else {
                String sensor = ScratchFile.text(in);
                row = new Entry(sensor.isEmpty() ? row.sensor : sensor, in.readLong(), ScratchFile.text(in));
            }
            return true;
        }
    }
}
