package sensornet.cli.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.core.ContextBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LogCleanUpTest {
    @Test
    @Timeout(120)
    void ofTheCleanUpsThatComeDuringAnotherOnlyTheNewestRunsAndAfterIt() throws Exception {
        ExecutorService cleanUps = new LogCleanUp(new ContextBase()).getAlternateExecutorService();
        List<String> done = new CopyOnWriteArrayList<>();
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch mayEnd = new CountDownLatch(1);
        try {
            cleanUps.submit(() -> {
                begun.countDown();
                mayEnd.await();
                return done.add("first");
            });
            begun.await();
            cleanUps.submit(() -> done.add("second"));
            Future<?> newest = cleanUps.submit(() -> done.add("third"));
            mayEnd.countDown();
            newest.get();
            assertEquals(List.of("first", "third"), done);
        } finally {
            cleanUps.shutdownNow();
        }
    }
}
