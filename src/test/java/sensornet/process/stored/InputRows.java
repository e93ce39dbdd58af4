package sensornet.process.stored;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import sensornet.process.Await;
import sensornet.process.WrittenRows;

/** Finds out what a host records for one line of input. */
final class InputRows {
    private static final String MARKER = "marker";
    private static final int FIRST_VALUE_COLUMN = 3;

    private InputRows() {
    }

    /** Returns each recorded value as {@code SENSOR COLUMN=VALUE}. The list is empty if the host rejects the line. */
    static List<String> of(Host host, String line) throws IOException {
        WrittenRows before = host.process().csv();
        // A line may give any number of rows, so a second line marks their end.
        host.process().feed(List.of(line.replace('\'', '"'), "DATA|" + MARKER + "|2025-06-01T00:00:00Z|0||"));
        Await.until("the marker is recorded", () -> host.process().csv().rowCount(MARKER) > before.rowCount(MARKER));
        // One batch of rows reaches its files in any order, but is complete before the next batch begins.
        host.record(List.of("DATA|" + MARKER + "|2025-06-01T00:00:00Z|0||"));
        List<String> values = new ArrayList<>();
        host.process().csv().withoutTornTail().bySensor().forEach((sensor, bytes) -> {
            if (!sensor.equals(MARKER)) {
                List<String> lines = new String(bytes, StandardCharsets.UTF_8).lines().toList();
                lines.stream().skip(1 + before.rowCount(sensor)).forEach(row -> values.addAll(values(sensor, lines.get(0), row)));
            }
        });
        return values;
    }

    private static List<String> values(String sensor, String header, String row) {
        String[] columns = header.split(",");
        String[] cells = row.split(",");
        List<String> values = new ArrayList<>();
        for (int i = FIRST_VALUE_COLUMN; i < cells.length; i++) {
            if (!cells[i].isEmpty()) {
                values.add(sensor + " " + columns[i] + "=" + cells[i]);
            }
        }
        return values;
    }
}
