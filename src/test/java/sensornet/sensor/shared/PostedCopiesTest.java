package sensornet.sensor.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What host b makes of a device's requests. {@code ListenIT} has real hosts. */
class PostedCopiesTest {
    private static final MessageKey OPEN = new MessageKey("door|open=1");
    private static final MessageKey SHUT = new MessageKey("door|open=0");
    private static final long HOUR = 3_600_000;

    private final PostedCopies posted = new PostedCopies("b");

    @BeforeEach
    void rank() {
        posted.receivers(List.of("a", "b"));
    }

    private static SeenRow row(String host, long millis) {
        return new SeenRow(host, "door", Instant.ofEpochMilli(millis + 1).toString(), millis);
    }

    private boolean tryToCancel(MessageKey key, long arrived, long dedupMs) {
        return posted.tryToCancel(row("b", arrived), key, arrived, dedupMs);
    }

    @Test
    void deduplicationDelayIsZeroForTheFirstReceivingHostAndCappedForTheLast() {
        assertEquals(600, posted.holdMs());
        posted.receivers(List.of("b", "a"));
        assertEquals(0, posted.holdMs());
        posted.receivers(List.of("1", "2", "3", "4", "5", "6", "b"));
        assertEquals(2_400, posted.holdMs());
    }

    @Test
    void rowFromAnotherHostSuppressesExactlyOneIdenticalReading() {
        List.of("", "b", "a").forEach(host -> posted.committed(row(host, 0), OPEN, 0));
        assertFalse(tryToCancel(SHUT, 100, 0));
        assertTrue(tryToCancel(OPEN, 100, 0));
        assertFalse(tryToCancel(OPEN, 100, 0));
    }

    @Test
    void identicalReadingMoreThanTwoSecondsApartIsKept() {
        posted.committed(row("a", 10_000), OPEN, 10_000);
        assertFalse(tryToCancel(OPEN, 12_001, 0));
        assertFalse(tryToCancel(OPEN, 7_000, 0), "it has waited through a stall");
        assertTrue(tryToCancel(OPEN, 12_000, 0));
    }

    @Test
    void longerDedupWindowSuppressesRepeatsButNotAChangedValue() {
        posted.committed(row("a", 0), OPEN, 0);
        posted.committed(row("a", 100), SHUT, 100);
        assertFalse(tryToCancel(OPEN, 30_000, 60_000));
        assertTrue(tryToCancel(SHUT, 30_000, 60_000));
    }

    @Test
    void rowSuppressesADuplicateDespiteClockSkewOrASlowCommitButNotIfAnHourLate() {
        posted.committed(row("a", HOUR), OPEN, 0);
        posted.committed(row("a", HOUR + 10_000), OPEN, 10_000);
        assertTrue(tryToCancel(OPEN, 10_100, 0));

        posted.committed(row("c", 20_000), OPEN, 20_000);
        posted.committed(row("c", 30_000), OPEN, 31_000);
        assertTrue(tryToCancel(OPEN, 31_100, 0));
        posted.committed(row("c", 40_000), OPEN, HOUR);
        assertFalse(tryToCancel(OPEN, HOUR + 100, 0));
    }

    /** The rows were posted in the same second, an hour ago. They arrive together, as after a restart, a pause or a stall. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void burstOfOldRowsSuppressesNothing(boolean followsPunctualRows) {
        if (followsPunctualRows) {
            List.of(-20_000, -10_000).forEach(time -> posted.committed(row("a", time), OPEN, time));
        }
        posted.committed(row("a", 0), OPEN, HOUR);
        posted.committed(row("a", 100), SHUT, HOUR + 50);
        assertFalse(tryToCancel(OPEN, HOUR + 100, 0));
        assertFalse(tryToCancel(SHUT, HOUR + 100, 0));
    }

    @Test
    void rowsSuppressDuplicatesAgainSoonAfterAHostsClockIsSet() {
        List.of(0L, 10_000L).forEach(time -> posted.committed(row("a", time), SHUT, time));
        for (long time = 20_000; time <= 23_000; time += 1_000) {
            posted.committed(row("a", HOUR + time), time == 23_000 ? OPEN : SHUT, time);
        }
        assertTrue(tryToCancel(OPEN, 23_100, 0));
    }
}
