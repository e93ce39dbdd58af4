package sensornet.sensor.imports.plan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sensornet.sensor.imports.cell.NumberText;
import sensornet.sensor.imports.cell.Stamp;
import sensornet.sensor.imports.cell.TimeText;
import sensornet.sensor.imports.file.Sheet;
import sensornet.sensor.imports.file.TableHead;
import sensornet.sensor.imports.file.TextRecord;
import sensornet.sensor.source.Texts;

/** Explains why rows have no usable time if their dates lack the year. The year is never guessed, because a file may be of any age. */
final class MissingYear {
    static final String ADVICE = "add the year to each date";
    private static final int MAX_LINES = 1_000;
    private static final List<String> DATE_MARKS = List.of("-", "/", ".", "\u5e74");

    private MissingYear() {
    }

    /** Throws if the sheet's first lines contain a date without a year. Called when no table was found in the sheet. */
    static void refuseIfFound(Sheet sheet) throws IOException, OpenQuestions {
        List<TextRecord> lines = new ArrayList<>();
        sheet.walk(true, new Sheet.Visitor() {
            @Override
            public void row(TableHead table, TextRecord row) {
                other(row);
            }

            @Override
            public void other(TextRecord line) {
                if (line.line() <= MAX_LINES) {
                    lines.add(line);
                }
            }
        });
        refuseIfFound(lines);
    }

    static void refuseIfFound(List<TextRecord> lines) throws OpenQuestions {
        Optional<String> problem = in(lines);
        if (problem.isPresent()) {
            throw new OpenQuestions(List.of(OpenQuestion.choice(problem.get(), ADVICE, List.of())));
        }
    }

    /** Describes the problem if the table has dates without a year. Under a title such as "Date", even 31.12 counts as a date. */
    static Optional<String> in(TableSurvey table) {
        if (TimeParts.lacksYear(table.columns())) {
            return Optional.of("the dates have no year");
        }
        return table.columns().stream().filter(MissingYear::isTitledAsDates).map(ColumnSurvey::first).filter(MissingYear::lacksYear)
                .findFirst().map(MissingYear::describe).or(() -> in(List.of(table.firstRow())));
    }

    /**
     * Whether the title says that the column holds dates. "Time" does not count above numbers, which may be hours. The German "Datum"
     * always counts here, although other checks treat numbers under it as values.
     */
    private static boolean isTitledAsDates(ColumnSurvey column) {
        boolean mayBeHours = column.isNumbers() && column.title().namesClock();
        return (column.namesTime() && !mayBeHours) || column.title().text().equalsIgnoreCase("Datum");
    }

    /** Describes the problem, if one of the lines has a number and a date without a year. */
    private static Optional<String> in(List<TextRecord> lines) {
        return lines.stream().map(MissingYear::possibleCells).filter(cells -> cells.stream().anyMatch(MissingYear::isNumber))
                .flatMap(cells -> cells.stream().filter(cell -> !mayBeValue(cell, cells)))
                .filter(MissingYear::lacksYear).findFirst().map(MissingYear::describe);
    }

    private static String describe(String date) {
        return "the date " + Texts.shown(date) + " has no year";
    }

    /** A range such as 2-8 or a shelf such as 1/2 looks like a date, so that form counts only at the beginning of a line. */
    private static boolean mayBeValue(String cell, List<String> line) {
        return isNumber(cell) || (cell.matches("\\d+[-/]\\d+") && !cell.equals(line.get(0)));
    }

    /**
     * Returns the line's cells, plus those that other separators would give. Separator detection relies on valid dates, so it may have
     * chosen wrongly.
     */
    private static List<String> possibleCells(TextRecord line) {
        String text = String.join(line.isSplitAtBlanks() ? " " : "|", line.cells());
        List<String> cells = new ArrayList<>(List.of(text.split(" *[,;|\"] *")));
        cells.addAll(line.cells());
        return cells;
    }

    /** Whether the cell is not a valid time as it is, but becomes a date when a year is added before or after it. */
    private static boolean lacksYear(String cell) {
        boolean hasStrayMark = !cell.matches("(?U)\\w.*[\\w.]"); // The date parser would skip the ":" in ":2.5" and the "-" in "2.5-".
        if (hasStrayMark || TimeText.parse(cell) != null) {
            return false;
        }
        return DATE_MARKS.stream().anyMatch(mark -> isDate("2000" + mark + cell) || isDate(cell + mark + "2000"));
    }

    private static boolean isNumber(String cell) {
        return NumberText.parse(cell) != null;
    }

    private static boolean isDate(String text) {
        return Optional.ofNullable(TimeText.parse(text)).filter(Stamp::hasDate).isPresent();
    }
}
