package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShunnedTest {
    private final Shunned shunned = new Shunned(64);
    private long now;

    /** That peer wastes so much time, and does it again as soon as it can. Returns for how long it is ignored. */
    private long wastes(long ms) {
        now += ms;
        shunned.add("x", ms, now);
        long since = now;
        while (shunned.contains("x", now)) {
            now++;
        }
        return now - since;
    }

    @Test
    void eachTimeTheWaitIsTwiceAsLongUpToALimit() {
        assertEquals(List.of(100L, 200L, 400L), List.of(wastes(100), wastes(100), wastes(100)));
        for (int i = 0; i < 10; i++) {
            wastes(100);
        }
        assertEquals(6_400, wastes(100));
        now += 6_500;
        assertEquals(100, wastes(100), "it has behaved for long enough");
    }

    /** Otherwise a joiner that now and then refuses at once could hold up the group nearly all the time. */
    @Test
    void aSmallCauseMakesNoWaitShorter() {
        assertEquals(List.of(5_000L, 5_000L, 10_000L, 10_000L), List.of(wastes(5_000), wastes(10), wastes(5_000), wastes(10)));
        assertEquals(20_000, wastes(5_000));
    }

    @Test
    void aGreatCauseAfterASmallOneCountsInFull() {
        wastes(10);
        assertEquals(5_000, wastes(5_000));
    }
}
