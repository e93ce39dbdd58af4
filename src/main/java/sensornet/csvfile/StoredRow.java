package sensornet.csvfile;

import java.util.List;

/**
 * A row of a sensor's CSV file that may be kept, unlike a {@link CsvRow}.
 *
 * @param timestamp as it is written
 * @param values the digits of each quantity, in the order of the file's columns; empty where the reading has none
 */
public record StoredRow(long sequence, String timestamp, String sensor, List<String> values) {
    public StoredRow {
        values = List.copyOf(values);
    }

    /** Milliseconds since 1970; {@link SensorFile#NO_TIME} if there is no such day or hour. */
    public long millis() {
        return SensorFile.millis(timestamp);
    }
}
