package sensornet.sensor.imports.file;

import java.util.List;

/**
 * The header and remarks of a table. A header that repeats with the same unit and zone remarks yields the same instance.
 *
 * @param titles the column titles, including the units from a line of units; empty if the table has no header
 * @param remarks the lines above the header, and the first line between the header and the rows, if any
 * @param line the header's line number, or 0 if there is no header line
 * @param anchor the index of the column that must hold a value for a record to count as a row, usually the first time column
 */
public record TableHead(List<String> titles, List<String> remarks, long line, int anchor) {
    public TableHead {
        titles = List.copyOf(titles);
        remarks = List.copyOf(remarks);
    }

    public boolean hasTitles() {
        return !titles.isEmpty();
    }

    /** Returns the column's title, or an empty string if it has none. */
    public String title(int column) {
        return column < titles.size() ? titles.get(column) : "";
    }
}
