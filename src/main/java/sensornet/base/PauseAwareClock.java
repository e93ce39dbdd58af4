package sensornet.base;

import java.util.function.LongSupplier;

/**
 * Monotonic milliseconds that leave out the pauses of this process (attack F27). The timer reads the clock at least every 200 ms. If no
 * thread has read it for more than {@link #TOLERATED_MS}, the whole process stood still: SIGSTOP, swapping, an overloaded
 * host, a long garbage collection. The clock never counts the excess. So every deadline of the protocol moves by the length
 * of the pause, and no peer is blamed for it.
 *
 * <p>Never goes back. Any thread. The raw clock is read under the lock, so a thread that is preempted between reading and
 * comparing can neither invent a pause nor turn the time back.
 */
public final class PauseAwareClock implements LongSupplier {
    /** Milliseconds between two calls that are normal on a busy machine. */
    public static final long TOLERATED_MS = 500;
    private static final long TOLERATED_NANOS = TOLERATED_MS * 1_000_000;

    private final LongSupplier nanos;
    private final long origin;
    private long last;
    private long discounted;
    private long pauses;

    public PauseAwareClock() {
        this(System::nanoTime);
    }

    /** @param nanos monotonic nanoseconds of any origin, as {@link System#nanoTime} */
    public PauseAwareClock(LongSupplier nanos) {
        this.nanos = nanos;
        this.origin = nanos.getAsLong();
    }

    /** Milliseconds since this clock was made, without pauses. */
    @Override
    public synchronized long getAsLong() {
        long raw = nanos.getAsLong() - origin;
        long gap = raw - last;
        if (gap > TOLERATED_NANOS) {
            discounted += gap - TOLERATED_NANOS;
            pauses++;
        }
        if (gap > 0) {
            last = raw;
        }
        return (last - discounted) / 1_000_000;
    }

    /** How many pauses there were. */
    public synchronized long pauses() {
        return pauses;
    }
}
