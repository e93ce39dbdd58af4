package sensornet.bridge.mqtt;

import java.util.concurrent.locks.LockSupport;

/** Spaces messages evenly. Idle time is not saved up, since a burst is what overflows a broker's queue. One thread at a time. */
final class RateLimit {
    /** A thread wakes up late; this much is made up for. */
    private static final long SLACK_NANOS = 10_000_000;

    private final long spacing;
    private long next = System.nanoTime();

    /** @param perSecond 0 for no limit */
    RateLimit(int perSecond) {
        spacing = perSecond == 0 ? 0 : 1_000_000_000L / perSecond;
    }

    /** Books the next message, and returns how many nanoseconds it has to wait. */
    long reserve(long now) {
        if (now - next > SLACK_NANOS) {
            next = now;
        }
        long wait = Math.max(0, next - now);
        next += spacing;
        return wait;
    }

    /** Waits for the turn of the next message: a second at most. */
    void await() {
        long now = System.nanoTime();
        long until = now + reserve(now);
        while (until - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(until - System.nanoTime());
        }
    }
}
