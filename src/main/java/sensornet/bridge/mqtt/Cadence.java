package sensornet.bridge.mqtt;

import java.util.Arrays;

/**
 * Learns from the times of a quantity's readings how long a value stays valid: about four usual gaps. For a sensor that sends in
 * bursts, the usual gap is the one between bursts. A single outage does not count. Times are in milliseconds. One thread.
 */
final class Cadence {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    /** Few steps, so that a small change of the interval announces nothing. */
    private static final long[] STEPS = {300_000, 900_000, HOUR, 4 * HOUR, DAY, 7 * DAY};
    private static final int MISSED = 4;
    /** Readings that span less than this may all belong to the first burst. */
    private static final long LONGEST_FIRST_BURST = 120_000;

    /** 0 while it is unknown. */
    private long lifetime;
    /** When the readings began that have come without a long gap. */
    private long steadySince;
    private long windowStart;
    private long longestInWindow;

    /** @param lifetime as {@link #learned} gave it, or 0 */
    Cadence(long lifetime, long steadySince, long lastReading) {
        this.lifetime = lifetime;
        this.steadySince = steadySince;
        this.windowStart = lastReading;
    }

    /** Notes two successive readings. */
    void gap(long from, long to) {
        long gap = to - from;
        if (lifetime == 0) {
            if (to - steadySince < LONGEST_FIRST_BURST) {
                return;
            }
            lifetime = step(gap);
            steadySince = to;
        } else if (MISSED * gap > lifetime) {
            boolean followsBurst = from - steadySince < Math.min(gap, HOUR);
            boolean nearlyExpired = 2 * gap > lifetime && gap <= lifetime;
            steadySince = to;
            if (!followsBurst && !nearlyExpired) {
                windowStart = to;
                return;
            }
            lifetime = step(gap);
        }
        longestInWindow = Math.max(longestInWindow, gap);
        if (to - windowStart >= DAY) { // the sensor may have become faster
            lifetime = Math.min(lifetime, step(longestInWindow));
            windowStart = to;
            longestInWindow = 0;
        }
    }

    /** The sensor's clock was set, so earlier times say nothing about later ones. */
    void restart(long time) {
        steadySince = time;
        windowStart = time;
    }

    private static long step(long gap) {
        return Arrays.stream(STEPS).filter(step -> step >= MISSED * gap).findFirst().orElse(STEPS[STEPS.length - 1]);
    }

    /** A day until the readings tell. */
    long lifetime() {
        return lifetime == 0 ? DAY : lifetime;
    }

    /** Up to which age a value may be presented as the current one. */
    long freshFor() {
        return lifetime == 0 ? HOUR : lifetime;
    }

    /** 0 while the readings do not tell. */
    long learned() {
        return lifetime;
    }

    long steadySince() {
        return steadySince;
    }
}
