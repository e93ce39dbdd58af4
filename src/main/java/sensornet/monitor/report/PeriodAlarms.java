package sensornet.monitor.report;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sensornet.domain.choice.SensorOrigins;
import sensornet.domain.series.ValidityPeriod;
import sensornet.monitor.alarm.book.AlarmRecords;
import sensornet.monitor.alarm.book.AlarmRecords.PastAlarm;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.export.NamedSensor;
import sensornet.monitor.query.Selection.Span;
import sensornet.monitor.report.Excursions.Excursion;
import sensornet.monitor.timeline.PastRules;

/** The alarms open during a report period: the selected sensors' alarms, and host or group outages that can explain gaps. */
final class PeriodAlarms {
    static final int MAX_ALARMS = 4_000;
    /** How long after the start of a gap an outage may begin and still explain it. A missing host is detected with some delay. */
    private static final long DETECTION_DELAY_MS = 5 * 60_000;

    private final List<PastAlarm> alarms;
    private final boolean isTruncated;
    /** The history of which host read which sensor id. Loaded only if an alarm names a host. */
    private final List<ValidityPeriod> origins;

    PeriodAlarms(ReportSource source, List<NamedSensor> sensors, ReportPeriod period) {
        Set<String> ids = sensors.stream().flatMap(sensor -> sensor.ids().stream()).collect(Collectors.toSet());
        Predicate<PastAlarm> reachesPeriod = past -> end(past) > period.from();
        Predicate<Alarm> isWanted = alarm -> (ids.contains(alarm.source().sensor()) || isOutage(alarm)) && start(alarm) < period.to();
        List<PastAlarm> last = AlarmRecords.outlines(source.logbook(), isWanted, MAX_ALARMS, reachesPeriod);
        isTruncated = last.size() == MAX_ALARMS && start(last.get(0).alarm()) > period.from();
        Set<String> carriedOver = suppressedAt(period.from(), last, source);
        alarms = last.stream().map(past -> past.endedUnless(source.isCurrentAlarm()))
                .filter(past -> reachesPeriod.test(past) || carriedOver.contains(past.alarm().id())).toList();
        boolean namesHost = alarms.stream().anyMatch(past -> !past.alarm().source().host().isEmpty());
        origins = namesHost ? ValidityPeriod.all(source.logbook(), Set.of(SensorOrigins.MEMO), source.now()) : List.of();
    }

    /**
     * Returns the ids of the limit alarms that were never raised, and whose acknowledgement was still in the logbook at that time. Their
     * end is not recorded, so they may belong to an excursion that was under way then.
     */
    private static Set<String> suppressedAt(long time, List<PastAlarm> all, ReportSource source) {
        Set<String> ids = all.stream().filter(past -> past.raised() == 0 && past.ending() == null).map(PastAlarm::alarm)
                .filter(alarm -> alarm.source().kind() == Alarm.Kind.LIMIT).map(Alarm::id).collect(Collectors.toSet());
        if (ids.isEmpty()) {
            return ids;
        }
        return ValidityPeriod.all(source.logbook(), Set.of("alarm.ack"), source.now()).stream().filter(ack -> ack.contains(time))
                .map(ack -> ack.put().key()).filter(ids::contains).collect(Collectors.toSet());
    }

    /** Returns whether the alarm reports a missing host, or that the whole group recorded nothing. */
    private static boolean isOutage(Alarm alarm) {
        return alarm.source().sensor().isEmpty() && alarm.source().kind() != Alarm.Kind.DISK;
    }

    /** Returns when the alarm's condition began. Limit alarms use the sensor's clock if possible, to line up with the readings. */
    static long start(Alarm alarm) {
        return alarm.source().kind() == Alarm.Kind.LIMIT && alarm.evidence().from() != 0 ? alarm.evidence().from() : alarm.since();
    }

    static long end(PastAlarm past) {
        return past.ending() == null ? Long.MAX_VALUE : start(past.alarm()) + Math.max(1, past.ending().lastedMs());
    }

    /** Returns whether early alarms of the period may have been omitted because of {@link #MAX_ALARMS}. */
    boolean isTruncated() {
        return isTruncated;
    }

    List<PastAlarm> of(NamedSensor sensor) {
        return alarms.stream().filter(past -> sensor.life().stints().stream().anyMatch(stint -> stint.id()
                .equals(past.alarm().source().sensor()) && stint.overlaps(start(past.alarm()), end(past)))).toList();
    }

    /** Returns the sensor's own silence alarms that overlap the gap. */
    List<PastAlarm> aboutSilence(NamedSensor sensor, Span gap) {
        return of(sensor).stream().filter(past -> overlapMs(past, gap) > 0)
                .filter(past -> past.alarm().source().kind() == Alarm.Kind.SILENT || past.alarm().source().kind() == Alarm.Kind.QUIET)
                .toList();
    }

    /** Returns the outage of the sensor's host or of the group that was under way as the gap began and covers at least half of it. */
    Optional<PastAlarm> causeOf(NamedSensor sensor, Span gap) {
        Predicate<PastAlarm> coversGap = past -> start(past.alarm()) <= gap.from() + DETECTION_DELAY_MS && mayCoverHalf(past, gap);
        Predicate<PastAlarm> hitsSensor =
                past -> past.alarm().source().host().isEmpty() || wasReadBy(past.alarm().source().host(), sensor, gap.from());
        return alarms.stream().filter(past -> isOutage(past.alarm())).filter(coversGap).filter(hitsSensor)
                .max(Comparator.comparingLong(past -> start(past.alarm())));
    }

    /** An alarm that was never raised may have lasted longer than is known. */
    private static boolean mayCoverHalf(PastAlarm past, Span gap) {
        return past.raised() == 0 ? overlapMs(past, gap) > 0 : 2 * overlapMs(past, gap) >= Silences.length(gap);
    }

    private boolean wasReadBy(String host, NamedSensor sensor, long time) {
        return origins.stream().filter(origin -> origin.contains(time) && sensor.ids().contains(origin.put().key()))
                .anyMatch(origin -> origin.put().field("host").equals(host));
    }

    private static long overlapMs(PastAlarm past, Span gap) {
        return Math.min(end(past), gap.to()) - Math.max(start(past.alarm()), gap.from());
    }

    /** Returns the limit alarms in {@code ofSensor} that overlap the excursion and concern its quantity. */
    static List<PastAlarm> about(List<PastAlarm> ofSensor, QuantitySummary summary, Excursion excursion, ReportPeriod period)
            throws IOException {
        PastRules rules = summary.sensor().life().rules();
        boolean isCarriedOver = excursion.start() == period.from();
        return ofSensor.stream().filter(past -> past.alarm().source().kind() == Alarm.Kind.LIMIT)
                .filter(past -> start(past.alarm()) < excursion.end() && (isCarriedOver || end(past) > excursion.start()))
                .filter(past -> rules.columns(past.alarm().source().quantity(), excursion.end()).containsKey(summary.quantity())).toList();
    }
}
