package sensornet.monitor.export;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.query.Histories;

/** An export from the index has the cells of one from the rows. °F forces the rows, and changes nothing where there is no temperature. */
class SummedIntervalsTest {
    private static final long START = Instant.parse("2026-03-10T00:00:00Z").toEpochMilli();
    private static final long STEP_MS = Intervals.DAY / 200;
    private static final int ROWS = 12_000;
    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

    @TempDir
    Path dir;

    @Test
    @Tag("long")
    void exportFromTheIndexEqualsTheExportFromTheRows() throws IOException {
        Random random = new Random(1);
        write("dense", ROWS, 0, random);
        write("late", ROWS / 2, 300, random);
        write("short", 50, 0, random);
        for (int round = 0; round < 20; round++) {
            RecordView record = new RecordView(Histories.of(dir), ROWS - 400L * round, Catalog.EMPTY, () -> { });
            Map<String, List<String>> options = new HashMap<>(Map.of("every", List.of(List.of("1d", "1d", "3d", "7d").get(round % 4)),
                    "stat", List.of("mean,min,max,count"), "time-zone", List.of(ZONE.getId())));
            if (random.nextBoolean()) {
                options.put("from", List.of(time(random.nextInt(-1_000, 2_000))));
            }
            if (random.nextBoolean()) {
                options.put("to", List.of(time(random.nextInt(3_000, 2 * ROWS))));
            }
            ExportRequest request = ExportRequest.of(new RequestOptions(options));
            Intervals intervals = new Intervals(request.everyMs(), ZONE, LocalDate.EPOCH);
            assertEquals(2, SummedIntervals.of(request, record,
                    record.sensors(request.choice(), Long.MIN_VALUE, Long.MAX_VALUE, record.timeline()), intervals, START).size());
            options.put("unit", List.of("F"));
            assertEquals(export(ExportRequest.of(new RequestOptions(options)), record), export(request, record), options::toString);
        }
    }

    /** With an outage of five days, a rare quantity, and now and then a value with more decimals. */
    private void write(String sensor, int rows, int lateEvery, Random random) throws IOException {
        StringBuilder csv = new StringBuilder("sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa\n");
        for (int i = 1; i <= rows; i++) {
            int step = lateEvery > 0 && i % lateEvery == 0 ? random.nextInt(i) : i + (i > rows / 2 ? 1_000 : 0);
            csv.append(i + "," + time(step) + "," + sensor + ",," + BigDecimal.valueOf(random.nextInt(1_000), i % 1_111 == 0 ? 4 : 1) + ","
                    + (i % 10 == 0 ? BigDecimal.valueOf(random.nextInt(100_000), 2) : "") + "\n");
        }
        Files.writeString(dir.resolve(sensor + ".csv"), csv);
    }

    private static String time(int step) {
        return Instant.ofEpochMilli(START + step * STEP_MS).toString();
    }

    private static String export(ExportRequest request, RecordView record) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new TableExport(request, record).writeTo(out);
        return out.toString(StandardCharsets.UTF_8);
    }
}
