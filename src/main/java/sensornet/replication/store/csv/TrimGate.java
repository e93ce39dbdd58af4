package sensornet.replication.store.csv;

import java.io.IOException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.replication.store.disk.Disk;

/**
 * Decides when old readings may leave: when their rows are in the archive, if there is one, and when the disk has room to note in
 * the journal that they have left. Otherwise everything stays, and this looks again later.
 */
public final class TrimGate {
    private static final Logger LOG = LoggerFactory.getLogger(TrimGate.class);
    private static final long AGAIN_NANOS = 600_000_000_000L;
    /** Left for new readings while a file is copied. A disk with less counts as full. */
    public static final long RESERVE = 1L << 20;
    /** Enough for the journal's base. */
    private static final long LEAST = 128 * 1024;
    private final Disk disk;
    /** Null if there is none. */
    private final Archive archive;
    private final CsvFiles csv;
    private final FileWatch watch;
    private final LongSupplier nanos;
    /** It is open for the readings up to here. */
    private volatile long open;
    /** Of {@link CsvFiles#everChanged} when the archive began. A file that is whole again may have lacked rows when it was read. */
    private long changedBefore;
    private volatile long lookAt;
    private volatile String noRoom;

    /** @param nanos monotonic nanoseconds */
    public TrimGate(Disk disk, Archive archive, CsvFiles csv, FileWatch watch, LongSupplier nanos) {
        this.disk = disk;
        this.archive = archive;
        this.csv = csv;
        this.watch = watch;
        this.nanos = nanos;
        this.lookAt = nanos.getAsLong();
        takeAside();
    }

    /** Whether {@link #isOpen} will say no for a while. The archive also waits until all CSV files are whole. */
    public boolean isWaiting() {
        return archive != null && (archive.isBusy() || csv.changed() > 0) || isFull();
    }

    /** Whether there was no room, and it is not yet time to look again. */
    public boolean isFull() {
        return noRoom != null && nanos.getAsLong() - lookAt < 0;
    }

    /** Whether the readings up to {@code upTo} may leave. They must be in the CSV files. */
    public boolean isOpen(long upTo) throws IOException {
        if (open != upTo && !isWaiting() && hasRoom() && (archive == null || isArchived(upTo))) {
            open = upTo;
        }
        return open == upTo;
    }

    /** If there is none, {@link #isFull} says so for a while. */
    private boolean hasRoom() throws IOException {
        long free = disk.free();
        if (free >= LEAST) {
            noRoom = null;
            return true;
        }
        lookAt = nanos.getAsLong() + AGAIN_NANOS;
        String text = "old readings stay, because only " + (free >> 10) + " KB are free: make room, or start this peer again";
        if (noRoom == null) {
            LOG.warn("{}: {}", disk, text);
        }
        noRoom = text;
        return false;
    }

    /** The archive takes the rows from the CSV files. So these must be in order before and after it. */
    private boolean isArchived(long upTo) throws IOException {
        watch.lookAtAll();
        if (csv.changed() > 0) {
            archive.forget();
            return false;
        }
        if (archive.done() == upTo && csv.everChanged() == changedBefore) {
            return true;
        }
        changedBefore = csv.everChanged();
        archive.begin(upTo);
        return false;
    }

    /** Archives the rows that have left at once. */
    public void takeAside() {
        if (archive != null && !archive.isBusy()) {
            archive.begin(0); // otherwise together with the next rows
        }
    }

    /** Tries again to use an archive that has failed, though nothing has to leave at the moment. */
    public void retry() {
        if (archive != null && archive.trouble() != null) {
            takeAside();
        }
    }

    /** Call it when rows were cut: others may get their numbers. */
    public void cut() {
        open = 0;
        noRoom = null;
        if (archive != null) {
            archive.forget();
        }
    }

    /** Null, or why old readings do not leave. Any thread. */
    public String trouble() {
        String failed = archive == null ? null : archive.trouble();
        return failed != null ? failed : noRoom;
    }
}
