package sensornet.monitor.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.feed.JournalViews;
import sensornet.feed.RecordFeed;
import sensornet.model.ViewId;
import sensornet.monitor.query.SensorTable.Last;

class SensorTableTest {
    private static final String SIX = "sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa";
    private static final JournalViews NO_VIEWS = new JournalViews(0, 0, ViewId.NONE, List.of());

    @TempDir
    Path dir;

    private List<Last> sensors() throws IOException {
        CsvReadings files = new CsvReadings(Histories.of(dir));
        try (RecordFeed feed = new RecordFeed(dir, () -> NO_VIEWS, () -> 0, files)) {
            Files.writeString(dir.resolve("journal"), "");
            SensorTable table = new SensorTable(files, feed::catchUp);
            feed.add(table);
            return table.sensors();
        }
    }

    private static Map<String, String> values(Last last) {
        Map<String, String> values = new TreeMap<>();
        last.forEach(values::put);
        return values;
    }

    @Test
    void quantitiesThatComeByTurnsAreAllThere() throws IOException {
        Files.writeString(dir.resolve("roof.csv"), SIX + ",rain_mm\n3,2026-01-01T00:00:00Z,roof,4.10,81,,\n"
                + "5,2026-01-01T00:01:00Z,roof,4.20,,,\n9,2026-01-01T00:02:00Z,roof,,,,0.3\n");
        Last roof = sensors().get(0);
        assertEquals(9, roof.sequence());
        assertEquals("2026-01-01T00:02:00Z", roof.timestamp());
        assertEquals(Map.of("temperature_c", "4.20", "humidity_pct", "81", "pressure_hpa", "", "rain_mm", "0.3"), values(roof));
        assertNull(roof.quietSince(Instant.parse("2026-01-01T00:05:00Z")));
        assertEquals(Instant.parse("2026-01-01T00:02:00Z"), roof.quietSince(Instant.parse("2026-01-01T00:05:01Z")));
    }

    /** The page shows the first quantity large. */
    @Test
    void theStateOfTheDeviceComesLast() throws IOException {
        Files.writeString(dir.resolve("soil.csv"), SIX + ",battery_ok,linkquality,soil_moisture_pct\n3,2026-01-01T00:00:00Z,soil,,,,1,96,30\n");
        List<String> names = new ArrayList<>();
        sensors().get(0).forEach((name, value) -> names.add(name));
        assertEquals(List.of("temperature_c", "humidity_pct", "pressure_hpa", "soil_moisture_pct", "battery_ok", "linkquality"), names);
    }

    @Test
    void numbersInNamesAreOrderedByTheirValue() throws IOException {
        List<String> names = List.of("7", "attic", "room", "room-1", "room-02", "room-2", "room-2-b", "room-10", "room-10000000000000000000000", "roomy");
        for (String name : names) {
            Files.writeString(dir.resolve(name + ".csv"), SIX + "\n1,2026-01-01T00:00:00Z," + name + ",4.10,81,\n");
        }
        assertEquals(names, sensors().stream().map(Last::id).toList());
    }

    @Test
    void rowsOfAllColumnsThatAFileCanHaveAreRead() throws IOException {
        String names = IntStream.range(0, 250).mapToObj(i -> String.format("a_name_of_forty_eight_characters_in_all_it_s_%03d", i))
                .collect(Collectors.joining(","));
        String values = IntStream.range(0, 250).mapToObj(i -> "-1234567890123456789.0" + i).collect(Collectors.joining(","));
        StringBuilder text = new StringBuilder(SIX + "," + names + "\n");
        for (int i = 1; i <= 40; i++) {
            text.append(i).append(String.format(",2026-01-01T00:%02d:00Z,s,,,,", i)).append(values).append("\n");
        }
        Files.writeString(dir.resolve("s.csv"), text + "41,2026");
        Last last = sensors().get(0);
        assertEquals(40, last.sequence());
        assertEquals("-1234567890123456789.0249", values(last).get("a_name_of_forty_eight_characters_in_all_it_s_249"));
        assertNotNull(last.quietSince(Instant.parse("2026-01-01T00:44:00Z")));
    }

    @Test
    void whatIsNoRecordIsNoSensor() throws IOException {
        Files.writeString(dir.resolve("empty.csv"), "");
        Files.writeString(dir.resolve("new.csv"), SIX + "\n");
        Files.writeString(dir.resolve("other.csv"), "a,b\n1,2\n");
        assertEquals(List.of(), sensors());
    }
}
