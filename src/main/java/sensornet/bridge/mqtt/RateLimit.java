package sensornet.bridge.mqtt;

import java.util.concurrent.locks.LockSupport;

/** Spaces messages evenly. Allows no burst after idle time, since bursts overflow a broker's queue. Not thread-safe. */
final class RateLimit {
    /** How far sending may fall behind schedule and still catch up, since a sleeping thread wakes up late. */
    private static final long SLACK_NANOS = 10_000_000;

    private final long spacingNanos;
    private long next = System.nanoTime();

    /** @param perSecond the maximum messages per second, or 0 for no limit */
    RateLimit(int perSecond) {
        spacingNanos = perSecond == 0 ? 0 : 1_000_000_000L / perSecond;
    }

    /** Reserves a time slot for the next message, and returns the nanoseconds until that slot. */
    long reserve(long now) {
        if (now - next > SLACK_NANOS) {
            next = now;
        }
        long wait = Math.max(0, next - now);
        next += spacingNanos;
        return wait;
    }

    /** Blocks until the next message may be sent, for at most one second. */
    void await() {
        long now = System.nanoTime();
        long until = now + reserve(now);
        while (until - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(until - System.nanoTime());
        }
    }
}
