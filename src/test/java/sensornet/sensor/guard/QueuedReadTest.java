package sensornet.sensor.guard;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class QueuedReadTest {
    @Test
    void shutdownEndsTheWaitForACrowdedBusAfterTheUsualLimitHasPassed() {
        Deadline deadline = new Deadline("read", Duration.ZERO, () -> {
            Thread.currentThread().interrupt();
            return Duration.ofMinutes(1);
        });
        assertThrows(InterruptedException.class, () -> deadline.call(() -> new CountDownLatch(1).await(30, TimeUnit.SECONDS)));
        deadline.end();
    }
}
