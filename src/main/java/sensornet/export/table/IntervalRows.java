package sensornet.export.table;

import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/** A row for each interval, with statistics of its readings. Excluded readings are counted in a column of their own. */
final class IntervalRows {
    /** A longer run of empty rows is left out: one reading of a clock that stood at 1970 must not add millions. */
    static final int MAX_EMPTY = 10_000;

    private IntervalRows() {
    }

    static List<String> titles(NamedSensor sensor, List<Statistic> statistics) {
        List<String> titles = new ArrayList<>();
        for (String quantity : sensor.quantities()) {
            QuantityTitle title = QuantityTitle.of(quantity);
            statistics.forEach(each -> titles.add(sensor.name() + " " + (each == Statistic.COUNT ? title.label() + " count"
                    : title.with(each.word()))));
        }
        if (sensor.hasExclusions()) {
            titles.add(sensor.name() + " excluded readings");
        }
        return titles;
    }

    static void write(ExportRequest request, List<SensorRows> sensors, TableSink sink) throws IOException {
        long first = request.from().orElse(nextReading(sensors));
        if (first == Long.MAX_VALUE) {
            return;
        }
        LocalDate firstDay = LocalDate.ofInstant(Instant.ofEpochMilli(first), request.zone());
        Intervals intervals = new Intervals(request.everyMs(), request.zone(), firstDay);
        List<Exclusions> exclusions = sensors.stream().map(rows -> new Exclusions(rows.sensor())).toList();
        List<String> cells = new ArrayList<>();
        long start = intervals.start(first);
        while (start < request.end()) {
            long next = nextReading(sensors);
            boolean isFar = (Math.min(next, request.end()) - (double) start) / request.everyMs() > MAX_EMPTY;
            if (isFar && next == Long.MAX_VALUE) {
                return;
            }
            start = isFar ? intervals.start(next) : start;
            long end = intervals.end(start);
            cells.clear();
            for (int i = 0; i < sensors.size(); i++) {
                summarize(sensors.get(i), exclusions.get(i), end, request.statistics(), cells);
            }
            sink.row(Instant.ofEpochMilli(start), cells);
            start = end;
        }
    }

    private static long nextReading(List<SensorRows> sensors) {
        return sensors.stream().mapToLong(SensorRows::time).min().orElse(Long.MAX_VALUE);
    }

    private static void summarize(SensorRows rows, Exclusions exclusions, long end, List<Statistic> statistics, List<String> cells)
            throws IOException {
        DoubleSummaryStatistics[] sums = new DoubleSummaryStatistics[rows.sensor().quantities().size()];
        Arrays.setAll(sums, q -> new DoubleSummaryStatistics());
        int[] decimals = new int[sums.length];
        long excluded = 0;
        for (; rows.time() < end; rows.advance()) {
            if (exclusions.contains(rows.time())) {
                excluded++;
                continue;
            }
            for (int q = 0; q < sums.length; q++) {
                double value = rows.value(q);
                if (!Double.isNaN(value)) {
                    sums[q].accept(value);
                    decimals[q] = CellText.decimals(value, decimals[q]);
                }
            }
        }
        for (int q = 0; q < sums.length; q++) {
            for (Statistic statistic : statistics) {
                cells.add(switch (statistic) {
                    case MEAN -> sums[q].getCount() == 0 ? "" : CellText.mean(sums[q].getAverage(), decimals[q]);
                    case MIN -> CellText.number(sums[q].getMin());
                    case MAX -> CellText.number(sums[q].getMax());
                    case COUNT -> Long.toString(sums[q].getCount());
                });
            }
        }
        if (rows.sensor().hasExclusions()) {
            cells.add(excluded == 0 ? "" : Long.toString(excluded));
        }
    }
}
