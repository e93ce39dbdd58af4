package sensornet.feed;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Counts events, and lets threads wait for the next one. While nobody waits, an event takes no lock. */
final class Signal {
    private final AtomicLong count = new AtomicLong();
    private final AtomicInteger waiting = new AtomicInteger();

    long count() {
        return count.get();
    }

    void raise() {
        count.incrementAndGet();
        if (waiting.get() > 0) {
            synchronized (this) {
                notifyAll();
            }
        }
    }

    /** Waits up to {@code millis} for the count to differ from {@code seen}. Returns false on timeout. */
    synchronized boolean await(long seen, long millis) throws InterruptedException {
        long left = TimeUnit.MILLISECONDS.toNanos(millis);
        long began = System.nanoTime();
        waiting.incrementAndGet();
        try {
            for (long waited = 0; count.get() == seen && waited < left; waited = System.nanoTime() - began) {
                TimeUnit.NANOSECONDS.timedWait(this, left - waited);
            }
        } finally {
            waiting.decrementAndGet();
        }
        return count.get() != seen;
    }
}
