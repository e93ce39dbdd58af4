package sensornet.imports.file;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sensornet.base.text.ZoneNames;
import sensornet.imports.cell.Title;
import sensornet.imports.cell.UnitText;
import sensornet.internal.quantity.TitleMeaning;

/** Lines just above a table that have words and its width, and are no header: settings, and rows that lack their time. */
final class FalseHeaders {
    /** Such a cell says how times are kept or shown, and is no title of them. */
    private static final Pattern TIME_SETTING = Pattern.compile(
            "(?:date|time|timestamp|datetime|zeit|datums)(?:axis|achse|format|scale|mode|source|sync|server|display|style|settings?)");
    /** No column of times has such a title. */
    private static final Pattern SETTING = Pattern.compile(".*(?:alarm|alert|limit|threshold|grenzwert|setting|config|mode|display"
            + "|channel|kanal|offset|calibration|depth|height|abled)s?\\d*|on|off|max|min|high|low");

    private FalseHeaders() {
    }

    /** Whether it has numbers, or nothing, wherever the row has them. */
    static boolean isLikeRow(TextRecord line, TextRecord row) {
        // From the right, since words in place of the time may have been split into more cells.
        int shift = line.cells() instanceof PlacedCells ? line.width() - row.width() : 0;
        List<String> cells = IntStream.range(0, row.width()).filter(i -> CellKinds.isNumber(row.cell(i)) && !CellKinds.isTime(row.cell(i)))
                .mapToObj(i -> line.cell(i + shift)).toList();
        return cells.stream().allMatch(cell -> CellKinds.isNumber(cell) || cell.matches("(?i)-*|nan|null|n/?a|err(?:or)?"))
                && line.cells().stream().anyMatch(cell -> CellKinds.isNumber(cell) && !cell.matches("0[.,]0*1 ?\\D+")); // that is a unit
    }

    /** Such as "waiting for the clock", alone in its line or repeated. A header that each start repeats names a time. */
    static boolean isMessage(List<TextRecord> lines, int index) {
        TextRecord line = lines.get(index);
        if (line.width() == 1 && isProse(line.cell(0))) {
            return true;
        }
        boolean isRepeated = neighbours(lines, index).anyMatch(other -> other.cells().equals(line.cells()));
        return isRepeated && line.cells().stream().map(Title::of).noneMatch(title -> title.namesTime() && title.words().size() < 3);
    }

    /** A unit or a zone that stands alone below the titles belongs to the header. */
    private static boolean isProse(String cell) {
        return Character.isLetter(cell.charAt(0)) && !UnitText.isUnit(cell) && ZoneNames.find(cell).isEmpty();
    }

    private static Stream<TextRecord> neighbours(List<TextRecord> lines, int index) {
        return IntStream.of(index - 1, index + 1).filter(i -> i >= 0 && i < lines.size()).mapToObj(lines::get);
    }

    /**
     * Whether the line is a setting of the logger, such as "High alarm,8.0,on".
     *
     * @param namesTime whether it has a title of time above a value, which is believed unless it has values itself
     */
    static boolean isSetting(List<TextRecord> lines, int index, TextRecord row, boolean namesTime) {
        TextRecord line = lines.get(index);
        boolean isMostlyAssignments = line.cells().stream().filter(cell -> cell.contains("=")).count() * 2 > line.width();
        if (isMostlyAssignments || (Title.of(line.cell(0)).is(TIME_SETTING) && CellKinds.isValue(row.cell(0)))) {
            return true;
        }
        boolean hasValues = CellKinds.valuesAmongTitles(line) > 0;
        if (namesTime) {
            return hasValues && isOneOfSeveral(lines, index);
        }
        if (hasValues && !beginsAsHeader(line)) {
            return true;
        }
        return isOneOfSeveral(lines, index) || hasSettingAboveTime(line, row);
    }

    /** As "Channel 1,fridge" next to "Channel 2,freezer". */
    private static boolean isOneOfSeveral(List<TextRecord> lines, int index) {
        TextRecord line = lines.get(index);
        String key = key(line);
        return !key.isEmpty() && neighbours(lines, index).anyMatch(other -> key(other).equals(key) && !other.cells().equals(line.cells()));
    }

    /** The number of a setting follows its key. One that follows a title with a unit, or two names of quantities, is a title too. */
    private static boolean beginsAsHeader(TextRecord line) {
        List<String> between = line.cells().stream().takeWhile(cell -> !CellKinds.isValue(cell)).skip(1).toList();
        return between.stream().anyMatch(TitleMeaning::hasUnit)
                || between.stream().filter(cell -> TitleMeaning.of(cell, "").isNamed()).count() > 1;
    }

    /** Whether a cell that stands above a time of the row cannot be the title of that time. */
    private static boolean hasSettingAboveTime(TextRecord line, TextRecord row) {
        boolean isAsWide = line.width() >= row.width();
        return IntStream.range(0, row.width()).filter(i -> CellKinds.isTime(row.cell(i))).mapToObj(line::cell)
                .anyMatch(cell -> Title.of(cell).is(SETTING) || (isAsWide && isNoTitleOfTime(cell)));
    }

    private static String key(TextRecord line) {
        return line.cell(0).replaceAll("\\d", "");
    }

    private static boolean isNoTitleOfTime(String cell) {
        return !Title.of(cell).namesTime() && (!UnitText.temperature(cell).isEmpty() || cell.matches(".*: \\D.*"));
    }
}
