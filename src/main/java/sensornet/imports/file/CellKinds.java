package sensornet.imports.file;

import sensornet.imports.cell.NumberText;
import sensornet.imports.cell.NumericTime;
import sensornet.imports.cell.Stamp;
import sensornet.imports.cell.TimeText;

/** Tells values from words, which is all that finding a table needs. */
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

    /** A date, or Unix time. */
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

    /** As {@link #isValue}, but quicker for the usual cell, and true for a few more. */
    static boolean mayBeValue(String cell) {
        return hasEndsOfValue(cell) || isValue(cell);
    }

    /** As 21.5 and 2025-01-13T09:00Z have them. */
    private static boolean hasEndsOfValue(String cell) {
        if (cell.length() < 2) {
            return false;
        }
        char last = cell.charAt(cell.length() - 1);
        return Character.isDigit(cell.charAt(0)) && (Character.isDigit(last) || last == 'Z');
    }

    static int values(TextRecord record) {
        return (int) record.cells().stream().filter(CellKinds::isValue).count();
    }

    /** The same for a line that may be a header, in which "10 cm" is the title of a probe at that depth. */
    static int valuesAmongTitles(TextRecord line) {
        return (int) line.cells().stream().filter(cell -> isValue(cell) && !cell.matches("(?i)-?[\\d.,]+ ?(?:[cm]?m|in|ft)")).count();
    }

    static int filled(TextRecord record) {
        return (int) record.cells().stream().filter(cell -> !cell.isEmpty()).count();
    }
}
