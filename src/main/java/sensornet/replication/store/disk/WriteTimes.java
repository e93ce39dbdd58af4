package sensornet.replication.store.disk;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Detects a slow disk: at least four of its last eight writes of one kind took a second or more. A single stall does not count, since SD
 * cards and paused processes stall occasionally.
 */
final class WriteTimes {
    private static final long SLOW_NANOS = 1_000_000_000L;
    /** The number of slow writes that is tolerated among the last eight. */
    private static final int MAX_SLOW = 3;
    /** A bit for each of the last eight writes, set if it was slow. */
    private final AtomicInteger slow = new AtomicInteger();

    void add(long nanos) {
        slow.updateAndGet(bits -> (bits << 1 | (nanos >= SLOW_NANOS ? 1 : 0)) & 0xff);
    }

    boolean isSlow() {
        return Integer.bitCount(slow.get()) > MAX_SLOW;
    }
}
