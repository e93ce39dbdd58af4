package sensornet.feed;

import sensornet.feed.Arrival.Kind;

/**
 * The rule that tells a sensor's present value from an old row. One instance judges the readings of one sensor, in the order of the
 * record. Pure; not thread-safe.
 *
 * <p>Neither order alone will do. By sequence, an import replaces the present value. By timestamp, a clock that steps back, or one
 * reading dated next year, freezes the sensor. So the newest timestamp wins, with two exceptions. A time in the future sets no bar beyond
 * the present. And timestamps that advance as fast as this host's clock come from a running clock, however wrong it is: an import or
 * a backlog covers hours in a second. Readings that keep coming while their timestamps stand still or crawl are live for the same reason.
 */
public final class SensorClock {
    /** A reading that arrives within this time of when its clock lets one expect it is live. */
    public static final long PUNCTUAL_MS = 10_000;
    /** Two readings must arrive this far apart to show the speed of their clock. */
    private static final long WATCH_MS = 2_000;
    /** Many timestamps are whole seconds. */
    private static final long JITTER_MS = 1_000;
    /** A wrong time zone is an hour off; a delay on the way is seldom so long. */
    private static final long FAR_MS = 50 * 60_000;
    /** So many slow steps in a row show a clock that has stopped. One is also a pause in an old file. */
    private static final int SLOW_STEPS = 2;
    private static final long NONE = Long.MIN_VALUE;

    /** How far the sensor's clock is behind this host's. */
    private long behind;
    /** Readings before this time of the sensor's clock are old. */
    private long newest = NONE;
    /** A reading that did not fit the known clock, and when it arrived. */
    private long oddTime = NONE;
    private long oddArrival;
    /** How much older that reading was than the newest of its upload. */
    private long oddAge;
    private boolean wasPunctual;
    /** The greatest delay in the present rush of readings, and when its last one arrived. */
    private long greatestDelay;
    private long lastArrival;
    /** The reading from which the clock's next step is measured, and when it arrived. */
    private long stepTime = NONE;
    private long stepArrival;
    private int slowSteps;

    /**
     * Judges the next reading.
     *
     * @param time its {@link CommittedReading#millis}
     * @param now this host's wall clock when it arrived. For rows that are read from the past, pass one value for all
     */
    public Arrival judge(long time, long now) {
        if (time == CommittedReading.NO_TIME) {
            return new Arrival(Kind.LIVE, now);
        }
        if (hasStopped(time, now)) {
            newest = Math.min(time, now - behind);
            return new Arrival(Kind.LIVE, now);
        }
        if (!isPunctual(time, now) && Math.abs(now - time) <= PUNCTUAL_MS) {
            adopt(time, 0); // the wrong clock has been set
        }
        // The first row of an upload has waited, which is no error of the clock. So the newest row of the last upload tells that.
        long error = oddAge > JITTER_MS ? oddArrival - oddTime - oddAge : now - time;
        if (!(isPunctual(time, now) && time >= newest) && keepsPace(time, now)) {
            adopt(time, error);
        }
        long heard = Math.min(now, time + behind);
        greatestDelay = Math.max(now - heard, now - lastArrival < WATCH_MS ? greatestDelay : 0);
        lastArrival = now;
        if (time < newest) {
            return new Arrival(Kind.OLD, heard);
        }
        if (isPunctual(time, now)) {
            newest = heard - behind;
            oddTime = NONE;
            wasPunctual = true;
        } else if (heard < now) {
            newest = time;
            return new Arrival(late(now - heard), heard);
        } else if (time + behind - now < FAR_MS) {
            newest = now - behind; // a clock that is a little ahead: the rest of its upload may be older
        }
        return new Arrival(Kind.LIVE, heard);
    }

    private Kind late(long delay) {
        if (delay < FAR_MS) {
            return Kind.LATE;
        }
        if (greatestDelay - delay > PUNCTUAL_MS) {
            return Kind.BACKLOG;
        }
        return wasPunctual ? Kind.LATE : Kind.UNDATED;
    }

    /** Whether the timestamps have lately advanced at half the speed of this host's clock or less, and never gone back. */
    private boolean hasStopped(long time, long now) {
        long waited = now - stepArrival;
        boolean isForward = stepTime != NONE && time >= stepTime && waited >= 0;
        if (!isForward || waited >= WATCH_MS / SLOW_STEPS || time - stepTime > JITTER_MS) {
            slowSteps = isForward && time - stepTime <= waited / 2 ? Math.min(SLOW_STEPS, slowSteps + 1) : 0;
            stepTime = time;
            stepArrival = now;
        }
        return slowSteps == SLOW_STEPS;
    }

    /** Whether a reading of that time would be an old row, or the present value once more. */
    boolean hasReached(long time) {
        return time <= newest;
    }

    private boolean isPunctual(long time, long now) {
        return Math.abs(now - behind - time) <= PUNCTUAL_MS;
    }

    private void adopt(long time, long error) {
        behind = error;
        newest = Math.min(newest, time);
    }

    /** Whether as much time lies between this reading and an earlier odd one as between their arrivals. */
    private boolean keepsPace(long time, long now) {
        long waited = now - oddArrival;
        if (oddTime != NONE && waited >= 0 && waited < WATCH_MS) {
            oddAge = Math.max(oddAge, time - oddTime - waited);
            return false;
        }
        boolean keeps = oddTime != NONE && waited > 0 && Math.abs(time - oddTime - waited) <= JITTER_MS + waited / 10;
        oddAge = 0;
        oddTime = time;
        oddArrival = now;
        return keeps;
    }
}
