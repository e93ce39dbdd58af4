package sensornet.query;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * What a sensor's file holds, according to its time index.
 *
 * @param earliest the least time of its readings, in milliseconds since 1970
 * @param latest the greatest
 * @param quantities those that have a value in any row
 */
public record SensorExtent(long earliest, long latest, List<String> quantities) {
    /** Empty if the sensor has no readings. */
    public static Optional<SensorExtent> of(SensorHistory history, String sensor, Heartbeat heartbeat) throws IOException {
        return history.extent(sensor, Long.MIN_VALUE, Long.MAX_VALUE, heartbeat)
                .map(found -> new SensorExtent(found.earliest(), found.latest(), List.copyOf(found.began().keySet())));
    }
}
