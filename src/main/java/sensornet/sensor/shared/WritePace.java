package sensornet.sensor.shared;

import sensornet.base.Backoff;

/**
 * Limits how often a host writes its {@link Declaration}, with exponential backoff. The logbook is permanent, and a weak signal or the
 * sensors of passing cars can change the declaration all day. Not thread-safe.
 */
public final class WritePace {
    private static final Backoff PAUSE_MS = Backoff.doubling(250, 600_000);
    private static final long RESET_AFTER_MS = 3_600_000;

    private long pause;
    private long wroteAt;

    /** Returns the milliseconds until the next write is allowed, or 0 if it is allowed now. */
    public long remaining(long now) {
        return pause == 0 ? 0 : Math.max(0, wroteAt + pause - now);
    }

    public void wrote(long now) {
        pause = now - wroteAt > RESET_AFTER_MS ? PAUSE_MS.first() : PAUSE_MS.after(pause);
        wroteAt = now;
    }
}
