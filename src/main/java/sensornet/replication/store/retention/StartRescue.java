package sensornet.replication.store.retention;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.csvfile.CsvLine;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.store.csv.Archive;
import sensornet.replication.store.csv.CsvCheck;
import sensornet.replication.store.csv.CsvTail;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.journal.BaseFile;
import sensornet.replication.store.journal.Journal;
import sensornet.replication.store.journal.LineScanner;

/**
 * Expires old readings when a peer starts on a full disk, before anything else needs space. To make room, it deletes the CSV files: the
 * journal has all their rows, and {@link CsvCheck} rebuilds them without the expired rows. Unlike a reserve file, this also works if the
 * disk filled up without {@code --keep-for}. A crash midway only leaves CSV files for the next startup to rebuild.
 *
 * <p>The group is not consulted, since a peer with a full disk cannot join it. The effect is as if this peer had briefly run alone.
 */
public final class StartRescue {
    private static final Logger LOG = LoggerFactory.getLogger(StartRescue.class);
    private static final int CHUNK_BYTES = 1 << 20;
    /** The bytes reserved during compaction for the views in the journal's header and for partly filled blocks. */
    private static final int SPARE_BYTES = 16 * 1024;

    /** The number of expiring rows in one CSV file, and the last one's sequence number. */
    private static final class Rows {
        private long count;
        private long last;
    }

    private final Disk disk;
    private final Journal journal;
    /** The archive for expiring rows, or null if none is configured. */
    private final Archive archive;

    public StartRescue(Disk disk, Journal journal, Archive archive) {
        this.disk = disk;
        this.journal = journal;
        this.archive = archive;
    }

    /** @param tooOld the sequence number of the last entry that may expire */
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
        disk.forceDirectory(); // Some file systems release the space only after a directory sync.
        while (!journal.trim(upTo, CHUNK_BYTES)) {
            LOG.debug("{}: reading the journal up to sequence {}", disk, upTo);
        }
        journal.deleteExpired();
        journal.compact(disk.free() - disk.length(BaseFile.NAME) - SPARE_BYTES);
        seal();
        LOG.warn("{}: the disk was full, so the readings up to sequence {} have expired at once; the CSV files are rebuilt without them",
                disk, upTo);
    }

    /** Returns the CSV files that can be rebuilt from the journal. The others have lines that {@link CsvCheck} must save first. */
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

    /**
     * Counts the file's expiring rows, or returns null if the file has a line that cannot be in the journal. Truncates an unfinished last
     * line, which a full disk leaves behind.
     */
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

    /** Copies the expiring rows from the CSV files to the archive. Returns the last archived sequence number, or 0 on failure. */
    private long archive(Map<String, Rows> files, long tooOld) throws IOException {
        long upTo = lastInFiles(files, tooOld);
        if (upTo <= journal.before()) {
            LOG.warn("{}: the disk is full, and the CSV files lack rows that the archive has to get: make room", disk);
            return 0;
        }
        for (String name : files.keySet()) {
            CsvTail.cut(disk, name, upTo); // Drop the newer rows to make room, since the archive may be on this disk.
        }
        return archive.copy(upTo) ? upTo : 0;
    }

    /** Returns the sequence number, at most {@code tooOld}, up to which the files have every row, or 0 if a file has a gap. */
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

    /** Compresses the journal while free space is at its peak. Compression needs space, so it was deferred as the disk filled up. */
    private void seal() throws IOException {
        while (journal.isSealing(journal.marked()) && disk.free() >= journal.roomToSeal()) {
            journal.seal(journal.marked(), CHUNK_BYTES, () -> true);
        }
        journal.stopSealing();
        journal.deleteExpired();
    }
}
