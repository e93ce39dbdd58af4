package sensornet.monitor.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.domain.series.Extent;

/** The time index gives the extent that a look at every row gives. */
class ExtentSearchTest {
    private static final long START = Instant.parse("2025-06-01T00:00:00Z").toEpochMilli();
    private static final int SECOND = 1_000;

    @Test
    void indexFindsTheSameFirstAndLastTimesAsAFullScan(@TempDir Path dir) throws IOException {
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            int rows = 1 + random.nextInt(4_000);
            long from = START + (random.nextInt(rows) - rows / 3L) * SECOND;
            long to = from + (1L + random.nextInt(rows)) * SECOND;
            int humidFrom = random.nextInt(rows);
            StringBuilder file = new StringBuilder("sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa\n");
            Map<String, Long> began = new HashMap<>();
            long latest = Long.MIN_VALUE;
            for (int i = 0; i < rows; i++) {
                long time = START + (long) SECOND * (seed % 3 == 0 && random.nextInt(300) == 0 ? random.nextInt(rows) : i);
                boolean isHumid = i >= humidFrom && random.nextBoolean();
                file.append(i + 1).append(',').append(Instant.ofEpochMilli(time)).append(",s").append(seed)
                        .append(isHumid ? ",,50,\n" : ",1,,\n");
                if (time >= from && time < to) {
                    began.merge(isHumid ? "humidity_pct" : "temperature_c", time, Math::min);
                    latest = Math.max(latest, time);
                }
            }
            Files.writeString(dir.resolve("s" + seed + ".csv"), file);

            long last = latest;
            Optional<Extent> expected = began.values().stream().min(Long::compare).map(first -> new Extent(first, last, began));
            assertEquals(expected, Histories.of(dir).extent("s" + seed, from, to, () -> { }), "seed " + seed);
        }
    }
}
