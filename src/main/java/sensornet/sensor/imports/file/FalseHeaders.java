package sensornet.sensor.imports.file;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sensornet.base.text.ZoneNames;
import sensornet.domain.quantity.TitleMeaning;
import sensornet.domain.quantity.UnitsInText;
import sensornet.sensor.imports.cell.Title;

/** Detects lines just above a table that only look like its header: logger settings, messages, and rows without a timestamp. */
final class FalseHeaders {
    /** Matches the name of a time setting, such as "Time format", which could be mistaken for the title of a time column. */
    private static final Pattern TIME_SETTING = Pattern.compile(
            "(?:date|time|timestamp|datetime|zeit|datums)(?:axis|achse|format|scale|mode|source|sync|server|display|style|settings?)");
    /** Matches the name of a logger setting, such as "High alarm", which cannot be the title of a time column. */
    private static final Pattern SETTING = Pattern.compile(".*(?:alarm|alert|limit|threshold|grenzwert|setting|config|mode|display"
            + "|channel|kanal|offset|calibration|depth|height|abled)s?\\d*|on|off|max|min|high|low");

    private FalseHeaders() {
    }

    /** Returns whether the line has at least one number, and a number or missing value wherever {@code row} has a measurement. */
    static boolean isLikeRow(TextRecord line, TextRecord row) {
        // Align space-separated lines from the right, since text in place of the time may have been split into more cells.
        int shift = line.cells() instanceof PlacedCells ? line.width() - row.width() : 0;
        List<String> cells = IntStream.range(0, row.width()).filter(i -> CellKinds.isNumber(row.cell(i)) && !CellKinds.isTime(row.cell(i)))
                .mapToObj(i -> line.cell(i + shift)).toList();
        return cells.stream().allMatch(cell -> CellKinds.isNumber(cell) || cell.matches("(?i)-*|nan|null|n/?a|err(?:or)?"))
                // A cell such as "0.1 °C" states a unit, not a measurement.
                && line.cells().stream().anyMatch(cell -> CellKinds.isNumber(cell) && !cell.matches("0[.,]0*1 ?\\D+"));
    }

    /**
     * Returns whether the line is a logger's message, such as "waiting for the clock": a single cell of text, or a repeated line. A
     * repeated line with a time title is not a message, but a header that the logger writes at each startup.
     */
    static boolean isMessage(List<TextRecord> lines, int index) {
        TextRecord line = lines.get(index);
        if (line.width() == 1 && isProse(line.cell(0))) {
            return true;
        }
        boolean isRepeated = neighbours(lines, index).anyMatch(other -> other.cells().equals(line.cells()));
        return isRepeated && line.cells().stream().map(Title::of).noneMatch(title -> title.namesTime() && title.words().size() < 3);
    }

    /** Returns whether the cell is ordinary text. A lone unit or time zone below the titles belongs to the header instead. */
    private static boolean isProse(String cell) {
        return Character.isLetter(cell.charAt(0)) && !UnitsInText.isUnit(cell) && ZoneNames.find(cell).isEmpty();
    }

    private static Stream<TextRecord> neighbours(List<TextRecord> lines, int index) {
        return IntStream.of(index - 1, index + 1).filter(i -> i >= 0 && i < lines.size()).mapToObj(lines::get);
    }

    /**
     * Returns whether the line is a logger setting, such as "High alarm,8.0,on".
     *
     * @param namesTime whether the line has a time title above one of the row's values; this suggests a header, unless the line contains
     *     values itself
     */
    static boolean isSetting(List<TextRecord> lines, int index, TextRecord row, boolean namesTime) {
        TextRecord line = lines.get(index);
        boolean isMostlyAssignments = line.cells().stream().filter(cell -> cell.contains("=")).count() * 2 > line.width();
        if (isMostlyAssignments || (Title.of(line.cell(0)).is(TIME_SETTING) && CellKinds.isValue(row.cell(0)))) {
            return true;
        }
        boolean hasValues = CellKinds.countHeaderValues(line) > 0;
        if (namesTime) {
            return hasValues && isOneOfSeveral(lines, index);
        }
        if (hasValues && !beginsAsHeader(line)) {
            return true;
        }
        return isOneOfSeveral(lines, index) || hasSettingAboveTime(line, row);
    }

    /** Returns whether the line is one of a series of settings, such as "Channel 1,fridge" next to "Channel 2,freezer". */
    private static boolean isOneOfSeveral(List<TextRecord> lines, int index) {
        TextRecord line = lines.get(index);
        String key = key(line);
        return !key.isEmpty() && neighbours(lines, index).anyMatch(other -> key(other).equals(key) && !other.cells().equals(line.cells()));
    }

    /**
     * Returns whether the line starts with titles: between its first cell and its first value, one cell has a unit or two name quantities.
     * The value is then a title too, such as a probe's number. In a setting, the value directly follows the key.
     */
    private static boolean beginsAsHeader(TextRecord line) {
        List<String> between = line.cells().stream().takeWhile(cell -> !CellKinds.isValue(cell)).skip(1).toList();
        return between.stream().anyMatch(TitleMeaning::hasUnit)
                || between.stream().filter(cell -> TitleMeaning.of(cell, "").isNamed()).count() > 1;
    }

    /** Returns whether the cell above one of the row's timestamps looks like a setting rather than the title of a time column. */
    private static boolean hasSettingAboveTime(TextRecord line, TextRecord row) {
        boolean isAsWide = line.width() >= row.width();
        return IntStream.range(0, row.width()).filter(i -> CellKinds.isTime(row.cell(i))).mapToObj(line::cell)
                .anyMatch(cell -> Title.of(cell).is(SETTING) || (isAsWide && cannotBeTimeTitle(cell)));
    }

    private static String key(TextRecord line) {
        return line.cell(0).replaceAll("\\d", "");
    }

    private static boolean cannotBeTimeTitle(String cell) {
        return !Title.of(cell).namesTime() && (!UnitsInText.temperature(cell).isEmpty() || cell.matches(".*: \\D.*"));
    }
}
