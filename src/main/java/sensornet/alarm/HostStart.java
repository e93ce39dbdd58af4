package sensornet.alarm;

import java.util.Optional;
import sensornet.logbook.LogbookEvent;

/**
 * What a host writes into the logbook when it has started.
 *
 * @param sensor of the newest row that the host had
 * @param time of that row, on the sensor's clock; 0 without one
 * @param upMs for how long the host had run when it wrote this
 */
record HostStart(String sensor, long time, long upMs) {
    static Optional<HostStart> of(LogbookEvent event) {
        return Optional.of(new HostStart(event.field("sensor"), Alarm.whole(event, "time"), Alarm.whole(event, "up")));
    }
}
