package sensornet.sensor.imports.file;

import sensornet.sensor.imports.cell.NumberText;
import sensornet.sensor.imports.cell.NumericTime;
import sensornet.sensor.imports.cell.Stamp;
import sensornet.sensor.imports.cell.TimeText;

/** Classifies cells as values (numbers, dates and times) or words, which is enough to locate a table in a file. */
final class CellKinds {
    private CellKinds() {
    }

    static boolean isNumber(String cell) {
        return NumberText.parse(cell) != null;
    }

    static boolean isDate(String cell) {
        Stamp stamp = TimeText.parse(cell);
        return stamp != null && stamp.hasDate();
    }

    /** Returns whether the cell contains a date or a Unix time. */
    static boolean isTime(String cell) {
        return isDate(cell) || NumericTime.epoch(cell) != null;
    }

    static boolean isClock(String cell) {
        Stamp stamp = TimeText.parse(cell);
        return stamp != null && !stamp.hasDate();
    }

    static boolean isValue(String cell) {
        return isNumber(cell) || TimeText.parse(cell) != null;
    }

    /** A faster approximation of {@link #isValue}, with a few false positives. */
    static boolean mayBeValue(String cell) {
        return hasEndsOfValue(cell) || isValue(cell);
    }

    /** Returns whether the cell starts with a digit and ends with a digit or Z, like 21.5 and 2025-01-13T09:00Z. */
    private static boolean hasEndsOfValue(String cell) {
        if (cell.length() < 2) {
            return false;
        }
        char last = cell.charAt(cell.length() - 1);
        return Character.isDigit(cell.charAt(0)) && (Character.isDigit(last) || last == 'Z');
    }

    static int countValues(TextRecord record) {
        return (int) record.cells().stream().filter(CellKinds::isValue).count();
    }

    /** Counts the values in a possible header line. A length such as "10 cm" does not count, since it may name a probe's depth. */
    static int countHeaderValues(TextRecord line) {
        return (int) line.cells().stream().filter(cell -> isValue(cell) && !cell.matches("(?i)-?[\\d.,]+ ?(?:[cm]?m|in|ft)")).count();
    }

    static int countFilled(TextRecord record) {
        return (int) record.cells().stream().filter(cell -> !cell.isEmpty()).count();
    }
}
