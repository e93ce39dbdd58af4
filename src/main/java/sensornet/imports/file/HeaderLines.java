package sensornet.imports.file;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import sensornet.imports.cell.Title;
import sensornet.imports.cell.UnitText;
import sensornet.internal.quantity.TitleMeaning;

/**
 * The header among the lines above a row: the last line of words that is about as wide as the row. Rows of units below it, and a row of
 * units or first halves of titles above it, add to its titles.
 *
 * @param from the index of the first line that belongs to it
 * @param line the number of the line with the titles
 * @param to the index after its last line; rows without a time may follow
 * @param places of a table that is laid out with blanks
 */
record HeaderLines(List<String> titles, int from, long line, int to, Optional<ColumnPlaces> places) {
    static final String TIME_OF_DAY = "time of day";
    /** Campbell's loggers have two lines below the titles, and others a line of dashes. */
    private static final int MOST_BELOW = 4;
    private static final Pattern STATISTIC = Pattern.compile("(?i)avg|average|mean|min(?:imum)?|max(?:imum)?|std|tot(?:al)?");
    private static final Pattern UNITS_LABEL = Pattern.compile("(?i)#? ?(?:units?|einheit(?:en)?):?");
    private static final Pattern FACTOR = Pattern.compile("(?:0[.,]0*1|1/10+|tenths(?: of)?) ?| ?[x*/\u00d7] ?10+");
    private static final Pattern RULE = Pattern.compile("[-=_*#]*");

    /** Null if none of the lines is a header for that row. */
    static HeaderLines above(List<TextRecord> lines, TextRecord row) {
        int end = row.cells().stream().anyMatch(CellKinds::isTime) ? beforeRows(lines, 0, row) : lines.size();
        int chosen = choose(lines.subList(0, end), row);
        if (end < lines.size() && (chosen < 0 || CellKinds.values(lines.get(chosen)) > 0 || lines.get(chosen).width() < row.width() - 1
                || !namesTime(lines.get(chosen), row) && end == lines.size() - 1 && namesTime(lines.get(end), row))) {
            end = lines.size(); // the numbers are titles, such as depths
            chosen = choose(lines, row);
        }
        return chosen < 0 ? null : of(lines.subList(0, end), chosen, row);
    }

    /** The header that the user has named; null if that line is not among these. */
    static HeaderLines at(long number, List<TextRecord> lines, TextRecord row) {
        int chosen = lines.stream().map(TextRecord::line).toList().indexOf(number);
        return chosen < 0 ? null : of(lines.subList(0, beforeRows(lines, chosen + 1, row)), chosen, row);
    }

    private static int beforeRows(List<TextRecord> lines, int least, TextRecord row) {
        int end = lines.size();
        while (end > least && (FalseHeaders.isLikeRow(lines.get(end - 1), row) || FalseHeaders.isMessage(lines, end - 1))) {
            end--;
        }
        return end;
    }

    private static int choose(List<TextRecord> lines, TextRecord row) {
        int chosen = -1;
        for (int i = lines.size() - 1; i >= Math.max(0, lines.size() - 1 - MOST_BELOW); i--) {
            TextRecord line = lines.get(i);
            if (fits(line, row) && !FalseHeaders.isSetting(lines, i, row, namesTime(line, row))
                    && (chosen < 0 || isAboveItsUnits(line, lines.get(chosen)))) {
                chosen = i;
            }
        }
        return chosen;
    }

    private static HeaderLines of(List<TextRecord> lines, int chosen, TextRecord row) {
        TextRecord header = lines.get(chosen);
        Optional<ColumnPlaces> places = lines.stream().skip(chosen + 1L).filter(HeaderLines::isRule).findFirst()
                .flatMap(rule -> ColumnPlaces.ruled(header, rule, row)).or(() -> ColumnPlaces.of(header, row));
        UnaryOperator<TextRecord> spread = line -> places.map(own -> own.spread(line)).orElse(line);
        List<String> titles = new ArrayList<>(places.map(ColumnPlaces::titles).orElse(header.cells()));
        titles.set(0, titles.get(0).replaceFirst("^(?:#|//) ?(?=.)", ""));
        lines.subList(chosen + 1, lines.size()).forEach(below -> addUnits(titles, spread.apply(below)));
        boolean hasUpper = chosen > 0 && lines.get(chosen - 1).line() == header.line() - 1
                && addUpper(titles, spread.apply(lines.get(chosen - 1)));
        align(titles, spread.apply(row));
        titles.addAll(Collections.nCopies(header.written() - header.width(), ""));
        return new HeaderLines(titles, hasUpper ? chosen - 1 : chosen, header.line(), lines.size(), places);
    }

    private static boolean isRule(TextRecord line) {
        return line.cells().stream().allMatch(cell -> RULE.matcher(cell).matches());
    }

    private static boolean fits(TextRecord line, TextRecord row) {
        int filled = CellKinds.filled(line);
        int values = CellKinds.valuesAmongTitles(line);
        if (values == filled || isRule(line)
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
        if (upper.written() < lower.width() || upper.cells().equals(lower.cells())) {
            return false;
        }
        long units = lower.cells().stream().filter(cell -> UnitText.isUnit(cell) || STATISTIC.matcher(cell).matches()).count();
        boolean isUnits = units > 0 && 2 * units >= CellKinds.filled(lower) - 1;
        boolean upperIsTimed = upper.cells().stream().anyMatch(cell -> Title.of(cell).namesTime());
        boolean lowerIsTimed = lower.cells().stream().anyMatch(cell -> Title.of(cell).namesTime() && !cell.matches("(?i).*yy.*"));
        return lowerIsTimed ? upperIsTimed && isUnits && upper.width() == lower.width() : upperIsTimed || isUnits;
    }

    private static void addUnits(List<String> titles, TextRecord below) {
        boolean isUnits = below.cells().stream().map(cell -> FACTOR.matcher(cell).replaceAll("")).anyMatch(UnitText::isUnit)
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

    /** For titles such as "Temp, °C" between commas and without quotes. */
    private static void joinUnits(List<String> titles) {
        for (int i = titles.size() - 1; i > 1; i--) {
            if (UnitText.isUnit(titles.get(i)) && TitleMeaning.of(titles.get(i - 1), titles.get(i)).isNamed()
                    && !TitleMeaning.hasUnit(titles.get(i - 1))) {
                titles.set(i - 1, titles.get(i - 1) + " (" + UnitText.bare(titles.remove(i)) + ")");
            }
        }
    }

    /** Gives a title to a cell that the header has not counted: the number of the row, or a time that the separator has split. */
    private static void align(List<String> titles, TextRecord row) {
        if (titles.stream().skip(2).filter(UnitText::isUnit).count() == titles.size() - row.width()) {
            joinUnits(titles);
        }
        boolean lacksTitle = titles.size() < row.width();
        for (int i = 0; i < titles.size(); i++) {
            if (!Title.of(titles.get(i)).namesTime()) {
                continue;
            }
            String next = i + 1 < titles.size() ? titles.get(i + 1) : "";
            boolean isClockTitled = Title.of(next).namesTime();
            // An empty last column makes the counts agree, but a time of day belongs to a title such as "Time", and to no quantity.
            boolean isSplit = Title.of(titles.get(i)).namesClock() || TitleMeaning.of(next, "").quantity() != null
                    || TitleMeaning.hasUnit(next);
            if (CellKinds.isDate(row.cell(i)) && CellKinds.isClock(row.cell(i + 1)) && !isClockTitled && (lacksTitle || isSplit)) {
                titles.add(i + 1, TIME_OF_DAY);
            } else if (lacksTitle && !CellKinds.isDate(row.cell(i)) && CellKinds.isDate(row.cell(i + 1)) && !isClockTitled) {
                titles.add(0, "");
            }
            return;
        }
    }
}
