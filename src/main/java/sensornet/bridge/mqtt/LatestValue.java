package sensornet.bridge.mqtt;

import sensornet.domain.series.UsualInterval;
import sensornet.feed.Arrival;
import sensornet.feed.SensorClock;

/**
 * The current value of one quantity of a sensor. Like the peers, it uses {@link SensorClock} to decide which reading is current. Times are
 * in milliseconds since the epoch. Not thread-safe.
 */
final class LatestValue {
    /** The tolerated difference between the sensor's clock and the bridge's clock, in milliseconds. */
    static final long SKEW = SensorClock.PUNCTUAL_MS;
    /** A value measured more than this many milliseconds ago is from a backlog, or from a sensor with a wrong clock. */
    private static final long LATE = 60_000;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final ValueLifetime lifetime;
    private final Overlaps overlaps = new Overlaps();
    private String value;
    private long time;
    /** The last accepted timestamp that was not in the future. A new {@link #clock} starts from it, since {@link #time} may be wrong. */
    private long plausibleTime = NEVER;
    /** When the value was measured, on the bridge's wall clock. */
    private long measuredAt = NEVER;
    private boolean changed;
    private SensorClock clock;

    /** Creates an instance without a value. {@code time} is the timestamp of the first reading that will be offered. */
    LatestValue(long time) {
        this.time = time;
        this.lifetime = new ValueLifetime(0, time, time);
    }

    /**
     * Restores the state that a previous bridge has published.
     *
     * @param value the published value, or null if it had expired
     * @throws IllegalArgumentException if the saved state is not in the format that {@link #memo} writes
     */
    LatestValue(String value, String memo) {
        if (!memo.matches("-?\\d{1,16} (-|-?\\d{1,16}) \\d{1,9} -?\\d{1,16}( \\w{8} \\d{1,16} \\d{1,16})?")) {
            throw new IllegalArgumentException("not the times of a value: " + memo);
        }
        String[] fields = memo.split(" ");
        this.value = value;
        this.time = Long.parseLong(fields[0]);
        this.plausibleTime = fields[1].equals("-") ? NEVER : Long.parseLong(fields[1]);
        this.lifetime = new ValueLifetime(Long.parseLong(fields[2]), Long.parseLong(fields[3]), time);
        if (fields.length > 4) {
            overlaps.restore(fields[4], Long.parseLong(fields[5]), Long.parseLong(fields[6]));
        }
    }

    /** Serializes the timing state, which the next bridge needs along with the value in order to take over. */
    String memo() {
        return time + " " + (plausibleTime == NEVER ? "-" : plausibleTime) + " " + lifetime.learned() + " " + lifetime.observedSince()
                + overlaps.memo();
    }

    /**
     * Makes the offered value the current value, unless it is older or a duplicate.
     *
     * @param live whether the reading has just been recorded, and is not part of a backlog
     * @return whether the value was accepted
     */
    boolean offer(String offered, long at, long now, boolean live) {
        if (clock == null || !live) { // The arrival times of backlog rows say nothing about the sensor's clock.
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
        } else if (!future || time > now + SKEW) { // A timestamp that jumps into the future is not a gap between readings.
            lifetime.addGap(time, at);
        }
        value = offered;
        time = at;
        plausibleTime = future ? plausibleTime : at;
        measuredAt = future && !live ? NEVER : arrival.heard();
        changed = true;
        return true;
    }

    /** Returns the value, or null if none was accepted yet or it had expired before this bridge started. */
    String value() {
        return value;
    }

    long time() {
        return time;
    }

    Overlaps overlaps() {
        return overlaps;
    }

    long lifetime() {
        return lifetime.millis();
    }

    /** Returns whether the other probe has stopped while this one kept reporting, or had stopped before this one began. */
    boolean hasOutlived(LatestValue other) {
        long lead = heard() - other.heard();
        boolean isSuccessor = lead > time - lifetime.observedSince();
        return lead > (isSuccessor ? UsualInterval.MIN_QUIET_MS : other.lifetime.quietAfter());
    }

    private long heard() {
        return measuredAt == NEVER ? plausibleTime : measuredAt;
    }

    boolean isLate(long now) {
        return now - measuredAt > LATE;
    }

    /** Returns the milliseconds until the value becomes stale, or 0 or less if it already is. */
    long remaining(long now) {
        return lifetime.freshFor() - Math.max(0, now - measuredAt);
    }

    /** Returns whether a value was accepted since the last call, and resets that flag. */
    boolean takeChange() {
        boolean was = changed;
        changed = false;
        return was;
    }
}
