package sensornet.domain.series;

import java.util.Arrays;

/**
 * Learns the {@link SilenceLimit} of one series from its usual interval and from the routine daily gaps of its radio link. Both have a cap
 * based on the proven interval (one that the sensor has sustained), so that a failing sensor's limit does not grow with its pauses. Times
 * are in milliseconds. Not thread-safe.
 */
public final class IntervalEstimator {
    private static final long HOUR = 3_600_000;
    /** The number of days of gap history: today and the previous seven. */
    private static final int DAYS = 8;
    /** The gap history is split into at least this many periods, so that a single gap never counts as routine. */
    private static final int MIN_PERIODS = 3;
    private static final int HOURS = 24 * DAYS;
    /** The length of the history that determines the silence limit. */
    public static final long MEMORY_MS = HOURS * HOUR;
    /** The maximum number of past rows that callers read to train an estimator: about a week at one reading per ten seconds. */
    public static final long MAX_ROWS = 70_000;

    /** A learned silence limit is capped at this duration, or at {@link #MAX_INTERVALS} reporting intervals if that is longer. */
    static final long MAX_MS = 4 * HOUR;
    private static final int MAX_INTERVALS = 6;
    /**
     * The cap on the silence limit until the sensor has shown a stable interval. It lets a daily sensor miss three readings, but keeps two
     * readings that are a month apart from setting a limit of months.
     */
    private static final long MAX_UNPROVEN_MS = 78 * HOUR;
    /** A gap longer than both this duration and {@link #LONGEST_ROUTINE_INTERVALS} intervals is an outage, not a routine gap. */
    private static final long LONGEST_ROUTINE_MS = HOUR / 2;
    private static final int LONGEST_ROUTINE_INTERVALS = 24;
    /** A slower reporting interval is accepted as {@link #proven} only after it has lasted for this many readings and for a week. */
    private static final int PROOF_READINGS = 24;
    private static final long PROOF_MS = 7 * 24 * HOUR;

    private final UsualInterval interval = new UsualInterval();
    private long previous = Long.MIN_VALUE;

    /** The reporting interval, in ms, that the sensor has kept up for at least an hour, or 0 if there is none yet. */
    private long proven;
    /** The candidate for {@link #proven}. The next two fields measure how long the usual interval has stayed near it. */
    private long pace;
    private long paceMs;
    private long pacePauses;

    /** The number of clock hours observed. The count pauses during an outage, so that a long outage does not expire the gap history. */
    private long hour;
    /** A ring buffer of each hour's longest routine gap, in ms. It is null until the first gap, which most wired sensors never have. */
    private int[] longest;
    /** The cached result of {@link #routine()}, or a negative value if it must be recomputed. */
    private long routine;

    /** Accepts the time of the next reading. The estimate is unchanged unless this time is later than the previous one. */
    public void take(long time) {
        if (previous != Long.MIN_VALUE) {
            pause(time - previous, time);
        }
        previous = time;
    }

    /** Accepts the pause between two readings directly, for callers that have a more reliable measure than the timestamps. */
    public void pause(long length, long end) {
        if (length <= 0) {
            return;
        }
        interval.pause(length);
        long usual = interval.millis();
        prove(usual, length);
        if (length <= Math.max(LONGEST_ROUTINE_MS, LONGEST_ROUTINE_INTERVALS * (proven > 0 ? proven : usual))) {
            // The silence limit allows for twice the routine gap, and always for three usual intervals. A pause of up to half of those
            // three intervals therefore cannot raise the limit, and is recorded as 0.
            recordGap(Math.floorDiv(end, HOUR) - Math.floorDiv(end - length, HOUR),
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
                : paceMs >= PROOF_MS && pacePauses >= PROOF_READINGS) {
            proven = pace;
        }
    }

    private void recordGap(long hours, int gap) {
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

    /**
     * Returns how much silence to tolerate for routine gaps: twice the median of each day's longest gap. A history shorter than three days
     * is split into three equal periods instead of days.
     */
    private long routine() {
        if (routine < 0) {
            int period = (int) Math.min(HOURS / DAYS, hour / MIN_PERIODS + 1);
            int[] gaps = new int[Math.clamp(hour / period + 1, MIN_PERIODS, DAYS)];
            for (int back = 0; back < gaps.length * period && back <= hour; back++) {
                gaps[back / period] = Math.max(gaps[back / period], longest[slot(hour - back)]);
            }
            Arrays.sort(gaps);
            // With a full history, a gap must occur on half of the days to count; with a shorter one, in more than half of the periods.
            routine = 2L * gaps[gaps.length == DAYS ? DAYS / 2 : (gaps.length - 1) / 2];
        }
        return routine;
    }

    public SilenceLimit limit() {
        return limit(0, 0);
    }

    /**
     * Returns the learned silence limit, extended for a sensor that uploads its readings in batches.
     *
     * @param uploadMs the time between the sensor's batch uploads, which timestamps do not show, or 0 if it sends each reading at once
     * @param extraMs an additional allowance for a new sensor that may turn out to upload in batches
     */
    public SilenceLimit limit(long uploadMs, long extraMs) {
        long maxMs = proven == 0 ? MAX_UNPROVEN_MS : Math.max(MAX_MS, MAX_INTERVALS * proven);
        long usual = Math.max(Math.min(interval.millis(), maxMs), uploadMs);
        long missed = usual <= 0 ? SilenceLimit.LONG_MS : Math.max(Math.min(UsualInterval.quietAfter(usual), maxMs),
                UsualInterval.quietAfter(uploadMs)) + extraMs;
        return new SilenceLimit(usual, missed, Math.min(routine(), maxMs), maxMs, SilenceLimit.Terms.NONE);
    }
}
