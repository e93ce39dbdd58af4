package sensornet.imports.plan;

import sensornet.imports.cell.Stamp;
import sensornet.imports.cell.TimeText;

/** Parses the times of one column. Rows of several sensors share a time, and those of a day a date, so it remembers the last cell. */
final class TimeCells {
    private String lastCell = "";
    private Stamp lastStamp;

    /** As {@link TimeText#parse}. Not thread-safe. */
    Stamp parse(String cell) {
        if (!cell.equals(lastCell)) {
            lastStamp = TimeText.parse(cell);
            lastCell = cell;
        }
        return lastStamp;
    }
}
