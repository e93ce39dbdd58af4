package sensornet.sensor.imports.file;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The records of a text file, or of one sheet of a workbook. It may hold several tables, and lines that belong to none. */
public final class Sheet {
    /** Receives a sheet's records in file order. */
    @FunctionalInterface
    public interface Visitor {
        void row(TableHead table, TextRecord row) throws IOException;

        /** Receives a non-empty line that is neither a row nor part of a header. */
        default void other(TextRecord line) {
        }
    }

    /**
     * What the reader of a text file reports besides its records.
     *
     * @param ignoredForDash the first line that was ignored only because of a {@link LoneDash}
     */
    private record Reading(boolean mayHaveLoneDashes, List<String> notes, Optional<TextRecord> ignoredForDash) {
        static final Reading PLAIN = new Reading(false, List.of(), Optional.empty());
    }

    private final String name;
    private final Supplier<String> format;
    private final RecordSource records;
    /** The header of the sheet's only table, or null if {@link TableFinder} must detect the headers. */
    private final TableHead head;
    private final long headerLine;
    private final Reading reading;

    private Sheet(String name, Supplier<String> format, RecordSource records, TableHead head, long headerLine, Reading reading) {
        this.headerLine = headerLine;
        this.name = name;
        this.format = format;
        this.records = records;
        this.head = head;
        this.reading = reading;
    }

    /** Creates a sheet with known column titles, in which every record is a row of one table. */
    static Sheet titled(Supplier<String> format, RecordSource rows, List<String> titles, List<String> remarks) {
        return new Sheet("", format, rows, new TableHead(titles, remarks, 0, 0), TableFinder.ANY_LINE, Reading.PLAIN);
    }

    static Sheet searched(String name, Supplier<String> format, RecordSource records) {
        return new Sheet(name, format, records, null, TableFinder.ANY_LINE, Reading.PLAIN);
    }

    /** Returns a copy whose header is on the given line; 0 means no header. Formats that name each value, such as JSON, ignore this. */
    public Sheet withHeader(long line) {
        return new Sheet(name, format, records, head, line, reading);
    }

    Sheet withIgnoredLines(List<String> notes, Optional<TextRecord> ignoredForDash) {
        return new Sheet(name, format, records, head, headerLine, new Reading(false, notes, ignoredForDash));
    }

    Sheet withLoneDashes() {
        return new Sheet(name, format, records, head, headerLine, new Reading(true, List.of(), Optional.empty()));
    }

    /** Whether a cell may be a {@link LoneDash} of unknown meaning, which requires that spaces separate the cells. */
    public boolean mayHaveLoneDashes() {
        return reading.mayHaveLoneDashes();
    }

    /** Returns the first line that did not become a record only because of a {@link LoneDash}. */
    public Optional<TextRecord> ignoredForDash() {
        return reading.ignoredForDash();
    }

    /** Returns sentences for the user about lines of the file that did not become records. */
    public List<String> notes() {
        return reading.notes();
    }

    /** Returns a copy with only the table's columns from {@code from} to {@code to} (exclusive). The columns keep their indexes. */
    public Sheet columns(TableHead table, int from, int to) {
        return derived(() -> format() + ", columns " + (from + 1) + " to " + to, sink -> records.read(record -> {
            // Remarks apply to all columns, so they stay whole. A wide line just above the titles holds units, and is not a remark.
            boolean isRemark = record.line() < table.line() - (2 * record.width() > table.titles().size() ? 1 : 0);
            sink.accept(isRemark ? record : record.only(from, to));
        }));
    }

    /** Returns a copy in which {@link DateFiller} fills the column's empty cells with the date above them. */
    public Sheet withDatesFilledDown(int column) {
        return derived(() -> format() + ", dates filled down", sink -> records.read(new DateFiller(column, sink)));
    }

    private Sheet derived(Supplier<String> otherFormat, RecordSource otherRecords) {
        Sheet sheet = searched(name, otherFormat, otherRecords).withHeader(headerLine);
        return mayHaveLoneDashes() ? sheet.withLoneDashes() : sheet;
    }

    /** Returns the worksheet's name, or an empty string for a text file. */
    public String name() {
        return name;
    }

    /** Describes the encoding and separator for the user. Call it after {@link #walk}, because the encoding is final only then. */
    public String format() {
        return format.get();
    }

    /** @param timed true if a table's first row must have a timestamp; false if any row of numbers can start a table */
    public void walk(boolean timed, Visitor visitor) throws IOException {
        if (head != null) {
            records.read(row -> visitor.row(head, row));
        } else {
            new TableFinder(timed, headerLine, visitor).walk(records);
        }
    }
}
