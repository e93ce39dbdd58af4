package sensornet.replication.store.csv;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.csvfile.CsvLine;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.store.disk.Bytes;
import sensornet.replication.store.disk.ChangedByOthers;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SideFile;
import sensornet.replication.store.disk.Unpacked;
import sensornet.replication.store.journal.LineScanner;

/**
 * One file of the archive: the rows of a sensor in a month, as CSV, packed with gzip. New rows are put in by their sequence numbers
 * while the file is copied beside itself. A row that it has already is not added again. So nothing has to be remembered: after a
 * crash, or with an older copy of the data directory, the same rows are simply added once more.
 *
 * <p>Rows that follow all others of a large file are appended as a further gzip member instead: with a short {@code --keep-for} the file
 * would otherwise be copied many times a day. A note beside it has its length before, to which it is cut back after a crash.
 */
final class MonthFile {
    private static final int BLOCK = 64 * 1024;
    /** A smaller file is copied in any case. */
    private static final int LARGE = 8 * 1024;
    private static final String NOTE = ".appending";
    private final Disk archive;
    private final String name;

    /** The rows of one of the two files, in the layout of the new one. */
    private static final class Rows {
        private final LineScanner lines;
        private final long end;
        private final byte[] month;
        private final Cells cells;
        private final int[] sources;
        final Bytes row = new Bytes(256);
        /** Of the row; the highest possible one behind the last row. */
        long seq;

        /** @param month as in a timestamp; null for all rows */
        Rows(LineScanner lines, long end, List<String> header, List<String> wanted, byte[] month) throws IOException {
            this.lines = lines;
            this.end = end;
            this.month = month;
            this.cells = new Cells(header);
            this.sources = wanted.stream().mapToInt(header::indexOf).toArray();
            next();
        }

        void next() throws IOException {
            seq = Long.MAX_VALUE;
            while (seq == Long.MAX_VALUE && lines.nextOffset() < end && lines.next()) {
                if (!lines.complete || !cells.split(lines.buf, lines.from, lines.to)) {
                    throw new ChangedByOthers("line at byte " + lines.offset);
                }
                if (month == null || isOf(month, lines)) {
                    seq = CsvLine.sequence(lines.buf, lines.from, lines.to);
                    row.clear();
                    cells.put(row, sources, sources.length);
                }
            }
        }

        boolean isSameAs(Rows other) {
            return seq == other.seq && Arrays.equals(row.buf, 0, row.size, other.row.buf, 0, other.row.size);
        }
    }

    /** @param month such as {@code 2026-01} */
    MonthFile(Disk archive, String month, String sensor) {
        this.archive = archive;
        this.name = month + "/" + CsvName.of(sensor) + ".gz";
    }

    /** Whether the timestamp of that CSV row, its second cell, is in that month. */
    private static boolean isOf(byte[] month, LineScanner row) {
        int time = CsvLine.timeAt(row.buf, row.from, row.to);
        return Arrays.equals(month, 0, month.length, row.buf, time, time + month.length);
    }

    /**
     * Adds those rows of the month that are between two places of a CSV file.
     *
     * @param header the further columns of the CSV file
     * @return how many were not there yet
     */
    long add(DiskFile csv, List<String> header, long from, long to) throws IOException {
        undoAppend();
        if (!archive.exists(name)) {
            return merge(null, List.of(), new LineScanner(csv, from), header, to);
        }
        long appended = archive.length(name) < LARGE ? -1
                : readOld((packed, columns) -> append(packed, columns, new LineScanner(csv, from), header, to));
        return appended >= 0 ? appended : readOld((packed, columns) -> merge(packed, columns, new LineScanner(csv, from), header, to));
    }

    private interface OldRows {
        long take(LineScanner packed, List<String> header) throws IOException;
    }

    private long readOld(OldRows rows) throws IOException {
        try (Unpacked old = new Unpacked(archive.open(name))) {
            LineScanner packed = new LineScanner(old, 0);
            // Each time, a file may bring other columns.
            CsvHeader found = packed.next() ? CsvHeader.parse(packed.buf, packed.from, packed.to, Integer.MAX_VALUE) : null;
            if (found == null) {
                throw new ZipException("it has no header");
            }
            return rows.take(packed, found.further());
        } catch (ZipException | EOFException e) {
            throw new IOException(name + " is damaged (" + e.getMessage() + "): repair it or move it away", e);
        }
    }

    /** Returns how many rows were appended; -1, and nothing has changed, if they need a column or a place between the old ones. */
    private long append(LineScanner packed, List<String> oldHeader, LineScanner lines, List<String> header, long to) throws IOException {
        if (!oldHeader.containsAll(header)) {
            return -1;
        }
        Rows more = new Rows(lines, to, header, oldHeader, month());
        for (Rows old = new Rows(packed, Long.MAX_VALUE, oldHeader, oldHeader, null); old.seq < Long.MAX_VALUE; old.next()) {
            if (old.isSameAs(more)) {
                more.next();
            } else if (more.seq < old.seq) {
                return -1;
            }
        }
        return more.seq == Long.MAX_VALUE ? 0 : append(more);
    }

    private long append(Rows more) throws IOException {
        long added = 0;
        try (DiskFile file = archive.open(name)) {
            try (SideFile note = new SideFile(archive, name + NOTE)) {
                note.buffer().number(file.size()).put('\n');
                note.finish();
            }
            try (GZIPOutputStream out = new GZIPOutputStream(onto(file), BLOCK)) {
                for (; more.seq < Long.MAX_VALUE; more.next()) {
                    out.write(more.row.buf, 0, more.row.size);
                    added++;
                }
            }
            file.force();
        } catch (IOException e) {
            undoAppend(); // so that the file can be read while its disk is full
            throw e;
        }
        dropNote();
        return added;
    }

    private void undoAppend() throws IOException {
        if (!archive.exists(name + NOTE)) {
            return;
        }
        try (DiskFile note = archive.open(name + NOTE)) {
            LineScanner line = new LineScanner(note, 0);
            String length = line.next() && line.complete ? new String(line.buf, line.from, line.to - line.from, StandardCharsets.US_ASCII) : "";
            if (length.matches("[1-9]\\d{0,17}") && archive.exists(name)) {
                try (DiskFile file = archive.open(name)) {
                    file.truncate(Long.parseLong(length));
                    file.force();
                }
            }
        }
        dropNote();
    }

    /** By way of a rename, which the archive forces: a note that came back after a power cut would cut off rows that have expired. */
    private void dropNote() throws IOException {
        archive.rename(name + NOTE, name + SideFile.TEMP);
        archive.delete(name + SideFile.TEMP);
    }

    private byte[] month() {
        return name.substring(0, name.indexOf('/')).getBytes(StandardCharsets.US_ASCII);
    }

    private long merge(LineScanner packed, List<String> oldHeader, LineScanner lines, List<String> header, long to) throws IOException {
        List<String> all = new ArrayList<>(oldHeader);
        header.stream().filter(column -> !all.contains(column)).forEach(all::add);
        Rows old = packed == null ? null : new Rows(packed, Long.MAX_VALUE, oldHeader, all, null);
        Rows more = new Rows(lines, to, header, all, month());
        long added = 0;
        try (SideFile copy = new SideFile(archive, name)) {
            try (GZIPOutputStream out = new GZIPOutputStream(into(copy), BLOCK)) {
                byte[] line = CsvHeader.line(all);
                out.write(line, 0, line.length);
                while (old != null && old.seq < Long.MAX_VALUE || more.seq < Long.MAX_VALUE) {
                    boolean isOld = old != null && old.seq <= more.seq;
                    if (isOld && old.isSameAs(more)) {
                        more.next();
                    }
                    Rows next = isOld ? old : more;
                    out.write(next.row.buf, 0, next.row.size);
                    next.next();
                    added += isOld ? 0 : 1;
                }
            }
            if (added > 0) {
                copy.finish();
                return added;
            }
        }
        archive.delete(name + SideFile.TEMP);
        return 0;
    }

    private static OutputStream onto(DiskFile file) {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] buf, int off, int len) throws IOException {
                file.append(buf, off, len);
            }
        };
    }

    private static OutputStream into(SideFile file) {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                file.buffer().put(b);
            }

            @Override
            public void write(byte[] buf, int off, int len) throws IOException {
                file.buffer().put(buf, off, off + len);
            }
        };
    }
}
