package sensornet.monitor.alarm.book;

import java.util.Optional;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Now;
import sensornet.replication.logbook.LogbookEvent;

/**
 * The logbook entry that a host writes after startup. If its wall clock is set soon afterwards, the host rewrites the entry, so that the
 * entry's timestamp is right.
 *
 * @param sensor the sensor of the newest row that the host had
 * @param time that row's timestamp on the sensor's clock, or 0 if there was no row
 * @param upMs how long the host had been running when it wrote this entry
 * @param firstClock the logical clock of this startup's first entry, which a rewritten entry keeps
 */
public record HostStart(String sensor, long time, long upMs, long firstClock) {
    static final String KIND = "alarm.start";
    public static final String FIRST_CLOCK = "first";

    static Optional<HostStart> of(LogbookEvent event) {
        long firstClock = isRewritten(event) ? Alarm.longField(event, FIRST_CLOCK) : event.clock();
        return Optional.of(new HostStart(event.field("sensor"), Alarm.longField(event, "time"), Alarm.longField(event, "up"), firstClock));
    }

    public static boolean isRewritten(LogbookEvent event) {
        return !event.field(FIRST_CLOCK).isEmpty();
    }

    /** Returns the steady time at which the entry's host started. */
    public static long startedAt(LogbookEntry<HostStart> entry, Now now) {
        return entry.at(now) - entry.value().upMs();
    }
}
