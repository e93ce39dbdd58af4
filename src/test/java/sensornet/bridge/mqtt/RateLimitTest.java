package sensornet.bridge.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RateLimitTest {
    @Test
    void messagesAreSpacedEvenlyAndIdleTimeAllowsNoBurst() {
        RateLimit limit = new RateLimit(10);
        long later = System.nanoTime() + 60_000_000_000L;
        assertEquals(0, limit.reserve(later));
        assertEquals(100_000_000, limit.reserve(later));
        assertEquals(50_000_000, limit.reserve(later + 150_000_000));
    }
}
