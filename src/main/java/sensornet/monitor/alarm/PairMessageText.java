package sensornet.monitor.alarm;

import java.util.List;
import java.util.stream.Stream;
import sensornet.monitor.alarm.rule.Sentences;
import sensornet.monitor.alarm.rule.Wording;

/** Builds the part of an alarm message that describes the other probes of a redundant pair. That part is empty for a single probe. */
final class PairMessageText {
    private PairMessageText() {
    }

    /** Describes the values of the pair's other probes, such as "; its probe lab2 is at -20 °C". */
    static Wording otherValues(WatchedSeries series, Assessment result) {
        WatchedSensor sensor = series.owner.sensor();
        return sensor.isPair() ? values(sensor.otherProbes(series), result) : Wording.of("");
    }

    static Wording values(Stream<WatchedSeries> probes, Assessment result) {
        return probes.filter(probe -> probe.newest() != null).map(probe -> value(probe, result)).reduce(Wording.of(""), Wording::then);
    }

    private static Wording value(WatchedSeries series, Assessment result) {
        Wording start = Wording.of("; its probe " + series.owner.id);
        return series.isReporting(result.now) ? start.then(Wording.IS).thenValue(at(series, result), series.measuredAt())
                : start.then(" is silent, and was last " + at(series, result));
    }

    static String at(WatchedSeries series, Assessment result) {
        return Sentences.at(series.newest().value(), series.rules().quantity(), result.scale);
    }

    static Wording coverageNote(WatchedSeries stopped, List<WatchedSeries> others) {
        WatchedSensor sensor = stopped.owner.sensor();
        long giving = sensor.allSeries().filter(series -> series.rules() == stopped.rules() && series.exists()).count();
        if (!sensor.isPair() || giving < 2) {
            return Wording.of(""); // Only probes of the same quantity count: a thermometer cannot back up a door contact.
        }
        if (others.isEmpty()) {
            return Wording.of(". No other probe reports, so " + sensor.name).then(Wording.IS).then("unwatched");
        }
        return Wording.of(". The other probe still watches");
    }
}
