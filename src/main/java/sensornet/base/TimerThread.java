package sensornet.base;

import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread {@code timer}: lets the protocol's deadlines fire for as long as the peer lives. */
public final class TimerThread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TimerThread.class);

    private final Runnable tick;
    private final LongSupplier restMs;
    private final Thread thread = new Thread(this::run, "timer");
    private final Object wake = new Object();
    /** How long the present rest is, in milliseconds; 0 during a tick. */
    private volatile long resting;
    private boolean closed;

    /**
     * @param tick called on the timer thread; what it throws is logged, and the next tick still comes
     * @param restMs milliseconds between the end of one tick and the next: after a pause there is one tick, not many. Never blocks
     */
    public TimerThread(Runnable tick, LongSupplier restMs) {
        this.tick = tick;
        this.restMs = restMs;
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    private void run() {
        RateLimitedLog failures = new RateLimitedLog(LOG);
        while (pause()) {
            try {
                tick.run();
            } catch (RuntimeException | Error e) {
                // Without ticks no deadline fires, so nothing may end this thread.
                LOG.debug("tick failed", e);
                failures.warn("tick", "a timer tick failed: " + e, e);
            }
        }
    }

    private boolean pause() {
        synchronized (wake) {
            try {
                resting = Long.MAX_VALUE; // a shorter rest that comes after the next line is not missed
                resting = restMs.getAsLong();
                if (!closed) {
                    wake.wait(resting);
                }
                resting = 0;
            } catch (InterruptedException e) {
                return false;
            }
            return !closed;
        }
    }

    /** Call when the rest may have become shorter: the next tick then comes at once if the present rest is longer. Any thread. */
    public void hurry() {
        if (resting > restMs.getAsLong()) {
            synchronized (wake) {
                resting = 0;
                wake.notifyAll();
            }
        }
    }

    /** Begins no further tick, and waits for a running one, 500 ms at most. */
    @Override
    public void close() {
        synchronized (wake) {
            closed = true;
            wake.notifyAll();
        }
        Threads.join(500, thread);
    }
}
