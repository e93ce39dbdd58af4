package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.ZoneOffset;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.base.Threads;
import sensornet.feed.Arrival;
import sensornet.feed.ImportedRows;
import sensornet.monitor.alarm.rule.Lookback;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.SensorNames;
import sensornet.monitor.alarm.rule.Spans;
import sensornet.process.Await;
import sensornet.replication.logbook.LogbookFullException;
import sensornet.replication.logbook.MemoryLogbooks;

class AlarmThreadTest {
    @Test
    @Tag("long")
    void idleThreadReportsProgressButAHungThreadDoesNot() {
        AlarmWatcher watcher = watcher(Set::of);
        Semaphore obstacle = new Semaphore(1);
        try (AlarmThread thread = new AlarmThread(watcher, () -> {
            obstacle.acquireUninterruptibly();
            obstacle.release();
        }, () -> false)) {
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
    void stepThatThrowsDoesNotCountAsProgress() {
        AlarmWatcher watcher = watcher(() -> {
            throw new IllegalStateException("broken");
        });
        Semaphore steps = new Semaphore(0);
        try (AlarmThread thread = new AlarmThread(watcher, steps::release, () -> false)) {
            thread.start();
            Await.until("it has tried", steps::tryAcquire);
            assertFalse(thread.makesProgress());
        }
    }

    @Test
    void threadReportedAsStalledRefusesChangesUntilItRunsAStepEvenOneThatThrows() {
        AlarmWatcher watcher = watcher(() -> {
            throw new IllegalStateException("broken");
        });
        Semaphore steps = new Semaphore(0);
        try (AlarmThread thread = new AlarmThread(watcher, steps::release, () -> true)) {
            assertThrows(AlarmLock.Unavailable.class, () -> thread.lock().change(() -> true));
            thread.start();
            Await.until("a step has failed", steps::tryAcquire);
            assertTrue(thread.lock().change(() -> true).booleanValue());
        }
    }

    @Test
    void threadStillReportedAsStalledAcceptsChangesAfterASuccessfulStep() {
        Semaphore steps = new Semaphore(0);
        try (AlarmThread thread = new AlarmThread(watcher(Set::of), steps::release, () -> true)) {
            thread.start();
            Await.until("a step has succeeded", steps::tryAcquire);
            assertTrue(thread.lock().change(() -> true).booleanValue());
        }
    }

    @Test
    void incomingReadingDoesNotBlockWhileARequestHoldsTheAlarmLock() {
        AlarmWatcher watcher = watcher(Set::of);
        AlarmThread thread = new AlarmThread(watcher, () -> { }, () -> false);
        MemoryReadings record = new MemoryReadings();
        long begun = thread.now().wall();
        Now later = new Now(Spans.HOUR, begun + Spans.HOUR);
        CompletableFuture<Void> pass = new CompletableFuture<>();
        watcher.refresh(thread.now());
        assertFalse(watcher.hearsSensors(later));
        thread.lock().hold(() -> {
            Threads.start("feed", () -> {
                thread.reading(record.add("a", "freezer", later.wall(), Rule.TEMPERATURE, -20),
                        new Arrival(Arrival.Kind.LIVE, later.wall()));
                pass.complete(null);
            });
            Await.until("the feed goes on", pass::isDone);
            return null;
        });
        thread.caughtUp();
        assertTrue(watcher.hearsSensors(later));
    }

    @Test
    @Tag("long")
    void stepThatFailsOnAFullLogbookReportsDelayedAlarmsAndIsRetried() {
        AtomicBoolean isFull = new AtomicBoolean(true);
        AlarmWatcher watcher = watcher(() -> {
            if (isFull.get()) {
                throw new LogbookFullException("the logbook is full");
            }
            return Set.of();
        });
        try (AlarmThread thread = new AlarmThread(watcher, () -> { }, () -> false)) {
            thread.start();
            Await.until("a step has failed", () -> thread.lastFailure() != null);
            assertThat(thread.lastFailure()).isEqualTo("alarms are delayed: the logbook is full");
            isFull.set(false);
            Await.until("a retry has succeeded", () -> thread.lastFailure() == null);
        }
    }

    private static AlarmWatcher watcher(Supplier<Set<String>> channels) {
        return new AlarmWatcher(new MemoryLogbooks(System::currentTimeMillis).restart("a", true),
                new Lookback(new MemoryReadings(), ImportedRows.NONE, new SensorNames() { }), channels, new OwnHost(true, true, () -> null),
                ZoneOffset.UTC);
    }
}
