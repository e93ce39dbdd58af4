package sensornet.http;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import sensornet.monitor.query.CsvReadings;
import sensornet.monitor.query.SensorHistory;
import sensornet.monitor.query.SensorTable;
import sensornet.replication.csvfile.SensorFile;

/**
 * Lists the sensors that a change request may refer to. It also reads the CSV files, because under heavy load, such as an import, the table
 * of current values lags seconds behind them.
 */
final class RecordedSensors {
    private RecordedSensors() {
    }

    /**
     * Maps each id to the time of its current value, or else of its last row, in epoch milliseconds ({@code Long.MIN_VALUE} if that row is
     * unreadable). An id without a current value is omitted if its last row belongs to an undone import.
     */
    static Map<String, Long> lastHeard(SensorTable table, SensorHistory history) throws IOException {
        Map<String, Long> heard = new HashMap<>();
        table.sensors().forEach(last -> heard.put(last.id(), SensorFile.millis(last.timestamp())));
        CsvReadings files = new CsvReadings(history);
        for (String id : files.sensors()) {
            try {
                if (!heard.containsKey(id)) {
                    files.after(id, 0, 1).forEach(row -> heard.put(id, row.millis()));
                }
            } catch (IOException unreadable) {
                heard.put(id, Long.MIN_VALUE); // one damaged file must not stop every change
            }
        }
        return heard;
    }
}
