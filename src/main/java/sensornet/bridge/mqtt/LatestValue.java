package sensornet.bridge.mqtt;

import sensornet.feed.Arrival;
import sensornet.feed.SensorClock;

/**
 * The present value of one quantity of a sensor, by the rule that the peers follow too: see {@link SensorClock}.
 * Times are in milliseconds since the epoch. One thread.
 */
final class LatestValue {
    /** Clocks that differ by less agree. */
    static final long SKEW = SensorClock.PUNCTUAL_MS;
    /** A reading that arrives later than this after its time is history, or comes from a wrong clock. */
    private static final long LATE = 60_000;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final ValueLifetime lifetime;
    private String value;
    private long time;
    /** The newest time that was not in the future. It stands in for a time that is. */
    private long plausibleTime = NEVER;
    /** When the value was measured, by our clock. */
    private long measuredAt = NEVER;
    private boolean changed;
    private SensorClock clock;

    /** Before the first reading, which has that time. */
    LatestValue(long time) {
        this.time = time;
        this.lifetime = new ValueLifetime(0, time, time);
    }

    /**
     * Continues from what another bridge has published.
     *
     * @param value null if it had expired
     * @throws IllegalArgumentException {@link #memo} did not write that
     */
    LatestValue(String value, String memo) {
        if (!memo.matches("-?\\d{1,16} (-|-?\\d{1,16}) \\d{1,9} -?\\d{1,16}")) {
            throw new IllegalArgumentException("not the times of a value: " + memo);
        }
        String[] fields = memo.split(" ");
        this.value = value;
        this.time = Long.parseLong(fields[0]);
        this.plausibleTime = fields[1].equals("-") ? NEVER : Long.parseLong(fields[1]);
        this.lifetime = new ValueLifetime(Long.parseLong(fields[2]), Long.parseLong(fields[3]), time);
    }

    /** What the next bridge needs besides the value. */
    String memo() {
        return time + " " + (plausibleTime == NEVER ? "-" : plausibleTime) + " " + lifetime.learned() + " " + lifetime.steadySince();
    }

    /**
     * Takes a value unless it is older.
     *
     * @param live whether it has just been recorded, and is not part of a backlog
     * @return whether it was taken
     */
    boolean offer(String offered, long at, long now, boolean live) {
        if (clock == null || !live) { // when the rows of a backlog arrive says nothing about their sensor's clock
            clock = new SensorClock();
            clock.judge(plausibleTime, now);
        }
        Arrival arrival = clock.judge(at, now);
        boolean future = at > now + SKEW;
        if (!arrival.isPresent() || (at == time && offered.equals(value))) {
            return false;
        }
        if (at < time) {
            lifetime.restart(at);
        } else if (!future || time > now + SKEW) { // a leap into the future is no gap
            lifetime.gap(time, at);
        }
        value = offered;
        time = at;
        plausibleTime = future ? plausibleTime : at;
        measuredAt = future && !live ? NEVER : arrival.heard();
        changed = true;
        return true;
    }

    /** Null if it had expired before this bridge began. */
    String value() {
        return value;
    }

    long time() {
        return time;
    }

    long lifetime() {
        return lifetime.millis();
    }

    boolean isLate(long now) {
        return now - measuredAt > LATE;
    }

    /** For how long the value is still current; 0 or less if it is not. */
    long remaining(long now) {
        return lifetime.freshFor() - Math.max(0, now - measuredAt);
    }

    /** Whether it has changed since the last call. */
    boolean takeChange() {
        boolean was = changed;
        changed = false;
        return was;
    }
}
