package sensornet.sensor.imports.plan;

import sensornet.sensor.imports.cell.Stamp;
import sensornet.sensor.imports.cell.TimeText;

/** Parses the times of one column. Caches the last result, because consecutive rows often share a date or a time. */
final class TimeCells {
    private String lastCell = "";
    private Stamp lastStamp;

    /** Returns the same result as {@link TimeText#parse}. Not thread-safe. */
    Stamp parse(String cell) {
        if (!cell.equals(lastCell)) {
            lastStamp = TimeText.parse(cell);
            lastCell = cell;
        }
        return lastStamp;
    }
}
