package sensornet.store;

import java.util.List;
import sensornet.journal.StoreOp;

/**
 * Tells when the next batch is forced, with {@code --fsync}. The commit of a batch comes a moment after its acknowledgement. If the next
 * batch is being forced by then, the rows wait for a second fsync. So the next batch waits for that commit, but not for
 * long. The order of the operations stays the same. Not thread-safe; times are monotonic nanoseconds.
 */
final class ForcePace {
    /** The wait is at most so many times as long as the last fsync. The members begin later than the leader, and may be slower. */
    private static final int FORCES = 3;
    /** A disk that hung once must not make the next batch wait as long. */
    static final long MOST_NANOS = 100_000_000;
    /** With so many bytes in the queue, it matters more to keep the disk busy. */
    static final int MUCH_BYTES = 256 * 1024;
    /** A disk is quick if it forces entries within this time. */
    static final long QUICK_NANOS = 2_000_000;

    /**
     * The entry in the middle of the batch that was forced last; 0 if nothing is awaited. The batches of the members begin and end at slightly
     * different entries. So the first ones may be committed while the others still force, and the last ones only with their next batch.
     */
    private long awaited;
    private long until;
    private boolean quick = true;

    /** Call it when a batch is forced, before that is acknowledged. */
    void onForced(List<StoreOp> batch, long began, long now) {
        long first = 0;
        long last = 0;
        long committed = 0;
        for (StoreOp op : batch) {
            if (op instanceof StoreOp.Append append) {
                first = first == 0 ? append.entries().first() : first;
                last = append.entries().last();
            } else if (op instanceof StoreOp.Commit commit) {
                committed = commit.upTo();
            }
        }
        long middle = (first + last) / 2;
        awaited = committed < middle ? middle : 0; // a peer that catches up gets entries that are committed already
        until = now + Math.min(FORCES * (now - began), MOST_NANOS);
        if (last > 0) { // a commit mark alone is not forced
            quick = now - began < QUICK_NANOS;
        }
    }

    /** Whether the last entries were forced quickly. */
    boolean isQuick() {
        return quick;
    }

    /** How long the queued operations should still wait; 0 if they should not. Only entries and earlier commits ever wait. */
    long nanosToWait(Iterable<StoreOp> queued, int queuedBytes, long now) {
        if (awaited == 0 || queuedBytes >= MUCH_BYTES || until - now <= 0) {
            return 0;
        }
        for (StoreOp op : queued) {
            if (!(op instanceof StoreOp.Append || op instanceof StoreOp.Commit commit && commit.upTo() < awaited)) {
                return 0;
            }
        }
        return until - now;
    }
}
