package sensornet.bridge.mqtt;

import java.util.Arrays;
import sensornet.domain.series.UsualInterval;

/**
 * Estimates how long a value stays valid: about four of its sensor's usual intervals, rounded up to a coarse step such as five minutes or
 * an hour. Times are in milliseconds. Not thread-safe.
 */
final class ValueLifetime {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    /** The possible lifetimes. They are far apart, so that a small change of the interval needs no new discovery message. */
    private static final long[] STEPS = {300_000, 900_000, HOUR, 4 * HOUR, DAY, 7 * DAY};
    private static final int INTERVALS = 4;
    /** The time that readings must span before the first estimate, since they may begin with a burst. */
    private static final long LONGEST_FIRST_BURST = 120_000;

    private final UsualInterval usual = new UsualInterval();
    private long pauses;
    /** The estimated lifetime in milliseconds, or 0 while it is unknown. */
    private long lifetime;
    /** The timestamp of the first reading, or of the first one since the sensor's clock was set back. */
    private long observedSince;
    private long windowStart;
    private long longestInWindow;

    /** @param lifetime an earlier result of {@link #learned}, or 0 if unknown */
    ValueLifetime(long lifetime, long observedSince, long lastReading) {
        this.lifetime = lifetime;
        this.observedSince = observedSince;
        this.windowStart = lastReading;
    }

    /** Updates the estimate from the timestamps of two successive readings. */
    void addGap(long from, long to) {
        usual.pause(to - from);
        pauses++;
        if (lifetime == 0) {
            lifetime = to - observedSince < LONGEST_FIRST_BURST ? 0 : lifetimeFor(to - from);
        } else if (pauses > 2) { // Wait for a few pauses: the first one after a takeover may be an outage.
            lifetime = Math.max(lifetime, lifetimeFor(usual.millis()));
        }
        longestInWindow = Math.max(longestInWindow, Math.min(to - from, usual.millis()));
        if (to - windowStart >= DAY) { // Let the lifetime shrink once a day, in case the sensor reports more often.
            lifetime = Math.min(lifetime, lifetimeFor(longestInWindow));
            windowStart = to;
            longestInWindow = 0;
        }
    }

    /** Restarts the observation period after the sensor's clock was set back, since earlier times are not comparable. */
    void restart(long time) {
        observedSince = time;
        windowStart = time;
    }

    private static long lifetimeFor(long gap) {
        return Arrays.stream(STEPS).filter(step -> step >= INTERVALS * gap).findFirst().orElse(STEPS[STEPS.length - 1]);
    }

    /** Returns the estimated lifetime, or one day while it is unknown. */
    long millis() {
        return lifetime == 0 ? DAY : lifetime;
    }

    /** Returns the maximum age in milliseconds at which a value may be presented as current. */
    long freshFor() {
        return lifetime == 0 ? HOUR : lifetime;
    }

    /** Returns the milliseconds without a reading after which the sensor counts as silent. */
    long quietAfter() {
        boolean isRestored = lifetime > 0 && pauses <= 2; // Only the lifetime survives a takeover, and it bounds the interval.
        return UsualInterval.quietAfter(isRestored ? lifetime / INTERVALS : usual.millis());
    }

    /** Returns the estimated lifetime in milliseconds, or 0 while it is unknown. */
    long learned() {
        return lifetime;
    }

    long observedSince() {
        return observedSince;
    }
}
