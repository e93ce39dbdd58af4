package sensornet.bridge.common;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LastWordsTest {
    @Test
    @Tag("long")
    void aTargetThatAnswersGetsThemAndOneThatHangsHoldsUpNobody() {
        AtomicBoolean said = new AtomicBoolean();
        LastWords.say(() -> said.set(true));
        assertTrue(said.get());
        CountDownLatch never = new CountDownLatch(1);
        assertTimeoutPreemptively(Duration.ofSeconds(15), () -> LastWords.say(() -> {
            try {
                never.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
    }
}
