package sensornet.sensor.imports.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sensornet.sensor.imports.cell.NumberText;
import sensornet.sensor.imports.cell.Title;
import sensornet.sensor.imports.file.LoneDash;
import sensornet.sensor.imports.file.TableHead;
import sensornet.sensor.imports.file.TextRecord;
import sensornet.sensor.imports.file.UnreadableFile;
import sensornet.sensor.source.Texts;

/** Collects statistics on each column and a sample of the first rows, during the first pass over a table. */
final class TableSurvey {
    private static final int MAX_FOOTER_LINE = 300;
    private static final int SAMPLE_ROWS = 300;
    private static final int SAMPLE_CELLS = 30_000;
    private static final int MAX_SHOWN = 12;

    private final TableHead head;
    private final List<TextRecord> sample = new ArrayList<>();
    private final List<ColumnSurvey> columns = new ArrayList<>();
    private final boolean endsWithQuantity;
    /** The table's label and unit columns. Null until the sample is complete. */
    private LabelColumns naming;
    private TextRecord firstTooWide;
    private TextRecord tooWideWithDash;
    private TextRecord last;
    private TextRecord lastSurveyed;
    private long tooWide;
    private long rows;
    private List<String> footer = List.of();

    TableSurvey(TableHead head) {
        this.head = head;
        endsWithQuantity = head.hasTitles() && Measure.isKnown(head.title(head.titles().size() - 1));
    }

    /**
     * Whether the row has more cells than the header, so that values may be under the wrong titles. Decimal commas in a comma-separated
     * file cause this. A word after the last measurement does not count, nor do notes after an empty cell.
     */
    boolean isTooWide(TextRecord row) {
        String extra = head.hasTitles() ? row.cell(head.titles().size()) : "";
        return !extra.isEmpty() && (!endsWithQuantity || NumberText.parse(extra) != null);
    }

    void add(TextRecord row) throws UnreadableFile {
        if (isTooWide(row)) {
            firstTooWide = tooWide++ == 0 ? row : firstTooWide;
            if (tooWideWithDash == null && LoneDash.isIn(String.join(" ", row.cells()))) {
                tooWideWithDash = row;
            }
            return;
        }
        rows++;
        last = row;
        if (naming != null) {
            survey(row);
            return;
        }
        sample.add(row);
        if (sample.size() == SAMPLE_ROWS || sample.size() * row.width() > SAMPLE_CELLS) {
            endSample();
        }
    }

    /** Completes the sample and surveys its rows, unless that is already done. Must be called after the last row. */
    void endSample() throws UnreadableFile {
        if (naming == null) {
            int width = head.hasTitles() ? head.titles().size() : sample.stream().mapToInt(TextRecord::width).max().orElse(0);
            while (columns.size() < width) {
                columns.add(new ColumnSurvey(columns.size(), head.title(columns.size()), sample));
            }
            naming = new LabelColumns(head.titles(), sample);
            for (TextRecord row : sample) {
                survey(row);
            }
        }
    }

    private void survey(TextRecord row) throws UnreadableFile {
        for (int i = 0; i < Math.min(columns.size(), row.width()); i++) {
            columns.get(i).add(row, lastSurveyed, naming);
        }
        lastSurveyed = row;
    }

    /**
     * Throws if many rows are wider than the header, because the remaining rows then fit only by chance. Also adds a question for the user
     * when an untitled column may result from splitting at decimal commas.
     */
    void requireRightWidth(ImportOptions options, Findings findings) throws UnreadableFile {
        int titled = IntStream.range(0, columns.size()).filter(i -> !head.title(i).isEmpty()).max().orElse(columns.size()) + 1;
        if (titled < columns.size() && columns.get(titled).isNumbers() && options.decimalComma().isEmpty()
                && columns.stream().noneMatch(ColumnSurvey::hasFractions)) {
            findings.ask(OpenQuestion.choice("column " + (titled + 1) + " has no title, so decimal commas may have been read as separators",
                    "give " + ImportOptions.DECIMAL + " point if the file has no decimal commas, or export with semicolons",
                    List.of(new OpenQuestion.Choice("the file has no decimal commas", ImportOptions.DECIMAL, "point"))));
        }
        if ((tooWide > 1 && 4 * tooWide > rows) || (rows == 0 && tooWide > 0)) {
            throw new UnreadableFile("line " + firstTooWide.line() + " has " + firstTooWide.width() + " cells, but the header has "
                    + head.titles().size()
                    + " titles: give each column a title, or export with semicolons if the numbers have decimal commas");
        }
    }

    /** Returns the first row that may be too wide only because a sign became a cell of its own. */
    Optional<TextRecord> tooWideWithDash() {
        return Optional.ofNullable(tooWideWithDash);
    }

    TextRecord firstRow() {
        return sample.isEmpty() ? firstTooWide : sample.get(0);
    }

    /** Returns a preliminary plan without column roles. Its notes help the user to fix a wrong header or separator. */
    TablePlan outline(String source) {
        TextRecord first = firstRow();
        String cells = IntStream.range(0, Math.min(first.width(), MAX_SHOWN)).mapToObj(i -> (i + 1) + " " + Texts.shown(first.cell(i)))
                .collect(Collectors.joining(", "));
        return new TablePlan(source, allRows(), "not read yet",
                columns.stream().map(column -> new TablePlan.Line(column.index() + 1, column.title().text(), "", "", "", "")).toList(),
                List.of("cells of the first row (line " + first.line() + "), by column: " + cells,
                        "if titles or cells are wrong, give " + ImportOptions.HEADER + " LINE|none or " + ImportOptions.SEPARATOR));
    }

    /** Returns the last row that is not too wide, or null if there is none. */
    TextRecord lastRow() {
        return last;
    }

    void setFooter(List<TextRecord> lines) {
        footer = lines.stream().map(line -> String.join(" ", line.cells()).strip()).filter(line -> line.length() <= MAX_FOOTER_LINE)
                .toList();
    }

    /** The first lines below the last row of the sheet. */
    List<String> footer() {
        return footer;
    }

    /** Returns additional lines that may state a time zone: the footer, and "title: first cell" for each time zone column. */
    List<String> otherZoneHints() {
        return Stream.concat(footer.stream(), columns().stream().filter(column -> column.title().is(Vocabulary.OF_ZONES))
                .map(column -> column.title().text() + ": " + column.first())).toList();
    }

    TableHead head() {
        return head;
    }

    /** Returns the title of the anchor column, which is the time column or, in a table without times, the first column of values. */
    Title timeTitle() {
        return Title.of(head.title(head.anchor()));
    }

    long rows() {
        return rows;
    }

    /** Returns the number of rows, including those that are wider than the header. */
    long allRows() {
        return rows + tooWide;
    }

    List<TextRecord> sample() {
        return sample;
    }

    List<ColumnSurvey> columns() {
        return columns;
    }

    LabelColumns naming() {
        return naming;
    }
}
