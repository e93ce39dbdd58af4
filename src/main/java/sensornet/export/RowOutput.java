package sensornet.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Writes a stream of rows of many sensors in one {@link RowFormat}. In CSV a row has the six common columns and ends with
 * its last value. So the lines of a sensor without further quantities do not depend on what the others measure. A header
 * line comes at the beginning of the record, and before a row with a quantity that the last header does not name. Memory:
 * one header. Not thread-safe.
 */
public final class RowOutput {
    /** A header with more columns is not continued: the next one names only those of its row. */
    static final int MOST_FURTHER = 250;
    private static final int FIXED = RowFormat.COLUMNS.size();

    /** Takes lines without their line feed. */
    @FunctionalInterface
    public interface Lines {
        void line(String text) throws IOException;
    }

    private final RowFormat format;
    private final Supplier<? extends Collection<String>> expected;
    private final Lines out;
    private boolean headerDue;
    /** The further quantities that the last header names, with their place after the six columns. */
    private final Map<String, Integer> places = new HashMap<>();
    private final List<String> names = new ArrayList<>();

    /**
     * @param header whether the stream begins with a header line, if the format has one
     * @param expected names of further quantities that will probably come, so that one header is enough; asked once, at the
     *     first header
     */
    public RowOutput(RowFormat format, boolean header, Supplier<? extends Collection<String>> expected, Lines out) {
        this.format = format;
        this.headerDue = header && format == RowFormat.CSV;
        this.expected = expected;
        this.out = out;
    }

    /** @param row see {@link RowFormat} */
    public void row(String[] row) throws IOException {
        if (format != RowFormat.CSV) {
            out.line(format.line(row));
            return;
        }
        if (headerDue || !isNamed(row)) {
            header(row);
        }
        out.line(row.length == FIXED ? format.line(row) : wide(row));
    }

    private boolean isNamed(String[] row) {
        for (int i = FIXED; i < row.length; i++) {
            if (!places.containsKey(RowFormat.name(row, i))) {
                return false;
            }
        }
        return true;
    }

    private void header(String[] row) throws IOException {
        if (places.isEmpty()) {
            expected.get().forEach(this::add);
        }
        for (int again = 0; again < 2; again++) {
            for (int i = FIXED; i < row.length; i++) {
                add(RowFormat.name(row, i));
            }
            if (names.size() <= MOST_FURTHER) {
                break;
            }
            names.clear();
            places.clear();
        }
        headerDue = false;
        out.line(String.join(",", RowFormat.COLUMNS) + (names.isEmpty() ? "" : "," + String.join(",", names)));
    }

    private void add(String name) {
        if (places.putIfAbsent(name, names.size()) == null) {
            names.add(name);
        }
    }

    private String wide(String[] row) {
        String[] values = new String[names.size()];
        int last = 0;
        for (int i = FIXED; i < row.length; i++) {
            int place = places.get(RowFormat.name(row, i));
            values[place] = RowFormat.value(row, i);
            last = Math.max(last, place);
        }
        StringBuilder line = new StringBuilder(200).append(row[0]);
        for (int i = 1; i < FIXED; i++) {
            line.append(',').append(row[i]);
        }
        for (int i = 0; i <= last; i++) {
            line.append(',').append(values[i] == null ? "" : values[i]);
        }
        return line.toString();
    }

    /** The stream ends: writes the header if there was no row. */
    public void end() throws IOException {
        if (headerDue) {
            header(new String[0]);
        }
    }
}
