package sensornet.store.retention;

import java.io.IOException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.store.Archive;
import sensornet.store.Disk;
import sensornet.store.csv.CsvFiles;
import sensornet.store.csv.FileWatch;

/**
 * Decides when old readings may leave: when their rows are in the archive, if there is one, and when the disk has room for the copies
 * without them, which are made beside the files. Otherwise everything stays, and this looks again later.
 */
public final class TrimGate {
    private static final Logger LOG = LoggerFactory.getLogger(TrimGate.class);
    private static final long AGAIN_NANOS = 600_000_000_000L;
    /** Left for everything else that is written meanwhile. */
    private static final long RESERVE = 64L << 20;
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

    /** Whether there was no room for a copy, and it is not yet time to look again. */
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

    private boolean hasRoom() throws IOException {
        long largest = 0;
        for (String name : disk.list()) {
            largest = Math.max(largest, disk.length(name));
        }
        return hasRoomFor(largest);
    }

    /** Whether so many bytes can be copied. If not, {@link #isFull} says so for a while. */
    public boolean hasRoomFor(long bytes) throws IOException {
        long free = disk.free();
        if (free - RESERVE > bytes) {
            noRoom = null;
            return true;
        }
        lookAt = nanos.getAsLong() + AGAIN_NANOS;
        String text = "old readings stay, because " + megabytes(bytes + RESERVE) + " have to be free to remove them, and "
                + megabytes(free) + " are: make room";
        if (noRoom == null) {
            LOG.warn("{}: {}", disk, text);
        }
        noRoom = text;
        return false;
    }

    private static String megabytes(long bytes) {
        return (bytes >> 20) + " MB";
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
