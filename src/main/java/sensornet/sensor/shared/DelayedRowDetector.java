package sensornet.sensor.shared;

import java.util.Map;
import sensornet.base.BoundedMap;

/**
 * Detects rows that were delayed, for example by an election or a network partition. A delayed row is not evidence about a message that was
 * just received, even if the values are equal. A row is <em>punctual</em> if the time since the previous row of the same host and sensor
 * matches the difference of their timestamps. The hosts' clocks therefore need not agree.
 */
final class DelayedRowDetector {
    private static final long JITTER_MS = 400;
    /** Allows 1 ms of clock drift per this many milliseconds, which is far more than a clock without NTP drifts. */
    private static final long DRIFT = 2_000;
    private static final int MAX_TRACKED = 4_000;
    /** Rows that arrive within this time may have been delayed together. */
    private static final long BURST_MS = 2_000;

    /**
     * The lags (arrival minus timestamp, in ms) of the previous row and the last punctual row, and the previous row's arrival.
     *
     * @param punctualSince the arrival of the first row with the lag of the last punctual row
     */
    private record Lags(long previous, long punctual, long at, long punctualSince) {
    }

    private final Map<String, Lags> lags = BoundedMap.of(MAX_TRACKED);

    /**
     * Updates the stored lags, and returns whether the row is punctual.
     *
     * @param heard the local steady time at which the row's host received the message, assuming that the row was not delayed
     */
    boolean checkPunctual(SeenRow row, long heard) {
        String key = key(row);
        long lag = heard - row.millis();
        Lags before = lags.remove(key);
        boolean punctual = before == null;
        long since = heard;
        if (before != null) {
            long rounding = row.timestamp().indexOf('.') < 0 ? 1_000 : 0;
            long tolerance = JITTER_MS + rounding + Math.abs(heard - before.at) / DRIFT;
            boolean hasKnownLag = Math.abs(lag - before.punctual) <= tolerance;
            punctual = hasKnownLag || Math.abs(lag - before.previous) <= tolerance;
            since = punctual && !hasKnownLag ? before.at : before.punctualSince;
        }
        lags.put(key, new Lags(lag, punctual ? lag : before.punctual, heard, since));
        return punctual;
    }

    /**
     * Like {@link #checkPunctual}, but also requires that the lag has lasted. After a restart, a pause or a stall, a sensor's first row
     * may be old, and so may a whole burst of rows.
     */
    boolean checkSteady(SeenRow row, long heard) {
        return checkPunctual(row, heard) && heard - lags.get(key(row)).punctualSince > BURST_MS;
    }

    private static String key(SeenRow row) {
        return row.host() + '|' + row.sensor();
    }
}
