package sensornet.alarm;

import sensornet.feed.SensorClock;

/**
 * Measures the time between two readings of a series. Their timestamps may come from a clock that stands still or is set, and their
 * arrivals say nothing if a logger uploads an hour at once. So it looks at both.
 */
final class SeriesClock {
    /** A greater step between two readings of one upload is a clock that was set. */
    private static final long LONGEST_STEP_MS = 6 * Spans.HOUR;

    /** By how much the arrivals of the present upload or stream have outrun its timestamps. Sums do not suffer from whole seconds. */
    private long lag;

    /**
     * Between live readings the arrivals count, since the sensor's clock may stand still or be set. If they come close together, they may
     * be an upload from a clock that is ahead, so the faster of the two counts. For other readings only the timestamps can tell.
     */
    long step(Sample before, Sample sample) {
        long measured = Math.max(0, sample.time() - before.time());
        long waited = Math.max(0, sample.heard() - before.heard());
        boolean isLive = before.isLive() && sample.isLive();
        if (!isLive || waited >= Sample.SETTLE_MS || measured > LONGEST_STEP_MS) {
            lag = 0;
            return isLive ? waited : measured;
        }
        long next = lag + waited - measured;
        long step = measured + Math.max(0, next) - Math.max(0, lag);
        lag = Math.max(-SensorClock.PUNCTUAL_MS, Math.min(SensorClock.PUNCTUAL_MS, next));
        return step;
    }
}
