package sensornet.store;

import java.util.concurrent.atomic.AtomicInteger;

/** Whether writes of one kind are slow as a rule. A single stall, which every SD card and every paused process has, does not count. */
final class WriteTimes {
    private static final long SLOW_NANOS = 1_000_000_000L;
    /** Of the last eight. */
    private static final int MOST_SLOW = 3;
    /** A bit for each of the last eight writes, set if it was slow. */
    private final AtomicInteger slow = new AtomicInteger();

    void add(long nanos) {
        slow.updateAndGet(bits -> (bits << 1 | (nanos >= SLOW_NANOS ? 1 : 0)) & 0xff);
    }

    boolean isSlow() {
        return Integer.bitCount(slow.get()) > MOST_SLOW;
    }
}
