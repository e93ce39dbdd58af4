package sensornet.replication.store.journal;

import java.io.IOException;
import java.util.List;
import sensornet.model.Base;
import sensornet.model.ViewMark;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SideFile;

/**
 * Writes the growing file of a journal anew, from a certain entry on. It copies a piece at a time, and the old file may grow
 * meanwhile. Until {@link #finish} the old file is the journal.
 */
final class JournalCopy implements AutoCloseable {
    private final SideFile copy;
    private final Base base;
    private final JournalLine line = new JournalLine();
    private final SparseIndex index;
    /** By how many bytes everything moves. */
    private final long shift;
    /** How far the old file is read, and the running hash up to there. */
    private long at;
    private long hash;
    private long last;

    /**
     * @param base what comes before the first entry to copy; null if that is entry 1
     * @param views the view list up to there
     * @param further whether readings may have further quantities
     * @param at where the first line to copy begins in the old file
     */
    JournalCopy(Disk disk, Base base, List<ViewMark> views, boolean further, long at, int stride) throws IOException {
        this.base = base;
        this.at = at;
        hash = base == null ? RunningHash.START : base.hash();
        last = base == null ? 0 : base.seq();
        copy = new SideFile(disk, Journal.NAME);
        if (base != null) {
            JournalHead.write(copy.buffer(), base, views);
        }
        if (further) {
            JournalLine.format(copy.buffer(), JournalLine.ANY_QUANTITY);
        }
        shift = copy.size() - at;
        index = new SparseIndex(copy.size(), hash, stride);
    }

    /** Reads about so many bytes of the old file, and forces what it has copied. True if that was the rest. */
    boolean run(DiskFile old, long bytes) throws IOException {
        LineScanner scanner = new LineScanner(old, at);
        long enough = Math.min(old.size(), at + bytes);
        while (at < enough) {
            JournalLines.read(scanner, line);
            if (line.kind == JournalLine.ENTRIES) {
                index.add(line.first, copy.size(), hash);
                hash = RunningHash.add(hash, line.buf, line.payloadFrom, line.payloadTo);
                last = line.last();
            }
            copy.buffer().put(scanner.buf, scanner.from, scanner.to).put('\n');
            at = scanner.nextOffset();
        }
        copy.force();
        return at == old.size();
    }

    /** Bytes written up to now. */
    long size() throws IOException {
        return copy.size();
    }

    Base base() {
        return base;
    }

    /** An index into the copy. */
    SparseIndex index() {
        return index;
    }

    long shift() {
        return shift;
    }

    /** The running hash over everything that was copied, and what comes before. */
    long hash() {
        return hash;
    }

    /** The last entry that was copied, or the one that comes before. */
    long last() {
        return last;
    }

    /** Gives the copy the journal's name. @param committed the commit mark */
    void finish(long committed) throws IOException {
        JournalLine.commit(copy.buffer(), committed);
        copy.finish();
    }

    @Override
    public void close() throws IOException {
        copy.close();
    }
}
