package sensornet.replication.store.csv;

import java.io.DataInput;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.csvfile.PageSums;
import sensornet.replication.csvfile.ResumedCrc;
import sensornet.replication.store.disk.Bytes;
import sensornet.replication.store.disk.BytesKey;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SideFile;
import sensornet.replication.store.journal.Journal;
import sensornet.replication.store.journal.JournalLine;
import sensornet.replication.store.journal.Row;
import sensornet.replication.store.journal.SensorColumns;

/**
 * A note of what the CSV files have to be up to a certain row, so that a start need not make all rows from the journal again to
 * compare them. It is made of the journal while the peer runs, a piece at a time, and never of the files, which others may have
 * changed. It only saves time: if a file differs from it, {@link CsvCheck} compares everything. With its {@link SavedSums}, a
 * start reads only the ends of the noted rows.
 */
public final class CsvNote {
    static final String NAME = "checked";
    private static final int BLOCK = 256 * 1024;

    /** The first rows of a file. */
    static final class Front {
        private final CRC32C crc = new CRC32C();
        private final int width;
        private long length;
        private long last;

        private Front(List<String> further) {
            width = further.size();
            add(Bytes.of(CsvHeader.line(further)), 0);
        }

        private void add(Bytes line, long seq) {
            crc.update(line.buf, 0, line.size);
            length += line.size;
            last = seq;
        }

        long length() {
            return length;
        }

        /** The sequence number of the last row. */
        long last() {
            return last;
        }
    }

    private final Disk disk;
    private final Columns columns;
    private final int every;
    private final Bytes text = new Bytes(256);
    private final BytesKey probe = new BytesKey();
    private final Map<BytesKey, Front> fronts = new HashMap<>();
    /** The fronts have the rows after the first of these, and before the second. */
    private long before;
    private long next = 1;
    /** The note on the disk goes up to here. */
    private long noted;
    /** A file has another number of columns by now, so all its rows are others. */
    private boolean isOutdated;
    /** The start had to read all noted rows, and the next one should not. */
    private boolean lacksSums;

    /** @param every so many rows come from one note to the next, and a start has to compare them */
    CsvNote(Disk disk, Columns columns, int every) {
        this.every = every;
        this.disk = disk;
        this.columns = columns;
    }

    /** Whether {@link #run} has work. */
    boolean isDue(long delivered) {
        return lacksSums || delivered - noted >= every;
    }

    /** Adds the next rows, at most so many, and writes the note when it has those up to {@code delivered}. */
    public void run(Journal journal, long delivered, int rows) throws IOException {
        if (isOutdated || before != journal.before()) {
            begin(journal.before());
        }
        long to = Math.min(delivered, next + rows - 1);
        journal.forEachReading(next, to, this::add);
        next = to + 1;
        if (to == delivered) {
            write(journal, to);
        }
    }

    private void begin(long after) {
        fronts.clear();
        before = after;
        next = after + 1;
        noted = 0;
        isOutdated = false;
        lacksSums = false;
    }

    private void add(long seq, Row row) {
        if (row.isReading()) {
            SensorColumns known = columns.of(row);
            Front front = fronts.get(probe.set(row.buf(), row.idFrom(), row.idTo()));
            if (front == null) {
                front = new Front(known == null ? List.of() : known.names(known.size()));
                fronts.put(probe.copy(), front);
            }
            text.clear();
            if (known == null) {
                row.write(text, seq);
            } else {
                row.write(text, seq, known);
                isOutdated |= known.size() != front.width;
            }
            front.add(text, seq);
        }
    }

    /** The rows above {@code to} were cut. */
    void cut(long to) {
        isOutdated |= to < next - 1;
        noted = Math.min(noted, to);
    }

    /** Old rows have changed or left, so the note on the disk is of no use. The next one must not wait until much is new. */
    void outdate() {
        isOutdated = true;
        noted = Math.min(noted, before);
    }

    private void write(Journal journal, long upTo) throws IOException {
        Bytes note = new Bytes(1024);
        List<PageSums> sums = new ArrayList<>();
        note.number(before).put(' ').number(upTo).put(' ').put(Long.toHexString(journal.hashAt(upTo))).put('\n');
        fronts.forEach((sensor, front) -> {
            String file = CsvName.of(sensor.toString());
            long[] since = columns.of(file).since();
            isOutdated |= since.length != front.width;
            note.put(file).put(' ').number(front.length).put(' ').number(front.crc.getValue()).put(' ').number(front.last);
            for (long seq : since) {
                note.put(' ').number(seq);
            }
            note.put('\n');
            PageSums written = disk.sums(file);
            if (written != null && written.length() == front.length) {
                sums.add(written);
            }
        });
        if (!isOutdated) {
            noted = upTo;
            lacksSums = false;
            Bytes sealed = new Bytes(note.size + 1);
            JournalLine.seal(sealed, note.buf, 0, note.size);
            try (SideFile file = new SideFile(disk, NAME)) {
                file.buffer().put(sealed.buf, 0, sealed.size);
                file.finish(false);
            }
            if (sums.size() == fronts.size()) {
                SavedSums.write(disk, sealed, sums);
            }
        }
    }

    /**
     * Reads the note, and the files as far as it goes, or only the ends of that.
     *
     * @return the files have the right rows up to here; {@link Journal#before} if nothing is known
     */
    long open(Journal journal) throws IOException {
        begin(journal.before());
        try {
            Bytes note = read();
            String[] lines = lines(note);
            if (lines.length > 0 && isOf(journal, lines[0].split(" "))) {
                Optional<DataInput> saved = SavedSums.read(disk, note);
                boolean same = true;
                for (int i = 1; same && i < lines.length; i++) {
                    same = isSame(lines[i].split(" "), saved);
                }
                if (same) {
                    noted = Long.parseLong(lines[0].split(" ")[1]);
                    next = noted + 1;
                    return noted;
                }
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException | EOFException e) {
            isOutdated = true; // this is not what this class writes
        }
        for (BytesKey sensor : fronts.keySet()) {
            PageSums loaded = disk.sums(CsvName.of(sensor.toString()));
            if (loaded != null) {
                loaded.clear(); // they are taken anew from the bytes that are compared
            }
        }
        begin(journal.before());
        columns.cut(0);
        return before;
    }

    private Bytes read() throws IOException {
        Bytes found = new Bytes(1024);
        if (!disk.exists(NAME)) {
            return found;
        }
        byte[] block = new byte[BLOCK];
        try (DiskFile file = disk.open(NAME).salvaged()) {
            for (int n = 0; n >= 0; n = file.read(found.size, block, 0, block.length)) {
                found.put(block, 0, n);
            }
        }
        return found;
    }

    /** The lines of the note; none if there is none, or if it is damaged. */
    private static String[] lines(Bytes found) {
        Bytes right = new Bytes(found.size + 1);
        if (found.size > JournalLine.CHECKSUM) {
            JournalLine.seal(right, found.buf, JournalLine.CHECKSUM, found.size - 1);
        }
        String note = new String(found.buf, 0, found.size, StandardCharsets.US_ASCII);
        return note.isEmpty() || !note.equals(new String(right.buf, 0, right.size, StandardCharsets.US_ASCII)) ? new String[0]
                : note.substring(JournalLine.CHECKSUM).strip().split("\n");
    }

    private static boolean isOf(Journal journal, String[] line) throws IOException {
        long upTo = Long.parseLong(line[1]);
        return Long.parseLong(line[0]) == journal.before() && upTo <= journal.committed() && upTo >= journal.before()
                && Long.parseUnsignedLong(line[2], 16) == journal.hashAt(upTo);
    }

    /** Whether the file begins as the line says. */
    private boolean isSame(String[] line, Optional<DataInput> saved) throws IOException {
        String name = line[0];
        if (disk.length(name) < Long.parseLong(line[1])) {
            return false;
        }
        try (DiskFile file = disk.open(name).salvaged()) {
            CsvHeader header = CsvHeader.read(file);
            if (header == null) {
                return false; // The checksum below begins with the expected header, and not with the bytes in the file.
            }
            List<String> further = header.further();
            SensorColumns known = new SensorColumns();
            for (int i = 4; i < line.length; i++) {
                known.add(columns.shared(BytesKey.of(further.get(i - 4))), Long.parseLong(line[i]));
            }
            columns.replace(name, known);
            Front front = new Front(further);
            fronts.put(BytesKey.of(CsvName.sensor(name)), front);
            front.last = Long.parseLong(line[3]);
            if (further.size() != line.length - 4) {
                return false;
            }
            long end = Long.parseLong(line[1]);
            long crc = Long.parseLong(line[2]);
            PageSums sums = disk.sums(name);
            if (sums == null || saved.isEmpty()) {
                lacksSums = sums != null;
                readRows(file, front, end);
                return front.crc.getValue() == crc;
            }
            long headerEnd = front.length;
            front.length = end;
            ResumedCrc.set(front.crc, crc);
            sums.load(saved.get(), end);
            return sums.match(file::read, 0, headerEnd) && sums.match(file::read, end - 1, end);
        }
    }

    private static void readRows(DiskFile file, Front front, long end) throws IOException {
        byte[] block = new byte[(int) Math.max(0, Math.min(BLOCK, end - front.length))]; // there may be very many small files
        while (front.length < end) {
            int n = file.read(front.length, block, 0, (int) Math.min(BLOCK, end - front.length));
            front.crc.update(block, 0, n);
            front.length += n;
        }
    }

    /** What is known of the sensor's file; null if nothing is. */
    Front front(BytesKey sensor) {
        return fronts.get(sensor);
    }
}
