package sensornet.imports.file;

import java.util.List;

/**
 * What stands above the rows of a table. A header that comes again gives the same head, so its rows continue the table.
 *
 * @param titles with the units of a row of units added; none if the table has no header
 * @param remarks the lines above the header
 * @param line of the header; 0 if it has none
 * @param anchor the column whose cell makes a record a row: the first one with a time
 */
public record TableHead(List<String> titles, List<String> remarks, long line, int anchor) {
    public TableHead {
        titles = List.copyOf(titles);
        remarks = List.copyOf(remarks);
    }

    public boolean hasTitles() {
        return !titles.isEmpty();
    }

    /** Empty if the column has none. */
    public String title(int column) {
        return column < titles.size() ? titles.get(column) : "";
    }
}
