package sensornet.sensor.imports.send;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class RowSpoolTest {
    @Test
    void timestampsAreFormattedLikeInstantToString() {
        Random random = new Random(2);
        for (long step : List.of(1L, 1_000_000L, 1_000_000_000L, 60_000_000_000L)) {
            for (int i = 0; i < 500; i++) {
                long nanos = random.nextLong() / step * step;
                assertEquals("DATA|s|" + Instant.EPOCH.plusNanos(nanos) + "|1||",
                        new RowSpool.Entry("s", nanos, "1||").appendTo(new StringBuilder()).toString());
            }
        }
    }

    @Test
    void unorderedRowsAreReadBackSortedAndDeduplicated() throws IOException {
        Random random = new Random(1);
        TreeSet<String> expected = new TreeSet<>();
        try (RowSpool spool = new RowSpool(5_000)) {
            for (int i = 0; i < 3_000; i++) {
                String sensor = "s" + random.nextInt(3);
                int time = 100 + random.nextInt(300);
                int value = random.nextInt(2);
                expected.add(sensor + time + value);
                spool.add(new RowSpool.Entry(sensor, time, value + (random.nextBoolean() ? "" : ".0") + "|||a=1"));
            }
            for (int pass = 0; pass < 2; pass++) {
                List<String> rows = new ArrayList<>();
                spool.read(row -> rows.add(row.sensor() + row.nanos() + row.values().charAt(0)));
                assertEquals(expected.stream().map(row -> row.substring(0, 5)).toList(),
                        rows.stream().map(row -> row.substring(0, 5)).toList());
                assertEquals(expected, new TreeSet<>(rows));
            }
        }
    }
}
