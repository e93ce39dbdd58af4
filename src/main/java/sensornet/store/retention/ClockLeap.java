package sensornet.store.retention;

import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.store.Disk;

/**
 * Notices that this host's clock has gone ahead of the time that has really passed. Young readings look old then, and a peer that is
 * alone has nobody who knows better. So nothing is taken for too old for a while, and somebody can set the clock.
 */
public final class ClockLeap {
    private static final Logger LOG = LoggerFactory.getLogger(ClockLeap.class);
    private static final long DAY_MS = 86_400_000;

    private final Disk disk;
    private final LongSupplier nanos;
    private boolean known;
    /** Whether {@link #wall} is from the clock. At first it is from a reading, which is also old if the host was off or has half a copy. */
    private boolean watched;
    private long wall;
    private long passed;
    private long distrustedUntil = Long.MIN_VALUE;

    /** @param nanos monotonic nanoseconds */
    public ClockLeap(Disk disk, LongSupplier nanos) {
        this.disk = disk;
        this.nanos = nanos;
    }

    boolean isBegun() {
        return known;
    }

    /**
     * Since a start the clock may be wrong as well, and then this peer may be alone.
     *
     * @param lastSeen the time of day when this host last knew it, in milliseconds since 1970. If it was off for long that is long ago, and
     *     nothing leaves for a while: no harm
     */
    void begin(long lastSeen) {
        known = true;
        wall = lastSeen;
        passed = nanos.getAsLong() / 1_000_000;
    }

    /**
     * Whether ages may be told by that time.
     *
     * @param now milliseconds since 1970, as this host has them
     * @param keepForMs a leap of a tenth of this does no harm
     */
    boolean isTrusted(long now, long keepForMs) {
        long time = nanos.getAsLong() / 1_000_000;
        long ahead = now - wall - (time - passed);
        if (ahead > Math.max(keepForMs / 10, Math.min(DAY_MS, keepForMs / 2))) { // a host may be off at night
            long wait = Math.min(DAY_MS, keepForMs);
            distrustedUntil = time + wait;
            LOG.warn("{}: the clock of this host {} by {} s, so no reading is taken for too old in the next {} s: set the clock if it is wrong",
                    disk, watched ? "went ahead" : "is ahead of its newest reading", ahead / 1_000, wait / 1_000);
        }
        watched = true;
        wall = now;
        passed = time;
        return time >= distrustedUntil;
    }
}
