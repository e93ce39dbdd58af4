package sensornet.sensor.imports.plan;

import java.util.List;

/**
 * A description for the user of how one table of a file is imported.
 *
 * @param source the file's format, the sheet's name and the header's line number
 * @param time how the times are read
 * @param notes sentences about skipped rows, unused options and assumptions
 */
public record TablePlan(String source, long rows, String time, List<Line> columns, List<String> notes) {
    /**
     * Describes how one column is imported. The last three components are empty unless the column holds values.
     *
     * @param number the 1-based column number
     * @param lowest the lowest imported value, after scaling and unit conversion
     * @param leftOut the number of skipped cells, with a few examples
     */
    public record Line(int number, String title, String becomes, String lowest, String highest, String leftOut) {
    }

    public TablePlan {
        columns = List.copyOf(columns);
        notes = List.copyOf(notes);
    }
}
