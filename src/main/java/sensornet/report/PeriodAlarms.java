package sensornet.report;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sensornet.alarm.Alarm;
import sensornet.alarm.AlarmRecords;
import sensornet.alarm.AlarmRecords.PastAlarm;
import sensornet.export.table.NamedSensor;
import sensornet.internal.timeline.PastRules;
import sensornet.logbook.Logbook;
import sensornet.report.Excursions.Excursion;

/** The alarms of some sensors that were open in a period. */
final class PeriodAlarms {
    static final int MAX_ALARMS = 4_000;

    private final List<PastAlarm> alarms;
    private final boolean isCut;

    PeriodAlarms(Logbook logbook, List<NamedSensor> sensors, ReportPeriod period) {
        Set<String> ids = sensors.stream().flatMap(sensor -> sensor.ids().stream()).collect(Collectors.toSet());
        Predicate<PastAlarm> reachesPeriod = past -> end(past) > period.from();
        List<PastAlarm> last = AlarmRecords.outlines(logbook, alarm -> ids.contains(alarm.source().sensor()) && start(alarm) < period.to(),
                MAX_ALARMS, reachesPeriod);
        isCut = last.size() == MAX_ALARMS && start(last.get(0).alarm()) > period.from();
        alarms = last.stream().filter(reachesPeriod).toList();
    }

    /** On the sensor's clock where that is known, as the readings are. */
    static long start(Alarm alarm) {
        return alarm.source().kind() == Alarm.Kind.LIMIT && alarm.evidence().from() != 0 ? alarm.evidence().from() : alarm.since();
    }

    private static long end(PastAlarm past) {
        return past.ending() == null ? Long.MAX_VALUE : start(past.alarm()) + Math.max(1, past.ending().lastedMs());
    }

    /** Whether there were more than are kept. */
    boolean isCut() {
        return isCut;
    }

    List<PastAlarm> of(NamedSensor sensor) {
        return alarms.stream().filter(past -> sensor.life().stints().stream().anyMatch(stint -> stint.id()
                .equals(past.alarm().source().sensor()) && stint.overlaps(start(past.alarm()), end(past)))).toList();
    }

    /** Those of a sensor's alarms that were about this excursion. */
    static List<PastAlarm> about(List<PastAlarm> ofSensor, QuantitySummary summary, Excursion excursion) throws IOException {
        PastRules watch = summary.sensor().life().rules();
        return ofSensor.stream().filter(past -> past.alarm().source().kind() == Alarm.Kind.LIMIT
                && start(past.alarm()) < excursion.end() && end(past) > excursion.start()
                && watch.columns(past.alarm().source().quantity(), excursion.end()).containsKey(summary.quantity())).toList();
    }
}
