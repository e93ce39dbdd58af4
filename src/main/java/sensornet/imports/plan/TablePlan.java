package sensornet.imports.plan;

import java.util.List;

/**
 * How one table of a file is read, for people.
 *
 * @param source the sheet, format and line of the header
 * @param time how the times are read
 * @param notes sentences about rows that are left out, options that are not used, and doubts
 */
public record TablePlan(String source, long rows, String time, List<Line> columns, List<String> notes) {
    /**
     * What a column becomes. The last three are empty unless it holds values.
     *
     * @param number from 1 on
     * @param lowest as recorded
     * @param leftOut how many cells, and some of them
     */
    public record Line(int number, String title, String becomes, String lowest, String highest, String leftOut) {
    }

    public TablePlan {
        columns = List.copyOf(columns);
        notes = List.copyOf(notes);
    }
}
