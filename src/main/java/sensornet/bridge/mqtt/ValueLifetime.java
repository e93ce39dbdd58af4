package sensornet.bridge.mqtt;

import java.util.Arrays;
import sensornet.internal.series.UsualInterval;

/**
 * Learns how long a value stays valid: about four usual intervals of its sensor, rounded up to a step that seldom changes, such as five
 * minutes or an hour. Times are in milliseconds. One thread.
 */
final class ValueLifetime {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    /** Few steps, so that a small change of the interval announces nothing. */
    private static final long[] STEPS = {300_000, 900_000, HOUR, 4 * HOUR, DAY, 7 * DAY};
    private static final int MISSED = 4;
    /** Readings that span less than this may all belong to the first burst. */
    private static final long LONGEST_FIRST_BURST = 120_000;

    private final UsualInterval usual = new UsualInterval();
    private long pauses;
    /** 0 while it is unknown. */
    private long lifetime;
    /** When the readings began. */
    private long steadySince;
    private long windowStart;
    private long longestInWindow;

    /** @param lifetime as {@link #learned} gave it, or 0 */
    ValueLifetime(long lifetime, long steadySince, long lastReading) {
        this.lifetime = lifetime;
        this.steadySince = steadySince;
        this.windowStart = lastReading;
    }

    /** Notes two successive readings. */
    void gap(long from, long to) {
        usual.pause(to - from);
        pauses++;
        if (lifetime == 0) {
            lifetime = to - steadySince < LONGEST_FIRST_BURST ? 0 : step(to - from);
        } else if (pauses > 2) { // the first pause after a takeover may be an outage
            lifetime = Math.max(lifetime, step(usual.millis()));
        }
        longestInWindow = Math.max(longestInWindow, Math.min(to - from, usual.millis()));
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
    long millis() {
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
