package sensornet.http;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import sensornet.csvfile.SensorFile;
import sensornet.query.CsvReadings;
import sensornet.query.SensorHistory;
import sensornet.query.SensorTable;

/**
 * The sensors that a change may name. The table of current values does not know them all: in a flood, such as an import, it is seconds
 * behind the files.
 */
final class RecordedSensors {
    private RecordedSensors() {
    }

    /** By id, the time of its current value, or else of its last row. A sensor that has only undone rows is left out. */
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
