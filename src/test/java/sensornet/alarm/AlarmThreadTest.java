package sensornet.alarm;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.ZoneOffset;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import sensornet.feed.ImportedRows;
import sensornet.logbook.MemoryLogbooks;
import sensornet.process.Await;

class AlarmThreadTest {
    @Test
    void aThreadAtRestMakesProgressAndOneThatHangsDoesNot() {
        AlarmWatcher watcher = watcher(Set::of);
        Semaphore obstacle = new Semaphore(1);
        try (AlarmThread thread = new AlarmThread(watcher, () -> {
            obstacle.acquireUninterruptibly();
            obstacle.release();
        })) {
            thread.start();
            for (int i = 0; i < 3; i++) {
                Await.until("it has stepped", thread::makesProgress);
            }
            obstacle.acquireUninterruptibly();
            thread.wake(0);
            Await.until("it hangs", obstacle::hasQueuedThreads);
            thread.makesProgress(); // of the step before
            assertFalse(thread.makesProgress());
            obstacle.release();
            Await.until("it steps again", thread::makesProgress);
        }
    }

    @Test
    void aStepThatFailsIsNoProgress() {
        AlarmWatcher watcher = watcher(() -> {
            throw new IllegalStateException("broken");
        });
        Semaphore steps = new Semaphore(0);
        try (AlarmThread thread = new AlarmThread(watcher, steps::release)) {
            thread.start();
            Await.until("it has tried", steps::tryAcquire);
            assertFalse(thread.makesProgress());
        }
    }

    private static AlarmWatcher watcher(Supplier<Set<String>> channels) {
        return new AlarmWatcher(new MemoryLogbooks(System::currentTimeMillis).restart("a", true),
                new Lookback(new MemoryReadings(), ImportedRows.NONE, SensorNames.IDS), channels, new OwnHost(true, () -> null),
                ZoneOffset.UTC);
    }
}
