package sensornet.sensor.imports.plan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.sensor.imports.cell.Title;
import sensornet.sensor.imports.file.Sheet;
import sensornet.sensor.imports.file.TableHead;
import sensornet.sensor.imports.file.TextRecord;

/**
 * The result of the first pass over a sheet, which finds its tables of readings.
 *
 * @param timed whether a table had to begin at a row with a time; see {@link Sheet#walk}
 * @param tables the main table, usually the longest, and any others with a similar time title, as in concatenated exports
 */
record SheetSurvey(Sheet sheet, boolean timed, List<TableSurvey> tables) {
    private static final int FOOTER_LINES = 20;
    private static final int MAX_LIMIT_ROWS = 50;

    static SheetSurvey of(Sheet sheet) throws IOException {
        SheetSurvey timed = of(sheet, true);
        if (timed.tables.stream().anyMatch(table -> table.timeTitle().namesTime())) {
            return timed.withAllDates();
        }
        // A single date among the remarks must not hide a table without dates, so also search without requiring times.
        SheetSurvey untimed = timed.rows() > 1 ? timed : of(sheet, false);
        return untimed.rows() > timed.rows() ? untimed : timed;
    }

    private static SheetSurvey of(Sheet sheet, boolean timed) throws IOException {
        Map<TableHead, TableSurvey> all = new LinkedHashMap<>();
        List<TextRecord> footer = new ArrayList<>();
        sheet.walk(timed, new Sheet.Visitor() {
            private TableSurvey current;

            @Override
            public void row(TableHead head, TextRecord row) throws IOException {
                current = current != null && current.head() == head ? current : all.computeIfAbsent(head, TableSurvey::new);
                current.add(row);
                footer.clear();
            }

            @Override
            public void other(TextRecord line) {
                if (footer.size() < FOOTER_LINES) {
                    footer.add(line);
                }
            }
        });
        for (TableSurvey table : all.values()) {
            table.endSample();
            table.setFooter(footer);
        }
        TableSurvey main = all.values().stream().filter(table -> table.allRows() > 0).max(Comparator
                .comparing((TableSurvey table) -> table.timeTitle().namesTime() && hasValues(table))
                .thenComparing(table -> !timed || !mayListLimits(table)).thenComparing(TableSurvey::allRows))
                .orElse(null);
        List<TableSurvey> tables = all.values().stream()
                .filter(table -> table == main || (main != null && continues(table, main))).toList();
        return new SheetSurvey(sheet, timed, tables);
    }

    /**
     * Reads the sheet again without its header if cells are separated by spaces and the header has more words than a row has cells. In that
     * case some title contains a space, and there is no way to know which.
     */
    SheetSurvey withFittingHeader() throws IOException {
        for (TableSurvey table : tables) {
            ColumnSurvey last = table.rows() == 0 || !table.head().hasTitles() ? null : table.columns().get(table.columns().size() - 1);
            if (last != null && table.sample().get(0).isSplitAtBlanks() && last.filled() == 0 && !last.title().is(Vocabulary.STATUS)) {
                return of(sheet.withHeader(0));
            }
        }
        return this;
    }

    /**
     * Copies dates down in a hand-kept log that has the date only in the first row of each day. This is done only if many rows have no
     * date, because a few missing dates may just be errors.
     */
    private SheetSurvey withAllDates() throws IOException {
        TableSurvey table = tables.get(0);
        int anchor = table.head().anchor();
        if (table.head().line() == 0 || anchor + 1 >= table.columns().size()) {
            return this;
        }
        ColumnSurvey dates = table.columns().get(anchor);
        if (!dates.isDates() || dates.hasTimeOfDay() || dates.changes() < dates.filled() - 1
                || !table.columns().get(anchor + 1).isClocks()) {
            return this;
        }
        SheetSurvey filled = of(sheet.withDatesFilledDown(anchor), true);
        return filled.rows() - rows() >= Math.max(2, rows() / 2) ? filled : this;
    }

    /** Whether the table continues the main table's readings, like the second of two concatenated exports. */
    private static boolean continues(TableSurvey table, TableSurvey main) {
        if (!hasValues(table) || !table.head().hasTitles() || (mayListLimits(table) && !mayListLimits(main))) {
            return false;
        }
        List<String> words = table.timeTitle().words();
        List<String> mainWords = main.timeTitle().words();
        return !words.isEmpty() && !mainWords.isEmpty() && words.get(0).equals(mainWords.get(0));
    }

    /**
     * Whether a short table may list a logger's alarm limits instead of readings. Such a table can have a title like "Delay time", but that
     * column holds no dates, and either its values repeat or the rows begin with a label.
     */
    private static boolean mayListLimits(TableSurvey table) {
        if (table.rows() > MAX_LIMIT_ROWS || table.head().anchor() >= table.columns().size()) {
            return false;
        }
        ColumnSurvey times = table.columns().get(table.head().anchor());
        if (times.isDates() || times.beginsWithNumericTime()) {
            return false;
        }
        return table.columns().get(0).isText() || times.changes() < table.rows() - 1;
    }

    private static boolean hasValues(TableSurvey table) {
        return table.rows() == 0 || table.columns().stream().anyMatch(SheetSurvey::holdsValues);
    }

    private static boolean holdsValues(ColumnSurvey column) {
        if (column.values().isEmpty() || column.namesTime()) {
            return false;
        }
        Title title = column.title();
        boolean numbersRows = title.is(Vocabulary.ROW_NUMBER) && column.isWholeNumbers() && !Measure.isKnown(title.text());
        return !numbersRows;
    }

    /** Whether the sheet appears to contain readings, as opposed to a list of events or settings. */
    boolean hasReadings() {
        return timed && tables.stream().anyMatch(table -> table.head().hasTitles() && hasValues(table));
    }

    long rows() {
        return tables.stream().mapToLong(TableSurvey::allRows).sum();
    }
}
