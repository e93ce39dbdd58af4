package sensornet.query;

import java.util.Arrays;
import sensornet.csvfile.SensorFile;

/**
 * How often a sensor sends readings, from the times of the newest ones. At most a fifth of the intervals are longer than
 * the usual interval, so neither an outage nor a burst changes it. If the last interval is longer, that one is used, so
 * that a sensor which has become slower does not look as if it had stopped.
 *
 * @param heard time of the newest reading, in milliseconds since the epoch
 * @param usualMillis the usual interval; -1 if it is not known, because all readings have one time
 */
public record Pace(long heard, long usualMillis) {
    /** A group that changes its leader delivers nothing for a moment. That must not look as if a fast sensor had stopped. */
    static final long LEAST_MILLIS = 5_000;
    private static final int INTERVALS = 3;

    /** @param times in any order; {@link SensorFile#NO_TIME} is ignored */
    static Pace of(long[] times) {
        long[] sorted = Arrays.stream(times).filter(t -> t != SensorFile.NO_TIME).sorted().distinct().toArray();
        int n = sorted.length - 1;
        if (n <= 0) {
            return new Pace(n < 0 ? 0 : sorted[0], -1);
        }
        long[] intervals = new long[n];
        for (int i = 0; i < n; i++) {
            intervals[i] = sorted[i + 1] - sorted[i];
        }
        long last = intervals[n - 1];
        Arrays.sort(intervals);
        return new Pace(sorted[n], Math.max(last, intervals[n - 1 - n / 5]));
    }

    /** Whether nothing has come for more than three usual intervals. */
    boolean isQuiet(long now) {
        return usualMillis >= 0 && now - heard > Math.max(LEAST_MILLIS, INTERVALS * usualMillis);
    }
}
