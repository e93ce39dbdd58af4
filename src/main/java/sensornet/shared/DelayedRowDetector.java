package sensornet.shared;

import java.util.Map;
import sensornet.base.BoundedMap;

/**
 * Tells punctual rows from those that were delayed, by an election or a cut network for example. A delayed row says nothing about the
 * message that was heard just now, even if the values are equal. A row is punctual if as much time has passed since the previous row of
 * the same host and sensor as their timestamps say. So a clock is only ever compared with itself.
 */
final class DelayedRowDetector {
    private static final long JITTER_MS = 400;
    /** Clocks without NTP drift by far less than one part in this many. */
    private static final long DRIFT = 2_000;
    private static final int MOST = 4_000;

    /** The lags (arrival minus timestamp) of the previous row, and of the last punctual one. */
    private record Lags(long previous, long punctual, long at) {
    }

    private final Map<String, Lags> lags = BoundedMap.of(MOST);

    /** @param heard when its host heard it, if it is punctual */
    boolean judge(SeenRow row, long heard) {
        String key = row.host() + '|' + row.sensor();
        long lag = heard - row.millis();
        Lags before = lags.remove(key);
        boolean punctual = before == null;
        if (before != null) {
            long rounding = row.timestamp().indexOf('.') < 0 ? 1_000 : 0;
            long tolerance = JITTER_MS + rounding + Math.abs(heard - before.at) / DRIFT;
            punctual = Math.abs(lag - before.previous) <= tolerance || Math.abs(lag - before.punctual) <= tolerance;
        }
        lags.put(key, new Lags(lag, punctual ? lag : before.punctual, heard));
        return punctual;
    }
}
