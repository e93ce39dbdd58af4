package sensornet.internal.series;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.internal.quantity.ColumnMeaning;

class GapsTest {
    private static final int DAY = 86_400;

    /** Of a day with readings at these seconds. */
    private static long minutesWithoutData(IntPredicate isRead) {
        long[] held = {0};
        HeldValues values = new HeldValues(ColumnMeaning.of("temperature_c"), time -> SilenceLimit.Terms.NONE,
                (reading, until) -> held[0] += until - reading.time());
        IntStream.range(0, DAY).filter(isRead).forEach(second -> values.add(second * 1_000L, 4));
        values.finish(DAY * 1_000L, false);
        return Math.round((DAY - held[0] / 1_000.0) / 60);
    }

    private static int gapsInChart(int parts, IntPredicate isRead) {
        long[] counts = new long[parts];
        IntStream.range(0, DAY).filter(isRead).forEach(second -> counts[second * parts / DAY]++);
        return Gaps.inParts(counts, DAY * 1_000.0 / parts, 0).size();
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"1,1,60", "3,5,600", "5,60,1800", "10,1,300", "12,30,1800", "30,2,900", "60,1,600", "2,120,1800"})
    void pausesBetweenRegularBurstsAreNotGapsButAnOutageIs(int readings, int apart, int every) {
        IntPredicate isRead = s -> s % every < readings * apart && s % every % apart == 0;
        IntPredicate withOutage = isRead.and(s -> s / 14_400 != 2);
        assertEquals(0, minutesWithoutData(isRead));
        assertEquals(240, minutesWithoutData(withOutage));
        for (int parts : List.of(24, 100, 500, 5_000)) {
            assertEquals(List.of(0, 1), List.of(gapsInChart(parts, isRead), gapsInChart(parts, withOutage)), parts + " parts");
        }
    }

    @Test
    void consecutiveOutagesAllCountAsGaps() {
        assertEquals(90, minutesWithoutData(s -> s % 60 == 0 && (s / 7_200 != 3 || s % 2_400 >= 1_800)));
    }

    @Test
    void gapDetectionUsesTheReportingIntervalInEffectAtTheTime() {
        IntPredicate slowFastSlow = s -> s % (s / 28_800 == 1 ? 60 : 1_800) == 0;
        assertEquals(0, minutesWithoutData(slowFastSlow));
        assertEquals(20, minutesWithoutData(slowFastSlow.and(s -> s / 1_200 != 30)));
    }

    /** The logger's pace ends at noon, or begins then. */
    @ParameterizedTest
    @CsvSource({"15, 2, 4", "15, 5, 10", "15, 10, 20", "5, 12, 4", "60, 5, 6"})
    void shortGapNextToAPeriodWithALongerReadingIntervalIsStillDetected(int every, int minutesFromNoon, int minutes) {
        int from = DAY / 2 + 60 * minutesFromNoon;
        IntPredicate isRead = s -> s < DAY / 2 ? s % 900 == 0 : s % every == 0 && (s < from || s >= from + 60 * minutes);
        assertEquals(minutes, minutesWithoutData(isRead));
        assertEquals(minutes, minutesWithoutData(s -> isRead.test(DAY - s)));
    }

    @Test
    void burstsOfExtraReadingsDoNotTurnASlowSensorsRegularPausesIntoGaps() {
        assertEquals(0, minutesWithoutData(s -> s % 900 == 0 || (s % 15 == 0 && (s / 120 == 360 || s / 120 == 363))));
    }

    @Test
    void everyPauseBetweenSparseReadingsOfAMonitoredSensorIsAGapInTheChart() {
        long[] counts = IntStream.range(0, 168).mapToLong(hour -> hour < 36 || hour > 132 ? 12 : hour % 14 == 7 ? 1 : 0).toArray();
        assertEquals(7, Gaps.inParts(counts, 3_600_000, 900_000).size());
    }
}
