package sensornet.report;

import java.util.List;
import java.util.Set;
import sensornet.export.table.NamedSensor;
import sensornet.internal.past.ValidityPeriod;
import sensornet.logbook.Logbook;

/**
 * A time in which somebody held alarms back. It explains an excursion without an alarm, and changes no figure.
 *
 * @param subject an id or a pattern
 * @param isOfOneAlarm the sensor's other alarms could still ring
 * @param comment why, or empty
 */
record Snooze(String subject, boolean isOfOneAlarm, long from, long to, String author, String comment) {
    /** Those that touch the period. */
    static List<Snooze> all(Logbook logbook, ReportPeriod period, long now) {
        return ValidityPeriod.all(logbook, Set.of("alarm.snooze"), now).stream()
                .filter(each -> each.put().field("length").matches("\\d{1,18}"))
                .map(Snooze::of).filter(snooze -> snooze.touches(period.from(), period.to())).toList();
    }

    private static Snooze of(ValidityPeriod validity) {
        String sensor = validity.put().field("sensor");
        return new Snooze(sensor.isEmpty() ? validity.put().key() : sensor, !sensor.isEmpty(), validity.from(),
                Math.min(validity.to(), validity.from() + Long.parseLong(validity.put().field("length"))), validity.put().author(),
                validity.put().field("comment"));
    }

    boolean touches(long start, long end) {
        return from < end && to > start;
    }

    /** Whether it held back all alarms of the sensor in its part of that time. A name that came to fit its pattern later does not count. */
    boolean heldAllOf(NamedSensor sensor, long start, long end) {
        return !isOfOneAlarm && touches(start, end) && sensor.life().wasMeant(subject, Math.max(from, start))
                && sensor.life().wasMeant(subject, Math.min(to, end) - 1);
    }

    boolean isOf(NamedSensor sensor) {
        return sensor.life().wasMeant(subject, from) || sensor.life().wasMeant(subject, to - 1);
    }
}
