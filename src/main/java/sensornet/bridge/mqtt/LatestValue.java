package sensornet.bridge.mqtt;

/**
 * The newest value of one quantity of a sensor. An older reading does not replace it, but a wrong clock does not freeze it either.
 * Times are in milliseconds since the epoch. One thread.
 */
final class LatestValue {
    /** Clocks that differ by less agree. */
    static final long SKEW = 5_000;
    /** A reading that arrives later than this after its time is history, or comes from a wrong clock. */
    private static final long LATE = 60_000;
    /** Readings whose times keep pace with our clock for so long come from a running clock, and not from an import. */
    private static final long CLOCK_PROOF = 30_000;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final Cadence cadence;
    private String value;
    private long time;
    /** The newest time that was not in the future. It stands in for a time that is. */
    private long plausibleTime = NEVER;
    /** When the value was measured, by our clock. */
    private long measuredAt = NEVER;
    private boolean changed;
    /** Successive readings that were all late by the same amount. */
    private long runOffset;
    private long runStart;
    private int runLength;

    /** Before the first reading, which has that time. */
    LatestValue(long time) {
        this.time = time;
        this.cadence = new Cadence(0, time, time);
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
        this.cadence = new Cadence(Long.parseLong(fields[2]), Long.parseLong(fields[3]), time);
    }

    /** What the next bridge needs besides the value. */
    String memo() {
        return time + " " + (plausibleTime == NEVER ? "-" : plausibleTime) + " " + cadence.learned() + " " + cadence.steadySince();
    }

    /**
     * Takes a value unless it is older.
     *
     * @param live whether it has just been recorded, and is not part of a backlog
     * @return whether it was taken
     */
    boolean offer(String offered, long at, long now, boolean live) {
        boolean future = at > now + SKEW;
        boolean fromFuture = time > now + SKEW && !future;
        boolean older = at < (fromFuture ? plausibleTime : time);
        boolean runningClock = live && keepsPace(at, now, older || now - at > LATE);
        if (older && !runningClock || at == time && offered.equals(value)) {
            return false;
        }
        if (at < time) {
            cadence.restart(at);
        } else if (!future || time > now + SKEW) { // a leap into the future is no gap
            cadence.gap(time, at);
        }
        value = offered;
        time = at;
        plausibleTime = future ? plausibleTime : at;
        if (runningClock || future && live) {
            measuredAt = now;
        } else {
            measuredAt = future ? NEVER : at;
        }
        changed = true;
        return true;
    }

    private boolean keepsPace(long at, long now, boolean late) {
        if (!late) {
            runLength = 0;
            return false;
        }
        if (runLength == 0 || Math.abs(now - at - runOffset) > SKEW) {
            runStart = now;
            runOffset = now - at;
            runLength = 0;
        }
        runLength = Math.min(runLength + 1, 3);
        return runLength == 3 && now - runStart >= CLOCK_PROOF;
    }

    /** Null if it had expired before this bridge began. */
    String value() {
        return value;
    }

    long time() {
        return time;
    }

    long lifetime() {
        return cadence.lifetime();
    }

    boolean isLate(long now) {
        return now - measuredAt > LATE;
    }

    /** For how long the value is still current; 0 or less if it is not. */
    long remaining(long now) {
        return cadence.freshFor() - Math.max(0, now - measuredAt);
    }

    /** Whether it has changed since the last call. */
    boolean takeChange() {
        boolean was = changed;
        changed = false;
        return was;
    }
}
