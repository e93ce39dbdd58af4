package sensornet;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import sensornet.wire.Message;

/**
 * Decides when the links write what is queued. Usually they do so after each event. But with {@code --fsync}, new entries that have to wait for
 * the leader's next batch cannot be committed before it anyway. So they go to the members together when that batch begins. This saves
 * most writes, and keeps the members' batches in step: group commit, as in DeWitt et al., Implementation Techniques for Main Memory Database
 * Systems. Any other message goes at once, and takes along what is queued before it. Nothing waits for a slow disk: the leader's own
 * readings would be lost if it died meanwhile.
 *
 * <p>Any thread. The fields need no lock, because a thread that resets them writes to the links afterwards.
 */
final class GroupCommit {
    /** Entries that have waited for so long go with the next event, a tick at the latest. A quick disk may begin to hang. */
    static final long MOST_NANOS = 2_000_000;

    private final Runnable write;
    private final BooleanSupplier diskGathers;
    private final LongSupplier nanos;
    private volatile boolean urgent;
    /** Since when something has been waiting; 0 if nothing is. */
    private volatile long since;

    /**
     * @param write lets the links write what is queued; never blocks
     * @param diskGathers whether the store will call {@link #release} before it forces the entries that wait for it
     * @param nanos monotonic nanoseconds
     */
    GroupCommit(Runnable write, BooleanSupplier diskGathers, LongSupplier nanos) {
        this.write = write;
        this.diskGathers = diskGathers;
        this.nanos = nanos;
    }

    /** Call it after the message was queued. */
    void onQueued(Message message) {
        if (!(message instanceof Message.Append)) {
            urgent = true;
        }
    }

    /** Call it after each event. */
    void flush() {
        if (urgent || !diskGathers.getAsBoolean() || hasWaited()) {
            release();
        }
    }

    private boolean hasWaited() {
        long now = nanos.getAsLong();
        long began = since;
        if (began == 0) {
            since = now | 1;
        }
        return began != 0 && now - began >= MOST_NANOS;
    }

    /** Writes everything that is queued. */
    void release() {
        urgent = false;
        since = 0;
        write.run();
    }
}
