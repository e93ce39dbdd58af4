package sensornet.imports.file;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/** The records of a text file, or of one sheet of a workbook. It may hold several tables, and lines that belong to none. */
public final class Sheet {
    /** Takes the records of a sheet in their order. */
    @FunctionalInterface
    public interface Visitor {
        void row(TableHead table, TextRecord row) throws IOException;

        /** A line with text that is neither a row nor part of a header. */
        default void other(TextRecord line) {
        }
    }

    private final String name;
    private final Supplier<String> format;
    private final RecordSource records;
    /** Null if the headers have to be found. */
    private final TableHead head;
    private final long headerLine;

    private Sheet(String name, Supplier<String> format, RecordSource records, TableHead head, long headerLine) {
        this.headerLine = headerLine;
        this.name = name;
        this.format = format;
        this.records = records;
        this.head = head;
    }

    /** All records are rows of one table. */
    static Sheet titled(Supplier<String> format, RecordSource rows, List<String> titles, List<String> remarks) {
        return new Sheet("", format, rows, new TableHead(titles, remarks, 0, 0), TableFinder.ANY_LINE);
    }

    static Sheet searched(String name, Supplier<String> format, RecordSource records) {
        return new Sheet(name, format, records, null, TableFinder.ANY_LINE);
    }

    /** The same sheet with its titles in that line, or with none for 0. A format that names each value keeps those names. */
    public Sheet withHeader(long line) {
        return new Sheet(name, format, records, head, line);
    }

    /** The same sheet with only the columns {@code from..to} of that table, without {@code to}. They keep their numbers. */
    public Sheet columns(TableHead table, int from, int to) {
        return searched(name, () -> format() + ", columns " + (from + 1) + " to " + to, sink -> records.read(record -> {
            // Remarks hold for all columns. A wide line just above the titles has their units.
            boolean isRemark = record.line() < table.line() - (2 * record.width() > table.titles().size() ? 1 : 0);
            sink.accept(isRemark ? record : record.only(from, to));
        })).withHeader(headerLine);
    }

    /** The same sheet, where a date in that column also holds for the later times of day below it. */
    public Sheet withDatesFilledDown(int column) {
        return searched(name, () -> format() + ", dates filled down", sink -> records.read(new DateFiller(column, sink)))
                .withHeader(headerLine);
    }

    /** Empty for a text file. */
    public String name() {
        return name;
    }

    /** Encoding and separator, for people. Ask after a walk. */
    public String format() {
        return format.get();
    }

    /** @param timed whether a table begins only at a row with a time; otherwise at any row of numbers */
    public void walk(boolean timed, Visitor visitor) throws IOException {
        if (head != null) {
            records.read(row -> visitor.row(head, row));
        } else {
            new TableFinder(timed, headerLine, visitor).walk(records);
        }
    }
}
