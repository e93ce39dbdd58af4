package sensornet.alarm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Dates a pair's excursion from the first probe that left the range. If one probe is warm from 03:00 to 03:15 and the other from 03:10 on,
 * the freezer has been warm since 03:00. A {@link Judge} follows only one probe, so this class reads the history.
 */
record PairThaw(SeriesReader reader, Rule rule, Now now) {
    /** The period, in steady time, during which one out-of-range value held. */
    private record BadSpan(long from, long to) {
    }

    /** Returns the probe's excursion, extended backwards by any overlapping out-of-range periods of the pair's probes. */
    Excursion of(WatchedSeries series, Excursion own) {
        WatchedSensor sensor = series.owner.sensor();
        if (!sensor.isPair() || own.isIntermittent()) {
            return own;
        }
        List<BadSpan> latestFirst = sensor.series().stream().filter(probe -> probe.owner.isPaired() && probe.isUnder(rule))
                .flatMap(probe -> badSpansBefore(own.since(), probe).stream())
                .sorted(Comparator.comparingLong(BadSpan::from).reversed()).toList();
        long since = own.since();
        for (BadSpan span : latestFirst) {
            if (span.to() >= since) {
                since = Math.min(since, span.from());
            }
        }
        return new Excursion(own.first(), own.last(), own.worst(), since, own.end(), own.neededMs(), false);
    }

    /** Returns the probe's out-of-range periods, looking back only for the rule's delay. A longer excursion would have raised an alarm. */
    private List<BadSpan> badSpansBefore(long end, WatchedSeries probe) {
        List<Sample> samples = new ArrayList<>();
        reader.orElse(() -> reader.replay(probe, probe.toSensorTime(end - rule.forMs()), sample -> {
            samples.add(sample);
            return sample.heard() < end;
        }), () -> false, now);
        long validForMs = probe.quietMs(now);
        List<BadSpan> spans = new ArrayList<>();
        for (int i = 0; i < samples.size(); i++) {
            Sample sample = samples.get(i);
            long next = i + 1 < samples.size() ? samples.get(i + 1).heard() : Now.NEVER;
            if (rule.isBad(sample.value())) {
                spans.add(new BadSpan(sample.heard(), Math.min(next, sample.heard() + validForMs)));
            }
        }
        return spans;
    }
}
