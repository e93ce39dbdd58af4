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
        return line.width() == 1 && Character.isLetter(line.cell(0).charAt(0)) && !UnitText.isUnit(line.cell(0))
                && ZoneNames.find(line.cell(0)).isEmpty() || neighbours(lines, index).anyMatch(other -> other.cells().equals(line.cells()))
                && line.cells().stream().map(Title::of).noneMatch(title -> title.namesTime() && title.words().size() < 3);
    }

    private static Stream<TextRecord> neighbours(List<TextRecord> lines, int index) {
        return IntStream.of(index - 1, index + 1).filter(i -> i >= 0 && i < lines.size()).mapToObj(lines::get);
    }

    /** @param namesTime whether it has a title of time above a value, which is believed unless it has values itself */
    static boolean isSetting(List<TextRecord> lines, int index, TextRecord row, boolean namesTime) {
        TextRecord line = lines.get(index);
        boolean hasValues = CellKinds.valuesAmongTitles(line) > 0;
        if (line.cells().stream().filter(cell -> cell.contains("=")).count() * 2 > line.width()
                || Title.of(line.cell(0)).is(TIME_SETTING) && CellKinds.isValue(row.cell(0))) {
            return true;
        }
        if (namesTime && !hasValues) {
            return false;
        }
        boolean isOneOfSeveral = neighbours(lines, index)
                .anyMatch(other -> !key(line).isEmpty() && key(other).equals(key(line)) && !other.cells().equals(line.cells()));
        // The number of a setting follows its key. One that follows the title of a measurement is a title too.
        boolean beginsAsHeader = line.cells().stream().takeWhile(cell -> !CellKinds.isValue(cell)).skip(1)
                .mapToInt(cell -> TitleMeaning.hasUnit(cell) ? 2 : TitleMeaning.of(cell, "").isNamed() ? 1 : 0).sum() > 1;
        return isOneOfSeveral || !namesTime && (hasValues && !beginsAsHeader
                || IntStream.range(0, row.width()).anyMatch(i -> CellKinds.isTime(row.cell(i))
                        && (Title.of(line.cell(i)).is(SETTING) || line.width() >= row.width() && isNoTitleOfTime(line.cell(i)))));
    }

    private static String key(TextRecord line) {
        return line.cell(0).replaceAll("\\d", "");
    }

    private static boolean isNoTitleOfTime(String cell) {
        return !Title.of(cell).namesTime() && (!UnitText.temperature(cell).isEmpty() || cell.matches(".*: \\D.*"));
    }
}
