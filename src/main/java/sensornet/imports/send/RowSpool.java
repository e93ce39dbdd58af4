package sensornet.imports.send;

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
import sensornet.imports.cell.NumberText;
import sensornet.imports.cell.Stamp;
import sensornet.imports.file.ScratchFile;

/**
 * Collects the rows of all files, on disk if they are many, and gives them back sorted by sensor and time (an external merge sort).
 * Sorted, repeats are neighbours, and the peer can compare a batch with one short stretch of one file, whatever order the rows had.
 * Not thread-safe.
 */
public final class RowSpool implements Closeable {
    private static final long MEMORY = 16 << 20;
    /** What a row takes in memory beside its values. */
    private static final int OVERHEAD = 80;
    /** Rows of one sensor and time that are compared with each other. The peer finds the repeats among further ones. */
    private static final int MOST_AT_ONE_TIME = 10_000;
    private static final Comparator<Entry> ORDER = (one, other) -> {
        int bySensor = one.sensor.compareTo(other.sensor);
        return bySensor != 0 ? bySensor : Long.compare(one.nanos, other.nanos);
    };

    /**
     * One reading.
     *
     * @param nanos since 1970
     * @param values what follows the time in a payload
     */
    public record Entry(String sensor, long nanos, String values) {
        public long millis() {
            return Math.floorDiv(nanos, 1_000_000);
        }

        public String payload() {
            return appendTo(new StringBuilder()).toString();
        }

        /** The time is written as {@code Instant} writes it, without its slow formatter. */
        StringBuilder appendTo(StringBuilder text) {
            LocalDateTime time = LocalDateTime.ofEpochSecond(Math.floorDiv(nanos, Stamp.SECOND), (int) Math.floorMod(nanos, Stamp.SECOND),
                    ZoneOffset.UTC);
            text.append("DATA|").append(sensor).append('|');
            if (time.getNano() != 0) {
                text.append(time);
            } else {
                text.append(time.getYear()); // nanoseconds in a long reach only years of four digits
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

        /** Equal for values that are equal as numbers. */
        private String content() {
            StringBuilder text = new StringBuilder();
            for (String field : values.split("\\|", -1)) {
                int digits = field.indexOf('=') + 1;
                text.append(field, 0, digits).append(field.isEmpty() ? Double.NaN : NumberText.valueOf(field.substring(digits)) + 0.0)
                        .append('|');
            }
            return text.toString();
        }
    }

    /** Takes the rows in their order. */
    public interface Reader {
        void row(Entry row) throws IOException;

        /** A row that equals an earlier one. */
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
    /** Null while all rows fit into memory. */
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

    /** With repeats. */
    public long size() {
        return size;
    }

    /** Sensor by sensor, since the rows of each mostly come in the order of time or against it, and then take one pass. */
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

    /** May be called again, and then gives the same. Rows of one sensor and time keep the order in which they were added. */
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
            if (first == null || ORDER.compare(first, row) != 0 || seen.size() >= MOST_AT_ONE_TIME) {
                first = row;
                seen = seen.isEmpty() ? seen : new HashSet<>();
                reader.row(row);
            } else if (row.values.equals(first.values)) {
                reader.repeat(row);
            } else {
                giveFurtherRow(row, first, seen, reader);
            }
        }
    }

    /** Mostly the next row is in the same segment, which then need not go through the queue. */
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
     * For a row with the sensor and the time of {@code first}, but other digits. It is still a repeat if only 4.0 stands for 4.
     *
     * @param seen the contents of the rows of that time so far. It is filled only here, since most times have one row
     */
    private static void giveFurtherRow(Entry row, Entry first, Set<String> seen, Reader reader) throws IOException {
        if (seen.isEmpty()) {
            seen.add(first.content());
        }
        if (seen.add(row.content())) {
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

    /** The next row of a segment, or of the rows in memory, which rank last. */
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
