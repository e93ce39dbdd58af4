package sensornet.sensor.imports.plan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sensornet.base.text.ZoneNames;
import sensornet.sensor.imports.cell.Title;
import sensornet.sensor.imports.file.Sheet;
import sensornet.sensor.imports.file.TableHead;
import sensornet.sensor.imports.file.TextRecord;
import sensornet.sensor.imports.file.UnreadableFile;

/** Splits a table of side-by-side series that each have a time column, so that each series keeps its own times. */
final class SideBySide {
    /** The number of series is limited because the file is read again for each series. */
    private static final int MAX_SERIES = 64;

    private final TableSurvey table;
    /** The column of dates of each series. */
    private final List<ColumnSurvey> dates = new ArrayList<>();
    /** Whether each series ends with its time, instead of beginning with it. */
    private final boolean isTimeLast;

    private SideBySide(TableSurvey table) {
        this.table = table;
        ColumnSurvey latest = null;
        for (ColumnSurvey column : table.columns()) {
            if (isTime(column)) {
                latest = latest == null && (dates.isEmpty() || isTitledAlike(column, dates.get(0))) ? column : latest;
            } else if (latest != null && column.isNumbers() && !column.namesTime()) {
                dates.add(latest);
                latest = null;
            }
        }
        isTimeLast = latest != null && !dates.isEmpty() && end(latest) == table.columns().size()
                && table.columns().stream().limit(dates.get(0).index()).anyMatch(column -> Measure.isKnown(column.title().text()));
        if (isTimeLast) {
            dates.add(latest);
        }
    }

    /** Returns one sheet per series, or an empty list if all values in a row share the same time. */
    static List<Sheet> split(SheetSurvey survey) throws IOException {
        TableSurvey table = survey.tables().get(0);
        SideBySide series = new SideBySide(table);
        if (table.head().line() == 0 || series.dates.size() < 2 || !series.timesDiffer(survey.sheet())) {
            return List.of();
        }
        if (series.dates.size() > MAX_SERIES) {
            throw new UnreadableFile("it has more than " + MAX_SERIES + " series, each with its own time column: export fewer series");
        }
        List<Sheet> sheets = new ArrayList<>();
        for (int i = 0; i < series.dates.size(); i++) {
            sheets.add(survey.sheet().columns(table.head(), series.start(i), series.start(i + 1)));
        }
        return sheets;
    }

    private static boolean isTime(ColumnSurvey column) {
        boolean holdsTimes = column.isDates() || column.beginsWithNumericTime();
        return holdsTimes && column.title().namesTime() && !column.title().has(Vocabulary.OTHER_TIME);
    }

    /**
     * Whether two columns of times may belong to two series, as "Time" and "Time.1" or "Fridge time" and "Cold room time" do. "Time" and
     * "Boot time" do not, and neither does one time in two zones.
     */
    private boolean isTitledAlike(ColumnSurvey one, ColumnSurvey other) {
        boolean isNamedAlike = letters(one).equals(letters(other)) || (namesItsValues(one) && namesItsValues(other));
        boolean hasSameZone = ZoneNames.find(one.title().text()).equals(ZoneNames.find(other.title().text()));
        return isNamedAlike && hasSameZone && one.isDates() == other.isDates();
    }

    /** Whether the time column's title shares a word with the next column's title, as in "Fridge time, Fridge value". */
    private boolean namesItsValues(ColumnSurvey time) {
        List<String> next = Title.of(table.head().title(end(time))).words();
        return letters(time).stream().anyMatch(next::contains);
    }

    private static List<String> letters(ColumnSurvey column) {
        return column.title().words().stream().filter(word -> !Character.isDigit(word.charAt(0))).toList();
    }

    /** Whether the series have different times in any line. Also checks lines after the first series ends, as others may continue. */
    private boolean timesDiffer(Sheet sheet) throws IOException {
        AtomicBoolean differ = new AtomicBoolean();
        sheet.walk(true, new Sheet.Visitor() {
            @Override
            public void row(TableHead head, TextRecord row) {
                String first = time(row, dates.get(0));
                differ.set(differ.get()
                        || dates.stream().map(column -> time(row, column)).anyMatch(time -> !time.isEmpty() && !time.equals(first)));
            }

            @Override
            public void other(TextRecord line) {
                if (line.line() > table.sample().get(0).line() && time(line, dates.get(0)).isEmpty()) {
                    row(table.head(), line);
                }
            }
        });
        return differ.get();
    }

    private String time(TextRecord row, ColumnSurvey date) {
        return IntStream.range(date.index(), end(date)).mapToObj(row::cell).collect(Collectors.joining());
    }

    /** Returns the index of the column that follows this date column and its time-of-day column, if it has one. */
    private int end(ColumnSurvey date) {
        int next = date.index() + 1;
        return next < table.columns().size() && table.columns().get(next).isClocks() ? next + 1 : next;
    }

    /** Returns the index of a series' first column, including any repeated columns before its dates, such as a row number. */
    private int start(int series) {
        if (series == dates.size()) {
            return table.columns().size();
        }
        if (isTimeLast) {
            return series == 0 ? 0 : end(dates.get(series - 1));
        }
        int start = dates.get(series).index();
        for (int lead = dates.get(0).index(); lead > 0 && table.head().title(lead - 1).equals(table.head().title(start - 1)); lead--) {
            start--;
        }
        return start;
    }
}
