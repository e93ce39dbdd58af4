package sensornet.monitor.query;

import sensornet.domain.series.UsualInterval;

/**
 * How often a sensor sends readings.
 *
 * @param heard time of the newest reading, in milliseconds since the epoch
 * @param usualMillis the usual interval; -1 if it is not known, because all readings have one time
 */
public record Pace(long heard, long usualMillis) {
    /** Whether nothing has come for more than three usual intervals. */
    boolean isQuiet(long now) {
        return usualMillis >= 0 && now - heard > UsualInterval.quietAfter(usualMillis);
    }
}
