package sensornet.process.stored;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sensornet.json.JsonReader;
import sensornet.process.Await;

/** Finds out what a host records for one line of input. */
final class InputRows {
    private static final String MARKER = "marker";
    private static final Set<String> NO_VALUES = Set.of("sequence", "timestamp", "sensor_id");

    private InputRows() {
    }

    /** Returns each recorded value as {@code SENSOR COLUMN=VALUE}. The list is empty if the host rejects the line. */
    static List<String> of(StoredHost host, String line) throws IOException {
        long before = host.get("/readings?format=json").lines().count();
        String path = "/readings?format=json&from=" + (before + 1);
        // A line may give any number of rows, so a second line marks their end.
        host.process().feed(List.of(line.replace('\'', '"'), "DATA|" + MARKER + "|2025-06-01T00:00:00Z|0||"));
        Await.until("the marker is recorded", () -> host.get(path).contains(MARKER));
        List<String> values = new ArrayList<>();
        for (String json : host.get(path).lines().toList()) {
            Map<?, ?> row = (Map<?, ?>) JsonReader.read(json, digits -> digits);
            Object sensor = row.get("sensor_id");
            row.forEach((column, value) -> {
                if (!sensor.equals(MARKER) && !NO_VALUES.contains(column) && value != null) {
                    values.add(sensor + " " + column + "=" + value);
                }
            });
        }
        return values;
    }
}
