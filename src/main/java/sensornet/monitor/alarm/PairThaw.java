package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import sensornet.monitor.alarm.judge.Excursion;
import sensornet.monitor.alarm.judge.Sample;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;

/**
 * Dates a pair's excursion from the first probe that left the range. If one probe is warm from 03:00 to 03:15 and the other from 03:10 on,
 * the freezer has been warm since 03:00. A replacement likewise continues the excursion of the probe that it replaces. A {@code Judge}
 * follows only one probe, so this class reads the history.
 */
record PairThaw(SeriesReader reader, Rule rule, Now now) {
    /** The period, in steady time, during which one out-of-range value held. */
    private record BadSpan(long from, long to) {
    }

    /** Returns the probe's excursion, extended backwards by any overlapping out-of-range periods of the sensor's probes. */
    Excursion of(WatchedSeries series, Excursion own) {
        WatchedSensor sensor = series.owner.sensor();
        if (sensor.ids().size() == 1 || own.isIntermittent()) {
            return own;
        }
        Stream<WatchedSeries> probes = sensor.isPair() ? sensor.series().stream().filter(probe -> probe.owner.isPaired())
                : sensor.allSeries().filter(probe -> probe.isUnder(rule) && handsOver(probe, series, own));
        List<BadSpan> latestFirst = probes.filter(probe -> probe.isUnder(rule))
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

    /** Returns whether the old probe's last value still held when the excursion began, and the new probe has had no good value since. */
    private boolean handsOver(WatchedSeries old, WatchedSeries next, Excursion own) {
        long last = old.newest().heard();
        if (old.owner == next.owner || own.since() > last + old.validForMs(now)) {
            return false;
        }
        List<Sample> between = samples(next, last, own.since());
        return between.stream().allMatch(sample -> sample.heard() >= own.since() || rule.isBad(sample.value()));
    }

    private List<Sample> samples(WatchedSeries probe, long from, long to) {
        List<Sample> samples = new ArrayList<>();
        reader.orElse(() -> reader.replay(probe, probe.toSensorTime(from), sample -> {
            samples.add(sample);
            return sample.heard() < to;
        }), () -> false, now);
        return samples;
    }

    /** Returns the probe's out-of-range periods, looking back only for the rule's delay. A longer excursion would have raised an alarm. */
    private List<BadSpan> badSpansBefore(long end, WatchedSeries probe) {
        List<Sample> samples = samples(probe, end - rule.forMs(), end);
        // In a pair, the other probe soon speaks for a silent one. But replacing a probe takes a while.
        long validForMs = probe.owner.isPaired() ? probe.quietMs(now) : probe.validForMs(now);
        List<BadSpan> spans = new ArrayList<>();
        for (int i = 0; i < samples.size(); i++) {
            Sample sample = samples.get(i);
            long next = i + 1 < samples.size() ? samples.get(i + 1).heard() : Now.NEVER;
            if (rule.isBad(sample.value()) && !probe.owner.wasElsewhere(sample.heard())) {
                spans.add(new BadSpan(sample.heard(), Math.min(next, sample.heard() + validForMs)));
            }
        }
        return spans;
    }
}
