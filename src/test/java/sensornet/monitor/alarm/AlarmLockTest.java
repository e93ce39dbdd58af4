package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import sensornet.base.Threads;
import sensornet.process.Await;

@Tag("long")
@Timeout(60)
class AlarmLockTest {
    private final AtomicLong now = new AtomicLong();
    private final AtomicBoolean isHung = new AtomicBoolean();
    private final AtomicLong polls = new AtomicLong();
    private final AlarmLock lock = new AlarmLock(now::get, () -> {
        polls.incrementAndGet();
        return isHung.get();
    });
    private final CompletableFuture<String> step = new CompletableFuture<>();

    @BeforeEach
    void beginStep() {
        start(() -> lock.hold(step::join));
    }

    @AfterEach
    void endStep() {
        step.complete("done");
    }

    @Test
    void allWaitingQueriesSucceedIfTheLockIsHeldOnlyBriefly() throws Exception {
        List<FutureTask<String>> burst = startQueries();
        awaitPolls();
        endStep();
        for (FutureTask<String> query : burst) {
            assertEquals("done", query.get());
        }
    }

    @Test
    void longHeldLockRefusesExcessQueriesButOnlyDelaysAChange() throws Exception {
        List<FutureTask<String>> burst = startQueries();
        now.set(AlarmLock.SLOW_MS);
        Await.until("the excess is refused", () -> burst.stream().filter(one -> !one.isDone()).count() == AlarmLock.MAX_WAITING_QUERIES);
        FutureTask<String> change = start(() -> lock.change(() -> "done"));
        now.addAndGet(20_000);
        awaitPolls();
        endStep();
        assertEquals("done", change.get());
    }

    @Test
    void queriesAndChangesWaitingForTheLockAreRefusedAtTheirDeadlines() {
        FutureTask<String> query = start(() -> lock.query(4_000, () -> "done"));
        FutureTask<String> change = start(() -> lock.change(() -> "done"));
        now.set(4_000);
        assertRefused(query);
        now.set(AlarmLock.MAX_WAIT_MS);
        assertRefused(change);
        assertRefused(start(() -> lock.change(() -> "done")));
    }

    @Test
    void whenTheLockHolderStallsTheChangeMethodGivesUpButTheHoldMethodKeepsWaiting() throws Exception {
        FutureTask<String> change = start(() -> lock.change(() -> "done"));
        FutureTask<String> tap = start(() -> lock.hold(() -> "done"));
        isHung.set(true);
        assertRefused(change);
        endStep();
        assertEquals("done", tap.get());
    }

    @Test
    void changesThatWaitedEarlierDoNotCountTowardsTheLimitOnWaitingChanges() throws Exception {
        endStep();
        for (int i = 0; i <= AlarmLock.MAX_WAITING_CHANGES; i++) {
            FutureTask<String> change = lock.hold(() -> {
                now.addAndGet(20_000);
                polls.set(0);
                FutureTask<String> waiting = start(() -> lock.change(() -> "done"));
                Await.until("the change is counted as waiting", () -> polls.get() > 2 || waiting.isDone());
                return waiting;
            });
            assertEquals("done", change.get());
        }
    }

    private List<FutureTask<String>> startQueries() {
        return Stream.generate(() -> start(() -> lock.query(AlarmLock.MAX_WAIT_MS, () -> "done"))).limit(20).toList();
    }

    private void awaitPolls() {
        polls.set(0);
        Await.until("the waiting requests have seen the time", () -> polls.get() > 60);
    }

    private static FutureTask<String> start(Callable<String> work) {
        FutureTask<String> task = new FutureTask<>(work);
        Thread thread = Threads.start("request", task);
        Await.until("the request waits or ends", () -> thread.getState() != Thread.State.RUNNABLE);
        return task;
    }

    private static void assertRefused(FutureTask<String> request) {
        assertInstanceOf(AlarmLock.Unavailable.class, assertThrows(ExecutionException.class, request::get).getCause());
    }
}
