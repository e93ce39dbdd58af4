package sensornet.monitor.report;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.series.HeldValues;
import sensornet.domain.series.SilenceLimit;

/** Collects a separate chart band for each probe of a sensor, so that each probe shows its own gaps. */
final class ProbeBands {
    private final ColumnMeaning meaning;
    private final LongFunction<SilenceLimit.Terms> terms;
    private final ReportPeriod period;
    private final Map<String, HeldValues> held = new HashMap<>();
    private final SortedMap<String, ChartBand> bands = new TreeMap<>();

    ProbeBands(ColumnMeaning meaning, LongFunction<SilenceLimit.Terms> terms, ReportPeriod period) {
        this.meaning = meaning;
        this.terms = terms;
        this.period = period;
    }

    /** Adds a reading. The caller must pass readings in time order, and omit any that a note excludes. */
    void add(String id, long time, double value) {
        held.computeIfAbsent(id, this::follow).add(time, value);
    }

    private HeldValues follow(String id) {
        return new HeldValues(meaning, terms, (reading, until) -> {
            long from = Math.max(reading.time(), period.from());
            long to = Math.min(until, period.to());
            if (from < to) {
                bands.computeIfAbsent(id, same -> new ChartBand(period)).add(from, to, reading.low(), reading.mean(), reading.high());
            }
        });
    }

    void finish(long now) {
        held.values().forEach(values -> values.finish(now, false));
        held.clear();
    }

    /** Returns the band of each probe that has a value in the period. */
    SortedMap<String, ChartBand> byId() {
        return bands;
    }
}
