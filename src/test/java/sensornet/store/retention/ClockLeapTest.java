package sensornet.store.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.base.LogLines;

class ClockLeapTest {
    private static final long HOUR_MS = 3_600_000;

    /** Chaos seed 901: a peer was killed when it had copied only the oldest readings, and blamed its clock at the next start. */
    @Test
    void onlyALeapThatThePeerHasSeenIsCalledOne() {
        ClockLeap leap = new ClockLeap(null, () -> 0);
        try (LogLines log = new LogLines(ClockLeap.class)) {
            leap.begin(0);
            assertFalse(leap.isTrusted(HOUR_MS, HOUR_MS));
            assertFalse(leap.isTrusted(3 * HOUR_MS, HOUR_MS));
            List<String> lines = log.all();
            assertEquals(2, lines.size(), lines::toString);
            assertTrue(lines.get(0).contains("is ahead of its newest reading by 3600 s"), lines::toString);
            assertTrue(lines.get(1).contains("went ahead by 7200 s"), lines::toString);
        }
    }
}
