package sensornet.internal.series;

/**
 * Learns how long a sensor usually pauses between readings. For one that sends bursts, or reports changes between its regular reports,
 * that is the long pause.
 *
 * <p>A much longer pause becomes usual by coming three times in a row, with less time between than it lasts; for a new sensor twice will
 * do, up to an hour. So an outage never does. The more often it has come, the longer it stays usual after the sensor has become faster.
 * Times are milliseconds. Not thread-safe.
 */
public final class UsualInterval {
    /** What {@link #millis} gives until there are two readings of different times. */
    public static final long UNKNOWN = -1;
    /** A sensor has stopped when it has missed so many readings. */
    public static final int MISSED = 3;
    /** A change of leader holds up all readings for a moment. That must not look as if a fast sensor had stopped. */
    public static final long LEAST_QUIET_MS = 5_000;

    private static final long HOUR = 3_600_000;
    /** Pauses within this factor are of one kind. */
    private static final int ALIKE = 3;
    /** Each time a usual pause comes, it is remembered for so many more of its lengths; in all for so many lengths or hours at most. */
    private static final int CREDIT = 4;
    private static final int MEMORY = 24;
    private static final long NONE = Long.MIN_VALUE;

    /** Recurring pauses of one kind. Each is at least {@link #ALIKE} times shorter than the next, which bounds the chain. */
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
    /** What was usual before a much longer pause, which may turn out to have been three outages; else 0. */
    private long former;

    /** Takes the time of the next reading. One that is not later than the last teaches nothing. */
    public void take(long time) {
        if (previous != NONE) {
            pause(time - previous);
        }
        previous = time;
    }

    /** Takes the time between two readings, for a caller that knows it better than their timestamps do. */
    public void pause(long length) {
        if (length <= 0) {
            return;
        }
        long recurring = recurring(length);
        boolean followsOutage = Math.max(length, pauses.before) > MISSED * usual;
        if (hasRecurred && recurring > usual + (followsOutage ? usual / 2 : usual)) {
            former = usual;
            usual = recurring;
            remembered = usual; // on trial: it has to come again at once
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

    /** Until a pause has recurred, the longest one counts. Beyond an hour the shorter one does, since the longer may be an outage. */
    private long firstGuess(long length) {
        if (usual == UNKNOWN) {
            return length;
        }
        long longer = Math.max(usual, length);
        return longer > HOUR ? Math.min(usual, length) : longer;
    }

    /** A usual pause adds to the time for which the usual interval is remembered, and a shorter one uses that time up. */
    private void remember(long length) {
        boolean isUsual = length >= usual - usual / 4 && length <= ALIKE * usual;
        if (isUsual) {
            long most = Math.max(MEMORY * Math.min(usual, HOUR), ALIKE * usual);
            remembered = Math.min(Math.max(0, remembered) + CREDIT * usual, most);
        } else if (length < usual) {
            remembered -= length;
        }
    }

    /** The length that this pause and those of its kind before it have all reached; 0 if there are too few. */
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

    /** A run of pauses is over if the new one is much longer, comes too long after them, or belongs to the next longer kind. */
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

    /** After how long without a reading a sensor with that usual interval has stopped. */
    public static long quietAfter(long usualMs) {
        return Math.max(LEAST_QUIET_MS, MISSED * usualMs);
    }
}
