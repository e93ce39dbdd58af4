package sensornet.base.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DurationsTest {

    @Test
    void durationsAreReadAsPeopleWriteThem() {
        Map<String, Duration> good = Map.of("500ms", Duration.ofMillis(500), "5s", Duration.ofSeconds(5), "2m", Duration.ofMinutes(2),
                "15", Duration.ofSeconds(15), "1.5s", Duration.ofMillis(1500), "0.5m", Duration.ofSeconds(30), "0", Duration.ZERO,
                "0s", Duration.ZERO, "2.5ms", Duration.ofNanos(2_500_000), "0.000000001", Duration.ofNanos(1));
        assertEquals(Duration.ofHours(1), DurationText.parse("1h"));
        assertEquals(Duration.ofSeconds(90), DurationText.parse("1m30s"));
        assertEquals(Duration.ofHours(36), DurationText.parse("1d12h"));
        assertEquals(Duration.ofMillis(1500), DurationText.parse("1s500ms"));
        good.forEach((text, duration) -> assertEquals(duration, DurationText.parse(text), text));
    }

    @Test
    void aLongerLimitAllowsMoreDays() {
        Duration century = Duration.ofDays(36_500);
        assertEquals(Duration.ofDays(400), DurationText.parse("400d", century));
        assertEquals("is longer than 100 years",
                assertThrows(IllegalArgumentException.class, () -> DurationText.parse("36501d", century)).getMessage());
    }

    @Test
    void everythingElseIsRefused() {
        for (String bad : List.of("", "s", "ms", "-1s", "+1s", "1M", "1m1", "30s1m", "1s1s", "1e3", ".5s", "5.s", "1,5s", "PT5S", "٥s",
                "9999999999s", "NaN")) {
            assertThrows(IllegalArgumentException.class, () -> DurationText.parse(bad), bad);
        }
        assertEquals("is longer than a year",
                assertThrows(IllegalArgumentException.class, () -> DurationText.parse("999999999m")).getMessage());
    }
}
