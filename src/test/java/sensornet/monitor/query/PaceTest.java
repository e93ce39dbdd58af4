package sensornet.monitor.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import sensornet.domain.series.UsualInterval;

class PaceTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = 24 * 60 * MINUTE;

    private static Pace after(long... intervals) {
        UsualInterval usual = new UsualInterval();
        Arrays.stream(intervals).forEach(usual::pause);
        return new Pace(0, usual.millis());
    }

    private static boolean isQuietAfter(Pace pace, long silence) {
        return pace.isQuiet(pace.heard() + silence);
    }

    @Test
    void aSensorIsQuietAfterMoreThanThreeOfItsUsualIntervals() {
        Pace everyMinute = after(MINUTE, MINUTE, MINUTE, MINUTE);
        assertFalse(isQuietAfter(everyMinute, 3 * MINUTE));
        assertTrue(isQuietAfter(everyMinute, 3 * MINUTE + 1));
        assertFalse(isQuietAfter(after(DAY, DAY), 2 * DAY), "a rain gauge");
    }

    @Test
    void anOutageAndABurstAreNotUsual() {
        assertEquals(MINUTE, after(MINUTE, MINUTE, DAY, MINUTE, MINUTE, MINUTE).usualMillis());
        assertEquals(MINUTE, after(200, MINUTE, 200, 200, MINUTE, 200, 200).usualMillis());
    }

    @Test
    void aSensorThatHasBecomeSlowerIsNotQuiet() {
        assertFalse(isQuietAfter(after(1_000, 1_000, 1_000, 1_000, 1_000, 1_000, DAY, DAY, DAY), DAY));
    }

    @Test
    void aFastSensorMayPauseForAMomentAndOneReadingSaysNothing() {
        assertFalse(isQuietAfter(after(10, 10, 10), 4_000));
        assertTrue(isQuietAfter(after(10, 10, 10), 6_000));
        assertFalse(isQuietAfter(after(), 1_000 * DAY));
    }
}
