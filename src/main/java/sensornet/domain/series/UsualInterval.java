package sensornet.domain.series;

/**
 * Learns how long a sensor usually pauses between readings. If the sensor sends bursts, or reports changes between its regular reports, the
 * usual interval is the long pause.
 *
 * <p>A much longer pause becomes the usual interval after it occurs three times in a row, with less time between the occurrences than each
 * one lasts. For a new sensor and a pause of up to an hour, twice is enough. A single outage therefore does not qualify. The more often a
 * pause has occurred, the longer it is remembered after the sensor speeds up. Times are in milliseconds. Not thread-safe.
 */
public final class UsualInterval {
    /** What {@link #millis} gives until there are two readings of different times. */
    public static final long UNKNOWN = -1;
    /** The number of missed readings after which a sensor counts as silent. */
    public static final int MISSED = 3;
    /** The minimum time before a sensor counts as silent, because a leader change briefly delays all readings. */
    public static final long MIN_QUIET_MS = 5_000;

    private static final long HOUR = 3_600_000;
    /** Pauses whose lengths differ by at most this factor count as similar. */
    private static final int ALIKE = 3;
    /**
     * Each pause of the usual length keeps the learned interval valid for this many more intervals, even if the sensor speeds up. This
     * credit accumulates up to {@link #MEMORY} intervals. For an interval above an hour, the cap is {@link #MEMORY} hours or {@link #ALIKE}
     * intervals, whichever is longer.
     */
    private static final int CREDIT = 4;
    private static final int MEMORY = 24;
    private static final long NONE = Long.MIN_VALUE;

    /**
     * A run of pauses of similar length. Runs form a stack, such as the 1 s pauses within a burst on top of the 10 min pauses between
     * bursts. Each level's pauses are over {@link #ALIKE} times longer than those above it, so the stack stays small.
     */
    private static final class Pauses {
        private final Pauses longer;
        private long last;
        private long before;
        private long end;

        Pauses(Pauses longer) {
            this.longer = longer;
        }
    }

    private Pauses pauses;
    private long previous = NONE;
    private long elapsed;
    private long usual = UNKNOWN;
    private boolean hasRecurred;
    private long remembered;
    /** The usual interval before a much longer one replaced it, or 0. It is restored if the long pauses turn out to be outages. */
    private long former;

    /** Accepts the time of the next reading. The estimate is unchanged unless this time is later than the previous one. */
    public void take(long time) {
        if (previous != NONE) {
            pause(time - previous);
        }
        previous = time;
    }

    /** Accepts the pause between two readings directly, for callers that have a more reliable measure than the timestamps. */
    public void pause(long length) {
        if (length <= 0) {
            return;
        }
        long recurring = recurring(length);
        boolean followsOutage = Math.max(length, pauses.before) > MISSED * usual;
        if (hasRecurred && recurring > usual + (followsOutage ? usual / 2 : usual)) {
            former = usual;
            usual = recurring;
            remembered = usual; // The new interval is provisional, and is dropped unless it recurs right away.
            return;
        }
        if (remembered <= 0 && former > 0) {
            usual = former;
            former = 0;
            remembered = CREDIT * usual;
        }
        if (recurring > 0 && (!hasRecurred || recurring > usual || remembered <= 0)) {
            usual = recurring;
            hasRecurred = true;
        } else if (!hasRecurred) {
            usual = firstGuess(length);
        }
        remember(length);
    }

    /**
     * Guesses the interval while no pause length has repeated yet. Returns the longer of this pause and the previous guess, or the shorter
     * if the longer exceeds an hour and so may be an outage.
     */
    private long firstGuess(long length) {
        if (usual == UNKNOWN) {
            return length;
        }
        long longer = Math.max(usual, length);
        return longer > HOUR ? Math.min(usual, length) : longer;
    }

    /**
     * Updates how long the learned interval is kept. A pause of similar length extends this period, and a shorter pause reduces it. Once
     * the period runs out, a shorter interval can replace the learned one.
     */
    private void remember(long length) {
        boolean isUsual = length >= usual - usual / 4 && length <= ALIKE * usual;
        if (isUsual) {
            long maxMs = Math.max(MEMORY * Math.min(usual, HOUR), ALIKE * usual);
            remembered = Math.min(Math.max(0, remembered) + CREDIT * usual, maxMs);
        } else if (length < usual) {
            remembered -= length;
        }
    }

    /**
     * Records a pause, and returns the interval that it confirms, or 0 if similar pauses have not occurred often enough. The result is the
     * shortest of the last three similar pauses. Two are enough for a new sensor's pauses of up to an hour, or for pauses of up to 1.5
     * usual intervals.
     */
    private long recurring(long length) {
        while (pauses != null && endsRun(pauses, length)) {
            pauses = pauses.longer;
        }
        if (pauses == null || pauses.last > ALIKE * length) {
            pauses = new Pauses(pauses);
        }
        long twice = Math.min(length, pauses.last);
        boolean isNew = elapsed <= 2 * pauses.last && twice <= HOUR;
        long recurring = isNew || twice <= usual + usual / 2 ? twice : Math.min(twice, pauses.before);
        elapsed += length;
        pauses.before = pauses.last;
        pauses.last = length;
        pauses.end = elapsed;
        return recurring;
    }

    /**
     * Returns whether a new pause ends a run of similar pauses. It does if it is much longer than the run's last pause, begins too long
     * after that pause, or is long enough to belong to {@code run.longer}.
     */
    private boolean endsRun(Pauses run, long length) {
        boolean isMuchLonger = length > ALIKE * run.last;
        boolean comesTooLate = elapsed - run.end > Math.min(run.last, HOUR);
        boolean isOfLongerKind = run.longer != null && run.longer.last <= ALIKE * length;
        return isMuchLonger || comesTooLate || isOfLongerKind;
    }

    /** The usual pause, or {@link #UNKNOWN}. */
    public long millis() {
        return usual;
    }

    /** Returns how long a sensor with this usual interval may go without a reading before it counts as silent. */
    public static long quietAfter(long usualMs) {
        return Math.max(MIN_QUIET_MS, MISSED * usualMs);
    }
}
