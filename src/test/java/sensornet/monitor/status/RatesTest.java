package sensornet.monitor.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RatesTest {
    private static final long TICK_NANOS = 25_000_000;

    private long rows;
    private long now = -7_000_000_000L;
    private final Rates rates = new Rates(() -> rows);

    @Test
    void aRateCoversSecondsAndNotTicks() {
        rates.onTick(now);
        assertEquals(0, rates.perSecond(10));
        pass(110, 1);
        pass(10, 7);
        assertEquals(280, rates.perSecond(10));
        assertEquals(80, rates.perSecond(60));
    }

    @Test
    void aNumberThatFellHasNoRate() {
        pass(5, 1);
        rows = 0;
        pass(1, 0);
        assertEquals(0, rates.perSecond(10));
    }

    private void pass(int seconds, int rowsATick) {
        for (int tick = 0; tick < 40 * seconds; tick++) {
            now += TICK_NANOS;
            rows += rowsATick;
            rates.onTick(now);
        }
    }
}
