package sensornet.monitor.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordGrowthTest {
    private static final int DAY = 1_440;

    /** The forecast after each minute. A look comes a little late, as on a real host. */
    private static double[] forecasts(int minutes, IntUnaryOperator readings, IntPredicate isImport) {
        RecordGrowth growth = new RecordGrowth();
        Random late = new Random(1);
        double[] perDay = new double[minutes + 1];
        long last = 0;
        long nanos = 0;
        for (int minute = 0; minute <= minutes; minute++) {
            last += readings.applyAsInt(minute);
            nanos += 60_000_000_000L + late.nextInt(50_000_000);
            growth.add(new DiskSpace.Held(!isImport.test(minute), 0, last), nanos);
            perDay[minute] = growth.perDay();
        }
        return perDay;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 29, 360, 5_000})
    @Tag("long")
    void twoMinuteBurstDoesNotRaiseTheGrowthForecast(int at) {
        double[] all = forecasts(at + 4 * DAY, minute -> minute == at || minute == at + 1 ? 500_000 : 10, minute -> false);
        assertEquals(10 * DAY, Arrays.stream(all).max().orElseThrow(), 100);
    }

    @Test
    void hourLongImportDoesNotRaiseTheGrowthForecast() {
        double[] all = forecasts(DAY, minute -> minute < 60 ? 500_000 : 10, minute -> minute < 60);
        assertEquals(10 * DAY, Arrays.stream(all).max().orElseThrow(), 100);
    }

    @Test
    void highRateIsForecastWithinThreeMinutesAtStartupOrThirtyAfterAQuietWeek() {
        assertEquals(1_000 * DAY, forecasts(3, minute -> 1_000, minute -> false)[3], 10_000);
        assertEquals(1_000 * DAY, forecasts(8 * DAY, minute -> minute > 7 * DAY ? 1_000 : 1, minute -> false)[7 * DAY + 30], 10_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 60, DAY})
    @Tag("long")
    void forecastStaysNearTheAverageRateBetweenPeriodicBatches(int every) {
        double[] all = forecasts(8 * DAY, minute -> minute % every == 0 ? 100 * every : 0, minute -> false);
        assertEquals(100 * DAY, Arrays.stream(all).skip(5 * DAY).min().orElseThrow(), 30 * DAY);
    }
}
