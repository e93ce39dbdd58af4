package sensornet.monitor.alarm.judge;

import sensornet.feed.SensorClock;
import sensornet.monitor.alarm.rule.Spans;

/**
 * Measures the time between two readings of a series, from both their timestamps and their arrival times. Neither is enough alone: a
 * sensor's clock may stop or be set, and a logger may upload an hour of readings at once.
 */
final class SeriesClock {
    /** A larger jump between two timestamps of one upload is taken to mean that the sensor's clock was set. */
    private static final long MAX_STEP_MS = 6 * Spans.HOUR;

    /**
     * The elapsed steady time minus the elapsed sensor time, summed over the current burst of readings. Summing cancels out the rounding
     * errors of individual timestamps.
     */
    private long lagMs;

    /**
     * Returns the milliseconds between two samples. If both are live, steady time is used, since the sensor's clock may stop or be set.
     * Otherwise their timestamps are used.
     *
     * <p>Live samples in quick succession are an exception: they may be a batch of old readings that only look live because the sensor's
     * clock is ahead. For these, whichever of the two clocks has advanced more is used.
     */
    long step(Sample before, Sample sample) {
        long measured = Math.max(0, sample.time() - before.time());
        long waited = Math.max(0, sample.heard() - before.heard());
        boolean isLive = before.isLive() && sample.isLive();
        if (!isLive || waited >= Sample.SETTLE_MS || measured > MAX_STEP_MS) {
            lagMs = 0;
            return isLive ? waited : measured;
        }
        long next = lagMs + waited - measured;
        long step = measured + Math.max(0, next) - Math.max(0, lagMs);
        lagMs = Math.clamp(next, -SensorClock.PUNCTUAL_MS, SensorClock.PUNCTUAL_MS);
        return step;
    }
}
