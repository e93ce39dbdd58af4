package sensornet.replication.store.csv;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.csvfile.CsvLine;
import sensornet.replication.store.disk.Bytes;
import sensornet.replication.store.disk.BytesKey;
import sensornet.replication.store.disk.ChangedByOthers;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SideFile;
import sensornet.replication.store.journal.LineScanner;
import sensornet.replication.store.journal.SensorColumns;

/**
 * Copies a CSV file beside itself without its oldest rows. The copy has the columns that its rows need, in the order in which they
 * need them, so it is what a peer writes that has never had the older rows. Rows may be appended to the file meanwhile. The copy takes
 * the file's name when it is whole, so a crash at any moment leaves one or the other.
 */
public final class HeadCut implements AutoCloseable {
    private final Disk disk;
    private final String name;
    private final Columns all;
    private final long upTo;
    private final boolean torn;
    private final List<String> header;
    /** Where the rows begin that stay. */
    private final long start;
    private final boolean needless;
    /** Those of the copy. */
    private final SensorColumns columns = new SensorColumns();
    /** For each further column of the file its place in the copy, -1 if it has none there. */
    private final int[] places;
    /** For each further column of the copy its place in the file. */
    private final int[] sources;
    private final Cells cells;
    /** The rows stay as they are. */
    private boolean unchanged;
    /** Null while the columns are looked for. */
    private SideFile copy;
    /** Looked at, or copied, up to here. */
    private long at;
    private long last;

    /**
     * @param upTo the rows up to this sequence number go
     * @param torn whether the last row may be incomplete, because the process was killed; then it goes too
     */
    HeadCut(Disk disk, String name, Columns all, long upTo, boolean torn) throws IOException {
        this.torn = torn;
        this.disk = disk;
        this.name = name;
        this.all = all;
        this.upTo = upTo;
        try (DiskFile file = disk.open(name)) {
            CsvHeader found = CsvHeader.read(file);
            if (found == null) {
                throw new ChangedByOthers(name);
            }
            header = found.further();
            start = firstAbove(upTo, file, found.length());
            needless = start == found.length();
        }
        at = start;
        last = upTo;
        places = new int[header.size()];
        Arrays.fill(places, -1);
        sources = new int[header.size()];
        cells = new Cells(header);
    }

    /** Where the first row above {@code upTo} starts; if there is none, the end of the file. */
    private static long firstAbove(long upTo, DiskFile file, long from) throws IOException {
        long low = from;
        long high = file.size();
        while (high - low > LineScanner.MAX_LINE) {
            long middle = low + (high - low) / 2;
            LineScanner lines = new LineScanner(file, middle, LineScanner.FEW_ROWS);
            lines.next(); // the rest of a row
            if (lines.next() && sequence(lines) <= upTo) {
                low = lines.offset;
            } else {
                high = middle;
            }
        }
        LineScanner lines = new LineScanner(file, low);
        while (lines.next()) {
            if (sequence(lines) > upTo) {
                return lines.offset;
            }
        }
        return file.size();
    }

    private static long sequence(LineScanner line) {
        return CsvLine.sequence(line.buf, line.from, line.to);
    }

    /** How many bytes of the file are done. */
    long at() {
        return at;
    }

    /** Whether the file has only rows that stay. */
    boolean isNeedless() {
        return needless;
    }

    /** Whether the file has so many columns that values may be missing for which there will be room. */
    boolean lacksValues() {
        return !needless && header.size() == CsvHeader.MOST_FURTHER;
    }

    /**
     * Continues with about so many bytes. True if the copy has all rows that the file has now. The file may have grown since the last
     * call.
     *
     * @throws ChangedByOthers there is something that is not the next row
     */
    boolean run(long bytes) throws IOException {
        try (DiskFile file = disk.open(name)) {
            return run(file, bytes);
        }
    }

    private boolean run(DiskFile file, long bytes) throws IOException {
        LineScanner lines = new LineScanner(file, at);
        for (long until = at + bytes; at < until; at = lines.nextOffset()) {
            if (copy == null && columns.size() == header.size()) {
                beginCopy();
                return false;
            }
            if (!lines.next() || torn && !lines.complete) {
                if (copy != null) {
                    return true;
                }
                beginCopy();
                return false;
            }
            long seq = sequence(lines);
            if (!lines.complete || seq <= last || !unchanged && !cells.split(lines.buf, lines.from, lines.to)) {
                throw new ChangedByOthers(name);
            }
            if (copy == null) {
                learn(seq);
            } else if (!unchanged && needsColumn()) {
                close(); // it came back meanwhile: look through the rest, and begin again
                return false;
            } else {
                copy(lines);
                last = seq;
            }
        }
        return false;
    }

    private void beginCopy() throws IOException {
        copy = new SideFile(disk, name);
        byte[] line = CsvHeader.line(columns.names(columns.size()));
        copy.buffer().put(line, 0, line.length);
        unchanged = columns.names(columns.size()).equals(header);
        at = start;
        last = upTo;
    }

    private boolean needsColumn() {
        for (int i = 0; i < places.length; i++) {
            if (places[i] < 0 && !cells.isEmpty(i)) {
                return true;
            }
        }
        return false;
    }

    /** Adds a column for each quantity of the row that has none yet, in the order of their names, as {@link Columns#learn} does. */
    private void learn(long seq) {
        while (needsColumn()) {
            int first = -1;
            for (int i = 0; i < places.length; i++) {
                if (places[i] < 0 && !cells.isEmpty(i) && (first < 0 || header.get(i).compareTo(header.get(first)) < 0)) {
                    first = i;
                }
            }
            places[first] = columns.size();
            sources[columns.size()] = first;
            columns.add(all.shared(BytesKey.of(header.get(first))), seq);
        }
    }

    private void copy(LineScanner row) throws IOException {
        Bytes out = copy.buffer();
        if (unchanged) {
            out.put(row.buf, row.from, row.to).put('\n');
        } else {
            cells.put(out, sources, columns.size());
        }
    }

    /** Gives the copy the file's name; deletes both if no row is left. The file must not be open elsewhere. */
    public void finish() throws IOException {
        if (at == start) {
            disk.delete(name);
            close();
        } else {
            copy.finish(false); // not forced: after a power cut the rows are made again from the journal
            copy = null;
        }
    }

    /** The further columns of the copy. */
    public SensorColumns columns() {
        return columns;
    }

    @Override
    public void close() throws IOException {
        if (copy != null) {
            copy.close();
            copy = null;
            unchanged = false;
            disk.delete(name + SideFile.TEMP);
        }
    }
}
