package sensornet.store.csv;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.csvfile.CsvHeader;
import sensornet.csvfile.CsvLine;
import sensornet.store.Disk;
import sensornet.store.DiskFile;
import sensornet.store.file.LineScanner;
import sensornet.store.file.SideFile;

/** Saves CSV rows that the journal lacks in a separate file, which is forced before the CSV file is made anew. */
public final class Orphans {
    private static final Logger LOG = LoggerFactory.getLogger(Orphans.class);
    private static final String NAME = "orphaned-rows-";
    private final Disk disk;
    private final long trimmed;
    private final List<String> files = new ArrayList<>();
    private SideFile aside;
    private String name;
    private long rows;

    /** @param trimmed rows up to here are not saved, such as those that are not in the journal because they were too old */
    public Orphans(Disk disk, long trimmed) {
        this.disk = disk;
        this.trimmed = trimmed;
    }

    /**
     * Saves the lines of {@code old} that {@code anew} lacks; both ascend by sequence number. A line out of order is
     * saved too: saving it once too often does no harm. A torn last line is not saved if it is the first part of the
     * right row. Empty fields at the end are ignored, since one of the files may have more columns.
     *
     * @param anew null if there is none
     */
    public void takeFrom(String file, DiskFile old, DiskFile anew) throws IOException {
        CsvHeader header = CsvHeader.read(old);
        LineScanner theirs = new LineScanner(old, 0);
        LineScanner ours = anew == null ? null : new LineScanner(anew, 0);
        boolean more = ours != null && ours.next();
        while (theirs.next()) {
            long seq = CsvLine.sequence(theirs.buf, theirs.from, theirs.to);
            if (seq < 0 && (theirs.offset == 0 && header != null || isPadding(theirs)) || seq >= 0 && seq <= trimmed) {
                continue;
            }
            while (more && CsvLine.sequence(ours.buf, ours.from, ours.to) < seq) {
                more = ours.next();
            }
            boolean whole = more && Arrays.equals(theirs.buf, theirs.from, end(theirs), ours.buf, ours.from, end(ours));
            boolean torn = !theirs.complete && (seq < 0 || more && isFront(theirs, ours));
            if (!whole && !torn) {
                save(file, header, theirs);
            }
        }
    }

    private static int end(LineScanner line) {
        return CsvLine.end(line.buf, line.from, line.to);
    }

    /** An empty line, or the zero bytes that a power cut leaves. */
    private static boolean isPadding(LineScanner line) {
        for (int i = line.from; i < line.to; i++) {
            if (line.buf[i] != 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean isFront(LineScanner part, LineScanner row) {
        int length = end(part) - part.from;
        return length <= row.to - row.from
                && Arrays.equals(part.buf, part.from, part.from + length, row.buf, row.from, row.from + length);
    }

    private void save(String file, CsvHeader header, LineScanner line) throws IOException {
        if (aside == null) {
            name = SideFile.nextName(disk, NAME);
            aside = new SideFile(disk, name);
        }
        if (files.isEmpty() || !files.get(files.size() - 1).equals(file)) {
            files.add(file);
            byte[] names = CsvHeader.line(header == null ? List.of() : header.further()); // so that --sensor stdin can read the rows
            aside.buffer().put(names, 0, names.length);
        }
        aside.buffer().put(line.buf, line.from, line.to).put('\n');
        rows++;
    }

    public void finish() throws IOException {
        if (aside != null) {
            aside.finish();
            LOG.warn("{}: {} CSV rows that the journal lacks were moved to {}, out of {} (--sensor stdin can record them again)", disk, rows,
                    name, CsvCheck.some(files));
        }
    }
}
