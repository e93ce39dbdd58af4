package sensornet.alarm;

import java.util.Optional;
import sensornet.logbook.LogbookEvent;

/**
 * The logbook entry that a host writes after startup.
 *
 * @param sensor the sensor of the newest row that the host had
 * @param time that row's timestamp on the sensor's clock, or 0 if there was no row
 * @param upMs how long the host had been running when it wrote this entry
 */
record HostStart(String sensor, long time, long upMs) {
    static Optional<HostStart> of(LogbookEvent event) {
        return Optional.of(new HostStart(event.field("sensor"), Alarm.longField(event, "time"), Alarm.longField(event, "up")));
    }
}
