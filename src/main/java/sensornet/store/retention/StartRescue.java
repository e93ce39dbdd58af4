package sensornet.store.retention;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.csvfile.CsvHeader;
import sensornet.csvfile.CsvLine;
import sensornet.csvfile.CsvName;
import sensornet.store.Archive;
import sensornet.store.Disk;
import sensornet.store.DiskFile;
import sensornet.store.csv.CsvCheck;
import sensornet.store.csv.CsvTail;
import sensornet.store.file.LineScanner;
import sensornet.store.log.BaseFile;
import sensornet.store.log.Journal;

/**
 * Expires old readings at a start on a full disk, before anything else needs room. The CSV files are the reserve for that: the journal
 * has all their rows, so they are deleted, and {@link CsvCheck} rebuilds them without the old rows. Unlike a reserve file, they are also
 * there if the disk filled up without {@code --keep-for}. After a crash in between, the next start finds CSV files missing, and no more.
 *
 * <p>The group is not asked, since a peer without room cannot join it. It is as if this peer had been alone for a moment.
 */
public final class StartRescue {
    private static final Logger LOG = LoggerFactory.getLogger(StartRescue.class);
    private static final int PIECE = 1 << 20;
    /** For the views in the head of a journal, and for blocks that are not full. */
    private static final int SPARE = 16 * 1024;

    /** The expiring rows of one file. */
    private static final class Rows {
        private long count;
        private long last;
    }

    private final Disk disk;
    private final Journal journal;
    /** Null if there is none. */
    private final Archive archive;

    public StartRescue(Disk disk, Journal journal, Archive archive) {
        this.disk = disk;
        this.journal = journal;
        this.archive = archive;
    }

    /** @param tooOld the last entry that may expire */
    public void run(long tooOld) throws IOException {
        if (tooOld <= journal.before()) {
            LOG.warn("{}: the disk is full, and no reading is older than --keep-for: make room, or shorten it for all peers", disk);
            return;
        }
        Map<String, Rows> files = rebuildable(tooOld);
        long upTo = archive == null ? tooOld : archive(files, tooOld);
        if (upTo <= journal.before()) {
            return;
        }
        for (String name : files.keySet()) {
            disk.delete(name);
        }
        disk.forceDirectory(); // some file systems hand out the room only after this
        while (!journal.trim(upTo, PIECE)) {
            LOG.debug("{}: reading the journal up to sequence {}", disk, upTo);
        }
        journal.deleteExpired();
        journal.compact(disk.free() - disk.length(BaseFile.NAME) - SPARE);
        seal();
        LOG.warn("{}: the disk was full, so the readings up to sequence {} have expired at once; the CSV files are rebuilt without them",
                disk, upTo);
    }

    /** The files that have nothing but rows of the journal. What else they have, {@link CsvCheck} has to save. */
    private Map<String, Rows> rebuildable(long upTo) throws IOException {
        Map<String, Rows> files = new TreeMap<>();
        for (String name : disk.list()) {
            if (CsvName.matches(name)) {
                try (DiskFile file = disk.open(name)) {
                    Rows rows = count(file, upTo);
                    if (rows != null) {
                        files.put(name, rows);
                    }
                }
            }
        }
        return files;
    }

    /** Null if the file has a line that the journal cannot have. A torn last line goes, since a full disk leaves one. */
    private Rows count(DiskFile file, long upTo) throws IOException {
        CsvHeader header = CsvHeader.read(file);
        if (header == null) {
            return null;
        }
        Rows rows = new Rows();
        LineScanner lines = new LineScanner(file, header.length());
        while (lines.next()) {
            if (!lines.complete && lines.nextOffset() == file.size()) {
                file.truncate(lines.offset);
                break;
            }
            long seq = CsvLine.sequence(lines.buf, lines.from, lines.to);
            if (seq < 0 || !lines.complete || seq > journal.last()) {
                return null;
            }
            if (seq > journal.before() && seq <= upTo) {
                rows.count++;
                rows.last = seq;
            }
        }
        return rows;
    }

    /** The archive takes its rows from the CSV files. Returns the last entry that it has afterwards, 0 if none is certain. */
    private long archive(Map<String, Rows> files, long tooOld) throws IOException {
        long upTo = lastInFiles(files, tooOld);
        if (upTo <= journal.before()) {
            LOG.warn("{}: the disk is full, and the CSV files lack rows that the archive has to get: make room", disk);
            return 0;
        }
        for (String name : files.keySet()) {
            CsvTail.cut(disk, name, upTo); // the archive needs room as well, and may be on this disk
        }
        return archive.copy(upTo) ? upTo : 0;
    }

    /** Up to which entry the files have every row; 0 if one lacks rows in its middle. */
    private long lastInFiles(Map<String, Rows> files, long tooOld) throws IOException {
        long[] upTo = {tooOld};
        journal.forEachReading(1, tooOld, (seq, row) -> {
            if (row.isReading()) {
                Rows rows = files.get(CsvName.of(row.sensor()));
                if (rows == null || rows.count-- <= 0) {
                    upTo[0] = Math.min(upTo[0], rows == null || seq > rows.last ? seq - 1 : 0);
                }
            }
        });
        return upTo[0];
    }

    /** Compressing the journal needs room, so it was put off while the disk filled up. There will never be more room than now. */
    private void seal() throws IOException {
        while (journal.isSealing(journal.marked()) && disk.free() >= journal.roomToSeal()) {
            journal.seal(journal.marked(), PIECE, () -> true);
        }
        journal.stopSealing();
        journal.deleteExpired();
    }
}
