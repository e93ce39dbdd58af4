package sensornet.internal.series;

import java.util.Arrays;

/**
 * Learns how long one series may be silent, which is its {@link SilenceLimit}. That follows from its usual interval, and from the gaps that
 * a radio link leaves every day. Both are bounded by the interval that the sensor has kept up for a good while, so that the limit of a
 * fading sensor does not grow with its pauses. Times are milliseconds. Not thread-safe.
 */
public final class IntervalEstimator {
    private static final long HOUR = 3_600_000;
    /** Today and the last seven. */
    private static final int DAYS = 8;
    /** So that one gap is never routine. */
    private static final int LEAST_PERIODS = 3;
    private static final int HOURS = 24 * DAYS;
    /** The readings of so long decide the limit. */
    public static final long MEMORY_MS = HOURS * HOUR;
    /** Whoever has to read them from the record reads no more than these. That is a week of one in ten seconds. */
    public static final long MOST_ROWS = 70_000;

    /** Learning ends at this time, or at so many proven intervals if that is longer. */
    static final long MOST_MS = 4 * HOUR;
    private static final int MOST_INTERVALS = 6;
    /** Enough for a new sensor that reports daily. Two readings that are a month apart are no pace. */
    private static final long MOST_UNPROVEN_MS = 78 * HOUR;
    /** A gap that is longer than this time and than so many proven intervals is an outage, and never routine. */
    private static final long LONGEST_ROUTINE_MS = HOUR / 2;
    private static final int LONGEST_ROUTINE_INTERVALS = 24;
    /** A slower pace is proven by so many readings, if they also fill a week. */
    private static final int PROOF = 24;
    private static final long PROOF_MS = 7 * 24 * HOUR;

    private final UsualInterval interval = new UsualInterval();
    private long previous = Long.MIN_VALUE;

    /** The usual interval once it has held for an hour; 0 until then. */
    private long proven;
    /** The usual interval has been near this one for so long, and for so many pauses. */
    private long pace;
    private long paceMs;
    private long pacePauses;

    /** The hours of the clock that it has lived through. Outages do not count, so that a sensor which comes back still knows its link. */
    private long hour;
    /** A ring with the longest routine gap of each hour; null until there is one, as for most wired sensors. */
    private int[] longest;
    /** Negative if it has to be worked out again. */
    private long routine;

    /** Takes the time of the next reading. One that is not later than the last teaches nothing. */
    public void take(long time) {
        if (previous != Long.MIN_VALUE) {
            pause(time - previous, time);
        }
        previous = time;
    }

    /** Takes the time between two readings, for a caller that knows it better than their timestamps do. */
    public void pause(long length, long end) {
        if (length <= 0) {
            return;
        }
        interval.pause(length);
        long usual = interval.millis();
        prove(usual, length);
        if (length <= Math.max(LONGEST_ROUTINE_MS, LONGEST_ROUTINE_INTERVALS * (proven > 0 ? proven : usual))) {
            // Twice a shorter one is within three usual intervals.
            note(Math.floorDiv(end, HOUR) - Math.floorDiv(end - length, HOUR),
                    2 * length > UsualInterval.quietAfter(usual) ? (int) Math.min(length, Integer.MAX_VALUE) : 0);
        }
    }

    private void prove(long usual, long length) {
        if (usual > 2 * pace || 2 * usual < pace) {
            pace = usual;
            paceMs = 0;
            pacePauses = 0;
        }
        paceMs += Math.min(length, usual);
        pacePauses++;
        if (proven == 0 || pace <= proven ? paceMs >= HOUR && pacePauses > UsualInterval.MISSED
                : paceMs >= PROOF_MS && pacePauses >= PROOF) {
            proven = pace;
        }
    }

    private void note(long hours, int gap) {
        long from = hour;
        hour += hours;
        longest = longest == null && gap > 0 ? new int[HOURS] : longest;
        if (longest != null && (hour > from || gap > longest[slot(hour)])) {
            for (long passed = Math.max(from + 1, hour - HOURS + 1); passed <= hour; passed++) {
                longest[slot(passed)] = 0;
            }
            longest[slot(hour)] = gap;
            routine = -1;
        }
    }

    private static int slot(long of) {
        return Math.floorMod(of, HOURS);
    }

    /** Twice the median of the longest gaps of its days. In the first three, a sensor's life is cut into three parts instead. */
    private long routine() {
        if (routine < 0) {
            int period = (int) Math.min(HOURS / DAYS, hour / LEAST_PERIODS + 1);
            int[] gaps = new int[(int) Math.max(LEAST_PERIODS, Math.min(DAYS, hour / period + 1))];
            for (int back = 0; back < gaps.length * period && back <= hour; back++) {
                gaps[back / period] = Math.max(gaps[back / period], longest[slot(hour - back)]);
            }
            Arrays.sort(gaps);
            routine = 2L * gaps[gaps.length == DAYS ? DAYS / 2 : (gaps.length - 1) / 2]; // half of the days, or most of fewer
        }
        return routine;
    }

    public SilenceLimit limit() {
        return limit(0, 0);
    }

    /**
     * @param uploadMs the time between its uploads, which timestamps do not show; 0 if it sends each reading at once
     * @param extraMs more time for a new sensor that may turn out to upload
     */
    public SilenceLimit limit(long uploadMs, long extraMs) {
        long most = proven == 0 ? MOST_UNPROVEN_MS : Math.max(MOST_MS, MOST_INTERVALS * proven);
        long usual = Math.max(Math.min(interval.millis(), most), uploadMs);
        long missed = usual <= 0 ? SilenceLimit.LONG_MS : Math.max(Math.min(UsualInterval.quietAfter(usual), most),
                UsualInterval.quietAfter(uploadMs)) + extraMs;
        return new SilenceLimit(usual, missed, Math.min(routine(), most), most, SilenceLimit.Terms.NONE);
    }
}
