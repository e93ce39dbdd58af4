package sensornet.imports.plan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.imports.cell.Title;
import sensornet.imports.file.Sheet;
import sensornet.imports.file.TableHead;
import sensornet.imports.file.TextRecord;

/**
 * The first pass over a sheet.
 *
 * @param timed how the sheet was walked
 * @param tables those with readings: the longest, and the others that have the same title above their times, as joined exports do
 */
record SheetSurvey(Sheet sheet, boolean timed, List<TableSurvey> tables) {
    private static final int FOOTER_LINES = 20;
    private static final int MOST_LIMITS = 50;

    static SheetSurvey of(Sheet sheet) throws IOException {
        SheetSurvey timed = of(sheet, true);
        if (timed.tables.stream().anyMatch(table -> table.timeTitle().namesTime())) {
            return timed.withAllDates();
        }
        // One date among the remarks must not hide a table that has none.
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
            table.endWith(footer);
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
     * Reads the sheet again without its header, if the cells are split at blanks and the header has more words than a row has cells. Some
     * title then has two words, and nothing tells which.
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
     * A log that is kept by hand has the date only in the first row of each day, so it is copied to the rows below. That is done only if
     * many rows have no date, since a few may just have lost theirs.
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

    /** Whether it has more readings of the main table's kind, as the second of two joined exports has. */
    private static boolean continues(TableSurvey table, TableSurvey main) {
        if (!hasValues(table) || !table.head().hasTitles() || (mayListLimits(table) && !mayListLimits(main))) {
            return false;
        }
        List<String> words = table.timeTitle().words();
        List<String> mainWords = main.timeTitle().words();
        return !words.isEmpty() && !mainWords.isEmpty() && words.get(0).equals(mainWords.get(0));
    }

    /** A logger's limits have titles such as "Delay time" too. But those are no dates, and they repeat, or each row has a label. */
    private static boolean mayListLimits(TableSurvey table) {
        if (table.rows() > MOST_LIMITS || table.head().anchor() >= table.columns().size()) {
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

    /** Whether it looks like readings, and not like a list of events or settings. */
    boolean hasReadings() {
        return timed && tables.stream().anyMatch(table -> table.head().hasTitles() && hasValues(table));
    }

    long rows() {
        return tables.stream().mapToLong(TableSurvey::allRows).sum();
    }
}
