package sensornet.imports.plan;

import java.util.List;
import java.util.Optional;

/** Finds a column whose whole numbers identify sensors, although its title does not clearly say so. */
final class NumberedSensors {
    /** A serial number has at least four digits, unlike most states, settings and signal levels. */
    private static final int MIN_SERIAL = 1_000;

    private final TableSurvey table;
    private final SeriesBreaks breaks;
    private final List<ColumnSurvey> free;
    private final List<ColumnSurvey> candidates;

    /**
     * @param few the columns that have one of a few repeating values in most rows
     * @param free the columns that have no role yet
     */
    NumberedSensors(TableSurvey table, SeriesBreaks breaks, List<ColumnSurvey> few, List<ColumnSurvey> free) {
        this.table = table;
        this.breaks = breaks;
        this.free = free;
        candidates = few.stream().filter(NumberedSensors::mayNumberSensors).toList();
    }

    private static boolean mayNumberSensors(ColumnSurvey column) {
        boolean isTitledAsValue = column.title().is(Vocabulary.ANY_VALUE) || column.title().text().matches(".*[(\\[%].*");
        return !isTitledAsValue && column.isWholeNumbers() && column.greatest() >= 1;
    }

    /** Returns the column that certainly identifies sensors. */
    Optional<ColumnSurvey> certain() {
        return candidates.stream().filter(column -> cycles(column) || holdsSerialNumbers(column)).findFirst();
    }

    /** Returns a column that may identify joined loggers. It may also hold a setting that differs between two exports of one logger. */
    Optional<ColumnSurvey> doubtful() {
        return candidates.stream().filter(column -> !column.title().is(Vocabulary.STATUS)).filter(breaks::timeRestarts)
                .filter(column -> column.greatest() >= MIN_SERIAL || breaks.separatesValues(column, free)).findFirst();
    }

    /** Whether the column cycles (1, 2, 1, 2) while the time repeats. A column of quantity labels would already explain those times. */
    private boolean cycles(ColumnSurvey column) {
        boolean hasLabels = !table.naming().label(table.sample().get(0)).isEmpty();
        return !hasLabels && breaks.changesEveryRow(column) && breaks.timeStalls(column);
    }

    /** A logger that was replaced in the same place continues both the times and the values, so its rows stay one sensor. */
    private boolean holdsSerialNumbers(ColumnSurvey column) {
        if (!column.title().is(Vocabulary.SERIAL)) {
            return false;
        }
        return breaks.timeRestarts(column) || (column.greatest() >= MIN_SERIAL && breaks.separatesValues(column, free));
    }
}
