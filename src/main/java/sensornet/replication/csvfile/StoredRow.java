package sensornet.replication.csvfile;

import java.util.List;

/**
 * An immutable row of a sensor's CSV file. Unlike a {@link CsvRow}, it stays valid after the next row is read.
 *
 * @param timestamp the timestamp as written in the file
 * @param values the text of each quantity's value, in column order; an empty string where the reading has no value
 */
public record StoredRow(long sequence, String timestamp, List<String> values) {
    public StoredRow {
        values = List.copyOf(values);
    }

    /** Returns the timestamp in milliseconds since 1970, or {@link SensorFile#NO_TIME} if it is not a valid date and time. */
    public long millis() {
        return SensorFile.millis(timestamp);
    }
}
