package sensornet.monitor.export;

import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.domain.series.Figures;
import sensornet.domain.series.Totals;
import sensornet.monitor.query.Selection;

/** Writes one row per interval, with statistics of its readings. Excluded readings are counted in a separate column. */
final class IntervalRows {
    /** Longer runs of empty rows are omitted, so that one reading wrongly dated 1970 does not add millions of rows. */
    static final int MAX_EMPTY = 10_000;

    private IntervalRows() {
    }

    static List<String> titles(NamedSensor sensor, ExportRequest request) {
        List<String> titles = new ArrayList<>();
        for (String quantity : sensor.quantities()) {
            QuantityTitle title = QuantityTitle.of(quantity, request.scale());
            request.statistics().forEach(each -> titles.add(sensor.name() + " " + (each == Statistic.COUNT ? title.label() + " count"
                    : title.with(each.word()))));
        }
        if (sensor.hasExclusions()) {
            titles.add(sensor.name() + " excluded readings");
        }
        return titles;
    }

    static void write(ExportRequest request, RecordView view, List<SensorRows> sensors, List<TimeWeights> weights,
            TableSink sink) throws IOException {
        long first = request.from().orElse(nextReading(sensors, Map.of()));
        if (first == Long.MAX_VALUE) {
            return;
        }
        LocalDate firstDay = LocalDate.ofInstant(Instant.ofEpochMilli(first), request.zone());
        Intervals intervals = new Intervals(request.everyMs(), request.zone(), firstDay);
        List<Exclusions> exclusions = sensors.stream().map(rows -> new Exclusions(rows.sensor())).toList();
        Map<NamedSensor, SummedIntervals> summed =
                SummedIntervals.of(request, view, sensors.stream().map(SensorRows::sensor).toList(), intervals, first);
        List<String> cells = new ArrayList<>();
        long start = intervals.start(first);
        while (start < request.end()) {
            long next = nextReading(sensors, summed);
            boolean isFar = (Math.min(next, request.end()) - (double) start) / request.everyMs() > MAX_EMPTY;
            if (isFar && next == Long.MAX_VALUE) {
                return;
            }
            start = isFar ? intervals.start(next) : start;
            long end = intervals.end(start);
            cells.clear();
            Iterator<TimeWeights> columns = weights.iterator();
            Selection.Span span = new Selection.Span(Math.max(start, request.start()), Math.min(end, request.end()));
            for (int i = 0; i < sensors.size(); i++) {
                SummedIntervals sums = summed.get(sensors.get(i).sensor());
                Optional<List<Totals>> totals = sums == null ? Optional.empty() : sums.take(span.to());
                if (totals.isPresent()) {
                    totals.get().forEach(each -> addCells(each, Double.NaN, request.statistics(), cells));
                } else {
                    sensors.get(i).skipTo(span.from()); // Skip the readings of earlier intervals that SummedIntervals covered.
                    summarize(sensors.get(i), exclusions.get(i), columns, span, request.statistics(), cells);
                }
            }
            sink.row(Instant.ofEpochMilli(start), cells);
            start = end;
        }
    }

    private static long nextReading(List<SensorRows> sensors, Map<NamedSensor, SummedIntervals> summed) {
        return sensors.stream().mapToLong(rows -> summed.containsKey(rows.sensor()) ? summed.get(rows.sensor()).time() : rows.time())
                .min().orElse(Long.MAX_VALUE);
    }

    private static void addCells(Totals totals, double timeMean, List<Statistic> statistics, List<String> cells) {
        for (Statistic statistic : statistics) {
            cells.add(switch (statistic) {
                case MEAN -> CellText.mean(totals.mean(), totals.decimals());
                case TIME_MEAN -> CellText.mean(timeMean, totals.decimals());
                case MIN -> CellText.number(totals.min());
                case MAX -> CellText.number(totals.max());
                case COUNT -> Long.toString(totals.count());
            });
        }
    }

    private static void summarize(SensorRows rows, Exclusions exclusions, Iterator<TimeWeights> weights, Selection.Span span,
            List<Statistic> statistics, List<String> cells) throws IOException {
        Figures[] sums = new Figures[rows.sensor().quantities().size()];
        Arrays.setAll(sums, q -> new Figures(span.to() - span.from()));
        int[] decimals = new int[sums.length];
        long excluded = 0;
        for (; rows.time() < span.to(); rows.advance()) {
            if (exclusions.contains(rows.time())) {
                excluded++;
                continue;
            }
            for (int q = 0; q < sums.length; q++) {
                double value = rows.value(q);
                if (!Double.isNaN(value)) {
                    sums[q].reading(rows.time(), value);
                    decimals[q] = Totals.decimalsOf(value, decimals[q]);
                }
            }
        }
        for (int q = 0; q < sums.length; q++) {
            int heldDecimals = weights.hasNext() ? weights.next().addTo(sums[q], span.from(), span.to()) : 0;
            Figures sum = sums[q];
            addCells(new Totals(sum.readings(), sum.mean(), sum.min(), sum.max(), sum.readings() > 0 ? decimals[q] : heldDecimals),
                    sum.timeMean(), statistics, cells);
        }
        if (rows.sensor().hasExclusions()) {
            cells.add(excluded == 0 ? "" : Long.toString(excluded));
        }
    }
}
