package sensornet.sensor.imports.plan;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import sensornet.sensor.imports.cell.NumberText;
import sensornet.sensor.imports.file.TextRecord;
import sensornet.sensor.source.Quantity;

/** Examines how times and measurements continue where a column's value changes, which shows whether another sensor's rows begin there. */
final class SeriesBreaks {
    /** A larger change of temperature from one row to the next suggests another logger. */
    private static final double JUMP_DEGREES = 5;

    private final TableSurvey table;
    private final RowTime time;

    SeriesBreaks(TableSurvey table, RowTime time) {
        this.table = table;
        this.time = time;
    }

    /** Whether the time repeats or goes back in at least half of the column's first few changes. */
    boolean timeStalls(ColumnSurvey column) {
        long stalls = column.steps().stream().filter(this::timeStalls).count();
        return stalls > 0 && 2 * stalls >= column.steps().size();
    }

    boolean timeStalls(ColumnSurvey.Step step) {
        long before = time.roughTime(step.before());
        long after = time.roughTime(step.after());
        return before != RowTime.NONE && after != RowTime.NONE && (time.isDescending() ? after >= before : after <= before);
    }

    /** Whether the time goes back at half of the column's changes or more. An equal time does not count, since a note may repeat it. */
    boolean timeRestarts(ColumnSurvey column) {
        long restarts = column.boundaries().stream()
                .filter(step -> timeStalls(step) && time.roughTime(step.before()) != time.roughTime(step.after())).count();
        return 2 * restarts >= column.boundaries().size();
    }

    /** Whether a temperature jumps where the column changes, and stays away until the next change. An opened door only causes a spike. */
    boolean temperatureJumps(ColumnSurvey column) {
        List<ColumnSurvey.Step> starts = column.boundaries();
        List<ColumnSurvey.Step> ends = new ArrayList<>();
        for (int i = 0; i < starts.size(); i++) {
            TextRecord end = i + 1 < starts.size() ? starts.get(i + 1).before() : table.lastRow();
            if (!end.equals(starts.get(i).after())) {
                ends.add(new ColumnSurvey.Step(starts.get(i).before(), end));
            }
        }
        return temperatures().stream().anyMatch(each -> meanChange(each, starts) > JUMP_DEGREES && meanChange(each, ends) > JUMP_DEGREES);
    }

    private List<ColumnSurvey> temperatures() {
        return table.columns().stream().filter(ColumnSurvey::isNumbers)
                .filter(column -> Measure.of(column.title().text(), "").quantity() == Quantity.TEMPERATURE).toList();
    }

    /**
     * Whether times and measurements continue smoothly where the column changes, for example from "sunny" to "cloudy". Times alone are not
     * enough: a thermometer that is carried from room to room also has increasing times, but its values jump.
     */
    boolean isOneSeries(ColumnSurvey column) {
        List<ColumnSurvey> numbers = table.columns().stream().filter(ColumnSurvey::isNumbers).toList();
        List<ColumnSurvey> temperatures = temperatures();
        List<TextRecord> rows = table.sample();
        List<ColumnSurvey.Step> within = IntStream.range(1, rows.size()).mapToObj(i -> new ColumnSurvey.Step(rows.get(i - 1), rows.get(i)))
                .filter(step -> step.before().cell(column.index()).equals(step.after().cell(column.index()))).toList();
        return column.steps().stream().noneMatch(this::timeStalls) && (temperatures.isEmpty() ? numbers : temperatures).stream()
                .noneMatch(measured -> meanChange(measured, column.steps()) > 2 * meanChange(measured, within));
    }

    boolean changesEveryRow(ColumnSurvey column) {
        return column.changes() == table.rows() - 1;
    }

    /** Whether each name in the column has a clearly separate range of measurements, as a freezer and a refrigerator do. */
    boolean separatesValues(ColumnSurvey column, List<ColumnSurvey> free) {
        return free.stream().filter(other -> other.isNumbers() && Measure.isKnown(other.title().text())).anyMatch(measured -> {
            Map<String, DoubleSummaryStatistics> ranges = new HashMap<>();
            for (TextRecord row : table.sample()) {
                Optional.ofNullable(NumberText.parse(row.cell(measured.index()))).ifPresent(number ->
                        ranges.computeIfAbsent(row.cell(column.index()), name -> new DoubleSummaryStatistics()).accept(number.value()));
            }
            double widest = ranges.values().stream().mapToDouble(range -> range.getMax() - range.getMin()).max().orElse(0);
            return ranges.size() > 1 && ranges.values().stream().allMatch(one -> ranges.values().stream()
                    .allMatch(other -> one == other || Math.abs(one.getAverage() - other.getAverage()) > 2 * widest));
        });
    }

    private static double meanChange(ColumnSurvey measured, List<ColumnSurvey.Step> steps) {
        return steps.stream().mapToDouble(step -> {
            NumberText before = NumberText.parse(step.before().cell(measured.index()));
            NumberText after = NumberText.parse(step.after().cell(measured.index()));
            return before == null || after == null ? Double.NaN : Math.abs(after.value() - before.value());
        }).filter(Double::isFinite).average().orElse(0);
    }
}
