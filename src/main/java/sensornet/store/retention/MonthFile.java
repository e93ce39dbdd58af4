package sensornet.store.retention;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import sensornet.store.Disk;
import sensornet.store.DiskFile;
import sensornet.store.csv.Cells;
import sensornet.store.csv.CsvFiles;
import sensornet.store.csv.CsvHeader;
import sensornet.store.csv.CsvTail;
import sensornet.store.file.Bytes;
import sensornet.store.file.ChangedByOthers;
import sensornet.store.file.LineScanner;
import sensornet.store.file.SideFile;
import sensornet.store.file.Unpacked;

/**
 * One file of the archive: the rows of a sensor in a month, as CSV, packed with gzip. New rows are put in by their sequence numbers
 * while the file is copied beside itself. A row that it has already is not added again. So nothing has to be remembered: after a
 * crash, or with an older copy of the data directory, the same rows are simply added once more.
 */
final class MonthFile {
    private static final int BLOCK = 64 * 1024;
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
                    seq = CsvTail.sequence(lines.buf, lines.from, lines.to);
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
        this.name = month + "/" + sensor + CsvFiles.SUFFIX + ".gz";
    }

    /** Whether the timestamp of that CSV row, its second cell, is in that month. */
    private static boolean isOf(byte[] month, LineScanner row) {
        int time = row.from;
        while (row.buf[time] != ',') {
            time++;
        }
        return Arrays.equals(month, 0, month.length, row.buf, time + 1, time + 1 + month.length);
    }

    /**
     * Adds those rows of the month that are between two places of a CSV file.
     *
     * @param header the further columns of the CSV file
     * @return how many were not there yet
     */
    long add(DiskFile csv, List<String> header, long from, long to) throws IOException {
        LineScanner lines = new LineScanner(csv, from);
        if (!archive.exists(name)) {
            return merge(null, List.of(), lines, header, to);
        }
        try (Unpacked old = new Unpacked(archive.open(name))) {
            LineScanner packed = new LineScanner(old, 0);
            CsvHeader found = packed.next() ? CsvHeader.parse(new String(packed.buf, packed.from, packed.to + 1 - packed.from,
                    StandardCharsets.ISO_8859_1), Integer.MAX_VALUE) : null; // each time, a file may bring other columns
            if (found == null) {
                throw new ZipException("it has no header");
            }
            return merge(packed, found.further(), lines, header, to);
        } catch (ZipException | EOFException e) {
            throw new IOException(name + " is damaged (" + e.getMessage() + "): repair it or move it away", e);
        }
    }

    private long merge(LineScanner packed, List<String> oldHeader, LineScanner lines, List<String> header, long to) throws IOException {
        List<String> all = new ArrayList<>(oldHeader);
        header.stream().filter(column -> !all.contains(column)).forEach(all::add);
        Rows old = packed == null ? null : new Rows(packed, Long.MAX_VALUE, oldHeader, all, null);
        Rows more = new Rows(lines, to, header, all, name.substring(0, name.indexOf('/')).getBytes(StandardCharsets.US_ASCII));
        long added = 0;
        try (SideFile copy = new SideFile(archive, name)) {
            try (GZIPOutputStream out = new GZIPOutputStream(into(copy), BLOCK)) {
                Bytes line = CsvHeader.line(all);
                out.write(line.buf, 0, line.size);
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
