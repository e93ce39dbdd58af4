package sensornet.domain.series;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.domain.quantity.ColumnMeaning;

class HeldValuesTest {
    private final List<Duration> holds = new ArrayList<>();
    private final HeldValues values = new HeldValues(ColumnMeaning.of("temperature_c"), time -> SilenceLimit.Terms.NONE,
            (held, until) -> holds.add(Duration.ofMillis(until - held.time())));

    private void readings(int count, Duration step) {
        for (int i = 0; i < count; i++) {
            values.add(i * step.toMillis(), 4);
        }
    }

    @Test
    void lastReadingStaysValidForOneIntervalIfItIsDatedInTheFuture() {
        readings(10, Duration.ofMinutes(5));
        values.finish(0, false);
        assertEquals(Duration.ofMinutes(5), holds.get(9));
    }

    @Test
    void readingStaysValidFor26HoursWhenReadingsAreTwoDaysApart() {
        readings(20, Duration.ofDays(2));
        values.finish(Duration.ofDays(39).toMillis(), false);
        assertEquals(Duration.ofHours(26), holds.get(15));
    }
}
