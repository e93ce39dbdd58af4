package sensornet.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.feed.Arrival.Kind.LATE;
import static sensornet.feed.Arrival.Kind.LIVE;
import static sensornet.feed.Arrival.Kind.OLD;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.feed.Arrival.Kind;

class SensorClockTest {
    private static final long SECOND = 1_000;
    private static final long HOUR = 3_600 * SECOND;
    private static final long YEAR = 365 * 24 * HOUR;

    private final SensorClock clock = new SensorClock();
    private long now = 57 * YEAR;

    /** Readings of a clock that is wrong by {@code error}. */
    private List<Kind> run(int readings, long every, long error) {
        List<Kind> kinds = new ArrayList<>();
        for (int i = 0; i < readings; i++) {
            now += every;
            kinds.add(clock.judge(now + error, now).kind());
        }
        return kinds;
    }

    @Test
    void yearOldRowsArrivingForAMinuteAreAllClassifiedAsOld() {
        run(1, SECOND, 0);
        long first = now - YEAR;
        for (int i = 0; i < 60_000; i++) {
            assertEquals(OLD, clock.judge(first + i * SECOND, ++now).kind());
        }
        assertEquals(List.of(LIVE), run(1, SECOND, 0));
    }

    @Test
    void bufferedReadingsDoNotCountAsCurrentUntilTheirTimestampsReachThePresent() {
        run(1, SECOND, 0);
        now += HOUR;
        for (long age = HOUR - 15 * SECOND; age > 0; age -= 15 * SECOND) {
            boolean isFarRow = age >= 50 * 60 * SECOND && age < HOUR - 15 * SECOND;
            assertEquals(new Arrival(isFarRow ? Kind.BACKLOG : LATE, now - age), clock.judge(now - age, now));
        }
        assertEquals(LIVE, clock.judge(now, now).kind());
    }

    @Test
    void readingsFromAClockDecadesBehindCountAsCurrentExceptTheFirst() {
        assertEquals(List.of(Kind.UNDATED, LIVE, LIVE), run(3, 15 * SECOND, -50 * YEAR));
        assertEquals(new Arrival(LIVE, now), clock.judge(now - 50 * YEAR, now));
        assertEquals(List.of(LIVE, LIVE), run(2, 15 * SECOND, 0));
    }

    @Test
    void afterTheClockIsSetBackReadingsCountAsOldForTwoSecondsAndThenAsCurrent() {
        run(2, HOUR, 0);
        assertEquals(List.of(OLD, LIVE, LIVE), run(3, 60 * SECOND, -HOUR));
        assertEquals(List.of(OLD, OLD, OLD, OLD, LIVE, LIVE), run(6, SECOND / 2, -2 * HOUR));
    }

    @Test
    void oldReadingArrivingAloneAfterABacklogIsClassifiedAsUndated() {
        for (int i = 9; i > 1; i--) {
            clock.judge(now - YEAR - i * HOUR, now);
        }
        assertEquals(Kind.BACKLOG, clock.judge(now - YEAR - HOUR, now).kind());
        assertEquals(List.of(Kind.UNDATED), run(1, 5 * SECOND, -YEAR));
    }

    @Test
    void correctlyDatedReadingCountsAsCurrentAfterAReadingDatedNextYear() {
        run(1, SECOND, 0);
        assertEquals(new Arrival(LIVE, now), clock.judge(now + YEAR, now));
        assertEquals(List.of(LIVE), run(1, SECOND, 0));
    }

    @Test
    void withAClockAYearAheadNewReadingsCountAsCurrentAndAnHourOldReadingAsOld() {
        assertEquals(List.of(LIVE, LIVE, LIVE), run(3, 15 * SECOND, YEAR));
        assertEquals(OLD, clock.judge(now + YEAR - HOUR, now).kind());
        assertEquals(List.of(LIVE, LIVE), run(2, 15 * SECOND, 0));
    }

    @Test
    void afterASensorClockIsSetBackItTakesTwoUploadsUntilTheNewestReadingCountsAsCurrent() {
        run(1, SECOND, 0);
        List<Kind> ends = new ArrayList<>();
        for (int burst = 0; burst < 3; burst++) {
            now += 600 * SECOND;
            for (int i = 9; i > 0; i--) {
                clock.judge(now - YEAR - i * 60 * SECOND, now);
            }
            ends.add(clock.judge(now - YEAR, now).kind());
        }
        assertEquals(List.of(OLD, LIVE, LIVE), ends);
    }
}
