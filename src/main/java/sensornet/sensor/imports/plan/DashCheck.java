package sensornet.sensor.imports.plan;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import sensornet.sensor.imports.file.LineCount;
import sensornet.sensor.imports.file.LoneDash;
import sensornet.sensor.imports.file.Sheet;
import sensornet.sensor.imports.file.TextRecord;
import sensornet.sensor.source.Quantity;

/** Finds lone dashes that may be the minus of a temperature. Once the user has given their meaning, the rows no longer have them. */
final class DashCheck {
    private static final Pattern ENDS_WITH_LONE_DASH = Pattern.compile("(?:.*[:=\\s])?[-\u2212\u2013\u2014]");
    private static final Pattern UNSIGNED = Pattern.compile("\\.?\\d");

    private final TableSurvey table;
    private final List<Integer> temperatures;
    private final boolean mayHaveLoneDashes;
    private final LineCount ignored = new LineCount();

    DashCheck(TableSurvey table, List<ValueColumn> columns, Sheet sheet) {
        this.table = table;
        temperatures = columns.stream()
                .filter(column -> column.main() == Quantity.TEMPERATURE || column.measure().quantity() == Quantity.TEMPERATURE)
                .map(column -> column.column().index()).filter(index -> index > 0).toList();
        mayHaveLoneDashes = sheet.mayHaveLoneDashes();
    }

    /** Asks about a dash that hides a row or its labels. Planning would otherwise fail, or ask a question that misses the cause. */
    static void askBeforePlanning(Sheet sheet, TableSurvey table) throws OpenQuestions {
        Optional<TextRecord> line = sheet.ignoredForDash();
        if (sheet.mayHaveLoneDashes()) {
            line = table.sample().stream().filter(LoneDash::followsLabel).findFirst().or(table::tooWideWithDash);
        }
        if (line.isPresent()) {
            throw question(line.get());
        }
    }

    void askIfInDoubt(TextRecord row) throws OpenQuestions {
        if (!mayHaveLoneDashes) {
            return;
        }
        boolean precedesTemperature = temperatures.stream().anyMatch(index -> hasIgnoredDash(row, index) && LoneDash.precedes(row, index));
        if (precedesTemperature || LoneDash.followsLabel(row)) {
            throw question(row);
        }
    }

    private static OpenQuestions question(TextRecord row) {
        return new OpenQuestions(List.of(OpenQuestion.loneDash(row)));
    }

    /** Counts a recorded row whose dash is taken for punctuation, because it follows the time or has a separator after it. */
    void noteIfIgnored(TextRecord row) {
        if (temperatures.stream().anyMatch(index -> hasIgnoredDash(row, index))) {
            ignored.add(row);
        }
    }

    Optional<String> note() {
        return ignored.sentence("row", "read without the lone dash before a temperature").map(note -> note
                + "; if the dash is a minus, remove the spaces after it, and undo any earlier import before you import the file again");
    }

    /** Returns whether the cell has a number without a sign, after a dash that may be its minus. */
    private boolean hasIgnoredDash(TextRecord row, int index) {
        // A dash below a title is a missing value. Between spaces, the title may be half of "Freezer Temp", unless its column has numbers.
        ColumnSurvey before = table.columns().get(index - 1);
        boolean isOwnColumn = !before.title().text().isEmpty() && (!row.isSplitAtBlanks() || !before.values().isEmpty());
        return !isOwnColumn && ENDS_WITH_LONE_DASH.matcher(row.cell(index - 1)).matches() && UNSIGNED.matcher(row.cell(index)).lookingAt();
    }
}
