package sensornet.sensor.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TimestampFormatTest {
    @Test
    void formattedTimestampsMatchTheJdkFormatter() {
        DateTimeFormatter expected = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            Instant instant = Instant.ofEpochSecond(random.nextLong(-400_000_000_000L, 400_000_000_000L),
                    i % 2 == 0 ? 0 : random.nextInt(1_000_000_000));
            assertEquals(expected.format(instant), Timestamps.format(instant));
        }
    }
}
