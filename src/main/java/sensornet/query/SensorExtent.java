package sensornet.query;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The time range and quantities of a sensor's file, according to its time index.
 *
 * @param earliest the time of the earliest reading, in milliseconds since 1970
 * @param latest the time of the latest reading
 * @param quantities the quantities that have a value in any row
 */
public record SensorExtent(long earliest, long latest, List<String> quantities) {
    /** Returns the extent of the sensor's file, or empty if the sensor has no readings. */
    public static Optional<SensorExtent> of(SensorHistory history, String sensor, Heartbeat heartbeat) throws IOException {
        return history.extent(sensor, Long.MIN_VALUE, Long.MAX_VALUE, heartbeat)
                .map(found -> new SensorExtent(found.earliest(), found.latest(), List.copyOf(found.began().keySet())));
    }
}
