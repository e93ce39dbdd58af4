package sensornet.sensor.imports.plan;

import java.util.List;
import java.util.Optional;

/** Finds a column whose whole numbers identify sensors, although its title does not clearly say so. */
final class NumberedSensors {
    /** A serial number has at least four digits, unlike a signal level and most row numbers that repeat. */
    private static final int MIN_SERIAL = 1_000;

    private final SeriesBreaks breaks;
    private final List<ColumnSurvey> candidates;
    /** Whether a column names each row's quantity. That already explains times and row numbers that repeat. */
    private final boolean hasLabels;

    /** @param few the columns that have one of a few repeating values in most rows */
    NumberedSensors(TableSurvey table, SeriesBreaks breaks, List<ColumnSurvey> few) {
        this.breaks = breaks;
        candidates = few.stream().filter(NumberedSensors::mayNumberSensors).toList();
        hasLabels = !table.naming().label(table.sample().get(0)).isEmpty();
    }

    private static boolean mayNumberSensors(ColumnSurvey column) {
        boolean isTitledAsValue = column.title().is(Vocabulary.ANY_VALUE) || column.title().text().matches(".*[(\\[%].*");
        return (!isTitledAsValue || holdsSerials(column)) && column.isWholeNumbers() && column.greatest() >= 1;
    }

    /** Whether both the title and the cells fit serial numbers. "S/N" alone may also be a row number or a signal-to-noise ratio. */
    static boolean holdsSerials(ColumnSurvey column) {
        return column.title().is(Vocabulary.SERIAL) && (column.isText() || column.greatest() >= MIN_SERIAL);
    }

    /** Returns the column that certainly identifies sensors. */
    Optional<ColumnSurvey> certain() {
        return candidates.stream().filter(column -> cycles(column) || numbersLoggers(column)).findFirst();
    }

    /** Returns a column that changes where another logger's rows seem to begin. It may also hold a setting, such as an alarm limit. */
    Optional<ColumnSurvey> doubtful() {
        return hasLabels ? Optional.empty() : candidates.stream().filter(breaks::timeRestarts).filter(this::suggestsLoggers).findFirst();
    }

    /** Whether the column cycles (1, 2, 1, 2) while the time repeats. */
    private boolean cycles(ColumnSurvey column) {
        return !hasLabels && breaks.changesEveryRow(column) && breaks.timeStalls(column);
    }

    private boolean numbersLoggers(ColumnSurvey column) {
        if (holdsSerials(column)) {
            return !hasLabels || breaks.timeRestarts(column);
        }
        return column.title().is(Vocabulary.DEVICE_NUMBER) && breaks.timeRestarts(column);
    }

    private boolean suggestsLoggers(ColumnSurvey column) {
        boolean isLongNumber = column.title().is(Vocabulary.ROW_NUMBER) && column.greatest() >= MIN_SERIAL;
        return isLongNumber || (!column.namesTime() && breaks.temperatureJumps(column));
    }
}
