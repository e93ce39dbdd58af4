package sensornet.monitor.report;

import java.util.List;
import java.util.Set;
import sensornet.domain.series.ValidityPeriod;
import sensornet.monitor.export.NamedSensor;
import sensornet.replication.logbook.Logbook;

/**
 * A period in which a user suppressed alarms. It explains why an excursion raised no alarm, but affects no statistic.
 *
 * @param subject a sensor id or pattern
 * @param isOfOneAlarm whether only one alarm was snoozed, so that the sensor could still raise others
 * @param comment the user's reason, or an empty string
 */
record Snooze(String subject, boolean isOfOneAlarm, long from, long to, String author, String comment) {
    /** Returns the snoozes that overlap the period. */
    static List<Snooze> all(Logbook logbook, ReportPeriod period, long now) {
        return ValidityPeriod.all(logbook, Set.of("alarm.snooze"), now).stream()
                .filter(each -> each.put().field("length").matches("\\d{1,18}"))
                .map(Snooze::of).filter(snooze -> snooze.overlaps(period.from(), period.to())).toList();
    }

    private static Snooze of(ValidityPeriod validity) {
        String sensor = validity.put().field("sensor");
        return new Snooze(sensor.isEmpty() ? validity.put().key() : sensor, !sensor.isEmpty(), validity.from(),
                Math.min(validity.to(), validity.from() + Long.parseLong(validity.put().field("length"))), validity.put().author(),
                validity.put().field("comment"));
    }

    boolean overlaps(long start, long end) {
        return from < end && to > start;
    }

    /**
     * Returns whether this snooze overlaps the span and suppressed all of the sensor's alarms during the overlap. The pattern is matched
     * against the sensor's name and ids at that time, so a later rename has no effect.
     */
    boolean suppressedAllOf(NamedSensor sensor, long start, long end) {
        return !isOfOneAlarm && overlaps(start, end) && sensor.life().wasMeant(subject, Math.max(from, start))
                && sensor.life().wasMeant(subject, Math.min(to, end) - 1);
    }

    boolean isOf(NamedSensor sensor) {
        return sensor.life().wasMeant(subject, from) || sensor.life().wasMeant(subject, to - 1);
    }
}
