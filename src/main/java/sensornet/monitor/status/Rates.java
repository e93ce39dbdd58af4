package sensornet.monitor.status;

import java.util.function.LongSupplier;

/** Measures how fast a number grows. It reads the number once a second, and keeps the values of a minute. Any thread. */
public final class Rates {
    private static final int SECONDS = 60;
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final LongSupplier counter;
    private final long[] values = new long[SECONDS + 1];
    private final long[] nanos = new long[SECONDS + 1];
    private int taken;

    public Rates(LongSupplier counter) {
        this.counter = counter;
    }

    /**
     * Call it several times a second. This class has no thread of its own, because waking one up costs an idle peer more than the work.
     *
     * @param now monotonic nanoseconds
     */
    public synchronized void onTick(long now) {
        if (taken == 0 || now - nanos[(taken - 1) % nanos.length] >= SECOND_NANOS) {
            values[taken % values.length] = counter.getAsLong();
            nanos[taken % nanos.length] = now;
            taken++;
        }
    }

    /** The growth per second, over about that many seconds; 0 if the number fell, as when a merge cuts the journal. */
    public synchronized double perSecond(int seconds) {
        int back = Math.min(seconds, taken - 1);
        if (back < 1) {
            return 0;
        }
        int newest = (taken - 1) % values.length;
        int oldest = (taken - 1 - back) % values.length;
        double elapsed = (nanos[newest] - nanos[oldest]) / 1e9;
        return elapsed <= 0 ? 0 : Math.max(0, (values[newest] - values[oldest]) / elapsed);
    }
}
