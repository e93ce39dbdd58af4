package sensornet.imports.file;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import sensornet.imports.cell.Title;
import sensornet.imports.cell.UnitText;

/**
 * The header among the lines above a row: the last line of words that is about as wide as the row. Rows of units below it, and a row of
 * units or first halves of titles above it, add to its titles.
 *
 * @param from the index of the first line that belongs to it
 * @param line the number of the line with the titles
 */
record HeaderLines(List<String> titles, int from, long line) {
    /** Campbell's loggers have two lines below the titles, and others a line of dashes. */
    private static final int MOST_BELOW = 4;
    private static final Pattern STATISTIC = Pattern.compile("(?i)avg|average|mean|min(?:imum)?|max(?:imum)?|std|tot(?:al)?");
    private static final Pattern UNITS_LABEL = Pattern.compile("(?i)#? ?(?:units?|einheit(?:en)?):?");
    private static final Pattern RULE = Pattern.compile("[-=_*#]*");

    /** Null if none of the lines is a header for that row. */
    static HeaderLines above(List<TextRecord> lines, TextRecord row) {
        int chosen = -1;
        for (int i = lines.size() - 1; i >= Math.max(0, lines.size() - 1 - MOST_BELOW); i--) {
            TextRecord line = lines.get(i);
            if (fits(line, row) && (chosen < 0 || isAboveItsUnits(line, lines.get(chosen)))) {
                chosen = i;
            }
        }
        if (chosen < 0) {
            return null;
        }
        TextRecord header = lines.get(chosen);
        List<String> titles = new ArrayList<>(header.cells());
        titles.set(0, titles.get(0).replaceFirst("^(?:#|//) ?(?=.)", ""));
        lines.subList(chosen + 1, lines.size()).forEach(below -> addUnits(titles, below));
        boolean hasUpper = chosen > 0 && lines.get(chosen - 1).line() == header.line() - 1 && addUpper(titles, lines.get(chosen - 1));
        align(titles, row);
        return new HeaderLines(titles, hasUpper ? chosen - 1 : chosen, header.line());
    }

    private static boolean fits(TextRecord line, TextRecord row) {
        int filled = CellKinds.filled(line);
        int values = CellKinds.values(line);
        if (values == filled || line.cells().stream().allMatch(cell -> RULE.matcher(cell).matches())
                || line.width() < Math.min(2, row.width())
                || line.cell(0).endsWith(":") || line.cells().stream().anyMatch(CellKinds::isDate)) {
            return false;
        }
        return namesTime(line, row) && (values < filled - 1 || line.width() >= row.width())
                || 2 * values < filled && line.width() >= row.width() - 1 && 2 * filled >= CellKinds.filled(row);
    }

    /** Whether a title of time stands above a value, or beside it if the rows begin with a number that has no title. */
    private static boolean namesTime(TextRecord line, TextRecord row) {
        for (int i = 0; i < line.width(); i++) {
            if (CellKinds.isValue(row.cell(i)) && Title.of(line.cell(i)).namesTime()) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAboveItsUnits(TextRecord upper, TextRecord lower) {
        if (upper.width() < lower.width() || upper.cells().equals(lower.cells())) {
            return false;
        }
        long units = lower.cells().stream().filter(cell -> UnitText.isUnit(cell) || STATISTIC.matcher(cell).matches()).count();
        boolean isUnits = units > 0 && 2 * units >= CellKinds.filled(lower) - 1;
        boolean upperIsTimed = upper.cells().stream().anyMatch(cell -> Title.of(cell).namesTime());
        boolean lowerIsTimed = lower.cells().stream().anyMatch(cell -> Title.of(cell).namesTime() && !cell.matches("(?i).*yy.*"));
        return lowerIsTimed ? upperIsTimed && isUnits && upper.width() == lower.width() : upperIsTimed || isUnits;
    }

    private static void addUnits(List<String> titles, TextRecord below) {
        boolean isUnits = below.cells().stream().anyMatch(UnitText::isUnit)
                && below.cells().stream().noneMatch(cell -> cell.equals("Smp") || cell.equals("Avg"));
        for (int i = 0; i < Math.min(titles.size(), below.width()); i++) {
            String cell = UnitText.bare(below.cell(i).replaceFirst("^#", ""));
            if (RULE.matcher(cell).matches() || cell.equals("TS") || cell.equals("RN")) {
                continue;
            }
            if (isUnits) {
                titles.set(i, titles.get(i) + " (" + cell + ")");
            } else if (STATISTIC.matcher(cell).matches() && !titles.get(i).contains(cell)) {
                titles.set(i, titles.get(i) + ' ' + cell);
            }
        }
    }

    /** False if the line is an ordinary remark. */
    private static boolean addUpper(List<String> titles, TextRecord upper) {
        boolean isLabelled = UNITS_LABEL.matcher(upper.cell(0)).matches();
        if (!upper.cell(0).isEmpty() && !(isLabelled && upper.width() == titles.size()) || upper.width() > titles.size()) {
            return false;
        }
        if (upper.cells().stream().skip(1).allMatch(cell -> cell.isEmpty() || UnitText.isUnit(cell)) || isLabelled) {
            List<String> units = new ArrayList<>(upper.cells());
            units.set(0, "");
            addUnits(titles, new TextRecord(upper.line(), units));
            return true;
        }
        if (CellKinds.filled(upper) < 2 || upper.cells().stream().anyMatch(cell -> cell.endsWith(":") || CellKinds.isDate(cell))) {
            return false;
        }
        // Few words above titles that repeat are merged cells, each over a group of columns.
        boolean isGroups = 2 * CellKinds.filled(upper) <= titles.size() && titles.stream().distinct().count() < titles.size();
        String word = "";
        for (int i = 0; i < titles.size(); i++) {
            word = isGroups && upper.cell(i).isEmpty() ? word : upper.cell(i);
            titles.set(i, (word + ' ' + titles.get(i)).strip());
        }
        return true;
    }

    /** Gives a title to a cell that the header has not counted: the number of the row, or a time that the separator has split. */
    private static void align(List<String> titles, TextRecord row) {
        for (int i = 0; i < titles.size() && titles.size() < row.width(); i++) {
            if (!Title.of(titles.get(i)).namesTime()) {
                continue;
            }
            boolean isClockTitled = i + 1 < titles.size() && Title.of(titles.get(i + 1)).namesTime();
            if (CellKinds.isDate(row.cell(i)) && CellKinds.isClock(row.cell(i + 1)) && !isClockTitled) {
                titles.add(i + 1, "time of day");
            } else if (!CellKinds.isDate(row.cell(i)) && CellKinds.isDate(row.cell(i + 1)) && !isClockTitled) {
                titles.add(0, "");
            }
            return;
        }
    }
}
