package sensornet.internal.series;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * Finds the gaps in past readings, for charts, means and reports. As in {@link UsualInterval}, a pause becomes usual by recurring with
 * less time between than it lasts. Hindsight sees both sides, and so can ask for more proof: two outages in a row are no new pace.
 */
public final class Gaps {
    /** So many readings on each side of a pause are looked at. */
    public static final int NEIGHBOURS = 126;
    /** A change of leader or a slow device is no gap. */
    static final long LEAST_MS = 60_000;
    private static final long HOUR = 3_600_000;
    private static final int RECURRENCES = 4;
    /** So many long pauses in a row are a pace, and not the bad luck of a radio. */
    private static final int SLOW_RUN = 6;
    /** A line is dense if it has so many parts in a row for each hole. */
    private static final int DENSE_RUN = 30;

    /** Empty parts of a chart; the end is exclusive. */
    public record Hole(int first, int end) {
    }

    /** @param busyMs the time in shorter pauses; {@link Integer#MAX_VALUE} if the pattern ends on this side */
    private record Side(int recurrences, long busyMs) {
    }

    private Gaps() {
    }

    /**
     * Whether a pause is longer than three usual intervals.
     *
     * @param pauses in milliseconds: this one at 0, earlier ones down to {@code -before}, later ones up to {@code after}
     */
    static boolean isGap(IntToLongFunction pauses, int before, int after) {
        long length = pauses.applyAsLong(0);
        if (length <= LEAST_MS) {
            return false;
        }
        if (isBesideSlowerPace(pauses, before, after)) {
            return true;
        }
        Side earlier = side(pauses, -1, before);
        Side later = side(pauses, 1, after);
        int recurrences = earlier.recurrences + later.recurrences;
        boolean allFollowPattern = earlier.busyMs + later.busyMs <= length / 2;
        if (!allFollowPattern) {
            return recurrences < RECURRENCES;
        }
        // Where all readings in sight follow the pattern, there can be no more proof.
        boolean isYoung = before + after < NEIGHBOURS && length <= UsualInterval.MISSED * HOUR;
        return recurrences < (isYoung ? Math.min(1, before + after) : 2);
    }

    /**
     * Whether the pause interrupts fast readings that have a slower pace on one side only, such as that of an imported logger. Then the
     * pace has changed, and the slow pauses do not make this one usual.
     */
    static boolean isBesideSlowerPace(IntToLongFunction pauses, int before, int after) {
        if (Math.min(before, after) < UsualInterval.MISSED) {
            return false;
        }
        long fast = 0;
        for (int i = 1; i <= UsualInterval.MISSED; i++) {
            fast = Math.max(fast, Math.max(pauses.applyAsLong(-i), pauses.applyAsLong(i)));
        }
        long missedMs = UsualInterval.MISSED * fast;
        if (pauses.applyAsLong(0) <= missedMs) {
            return false;
        }
        int earlier = longestSlowRun(pauses, -1, before, missedMs);
        int later = longestSlowRun(pauses, 1, after, missedMs);
        return Math.max(earlier, later) >= SLOW_RUN && Math.min(earlier, later) <= 1;
    }

    /** The most pauses in a row on one side that are longer than that. */
    private static int longestSlowRun(IntToLongFunction pauses, int direction, int count, long missedMs) {
        int longest = 0;
        int run = 0;
        for (int i = 1; i <= Math.min(count, NEIGHBOURS); i++) {
            run = pauses.applyAsLong(direction * i) > missedMs ? run + 1 : 0;
            longest = Math.max(longest, run);
        }
        return longest;
    }

    private static Side side(IntToLongFunction pauses, int direction, int count) {
        long length = pauses.applyAsLong(0);
        int recurrences = 0;
        long busy = 0;
        long between = 0;
        for (int i = 1; i <= Math.min(count, NEIGHBOURS) && recurrences < RECURRENCES; i++) {
            long pause = pauses.applyAsLong(direction * i);
            if (UsualInterval.MISSED * pause < length) {
                between += pause;
                busy += pause;
            } else if (between <= Math.min(HOUR, Math.max(length, pause))) {
                recurrences++;
                between = 0;
            } else {
                return new Side(recurrences, Integer.MAX_VALUE);
            }
        }
        return new Side(recurrences, busy);
    }

    /**
     * The gaps of a line that is known only by equal parts of time, those at its two ends included.
     *
     * @param counts the readings in each part
     * @param limitMs the silence limit of a watched sensor; else 0
     */
    public static List<Hole> inParts(long[] counts, double partMs, long limitMs) {
        int[] at = IntStream.rangeClosed(-1, counts.length).filter(i -> i < 0 || i == counts.length || counts[i] > 0).toArray();
        int filled = at.length - 2;
        long holes = IntStream.range(1, filled).filter(i -> at[i + 1] - at[i] > 1).count();
        // Then a single empty part is more than three intervals. With more holes, the readings of a part may be one burst.
        boolean isDense = filled > RECURRENCES && holes <= Math.max(1, filled / DENSE_RUN)
                && Arrays.stream(counts).sum() > (long) UsualInterval.MISSED * filled;
        return IntStream.rangeClosed(0, filled).filter(i -> at[i + 1] - at[i] > 1)
                .filter(i -> filled < 2 || isGapInParts(at, filled, i, partMs, limitMs, isDense))
                .mapToObj(i -> new Hole(at[i] + 1, at[i + 1])).toList();
    }

    /**
     * Whether the empty parts between {@code at[i]} and {@code at[i + 1]} are a gap.
     *
     * @param at the indexes of the parts that have readings, with one more before the first part and one after the last
     * @param filled how many parts have readings
     */
    private static boolean isGapInParts(int[] at, int filled, int i, double partMs, long limitMs, boolean isDense) {
        int distance = at[i + 1] - at[i];
        if (distance * partMs <= limitMs) {
            return false;
        }
        double emptyMs = (distance - 1) * partMs;
        if (limitMs > 0 && emptyMs > Math.max(limitMs, IntervalEstimator.MOST_MS)) {
            return true;
        }
        if (isDense && emptyMs >= LEAST_MS) {
            return true;
        }
        return isGap(k -> (at[i + k + 1] - at[i + k]) * Math.round(partMs), Math.max(0, i - 1), Math.max(0, filled - 1 - i));
    }
}
