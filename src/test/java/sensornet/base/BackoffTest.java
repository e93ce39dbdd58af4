package sensornet.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private static List<Long> firstFiveDelays(Backoff backoff) {
        return Stream.iterate(backoff.after(0), backoff::after).limit(5).toList();
    }

    @Test
    void delaysGrowByTheFactorAndThenStayAtTheMaximum() {
        assertEquals(List.of(10L, 20L, 40L, 60L, 60L), firstFiveDelays(Backoff.doubling(10, 60)));
        assertEquals(List.of(20L, 80L, 320L, 1_280L, 2_000L), firstFiveDelays(new Backoff(20, 4, 2_000)));
    }
}
