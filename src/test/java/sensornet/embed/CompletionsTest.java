package sensornet.embed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.base.Threads;
import sensornet.embed.Completions.Outcome;
import sensornet.process.Await;

class CompletionsTest {
    private final Completions completions = new Completions(Thread.currentThread().getThreadGroup());

    @Test
    @Tag("long")
    void manyBrieflySleepingContinuationsGetManyWorkersButFarFewerThanTheLimit() throws InterruptedException {
        AtomicInteger sleeping = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        List<Outcome> outcomes = outcomes(10_000);
        outcomes.forEach(outcome -> outcome.future().thenRun(() -> {
            most.accumulateAndGet(sleeping.incrementAndGet(), Math::max);
            LockSupport.parkNanos(30_000_000);
            sleeping.decrementAndGet();
        }));
        Thread supervisor = Threads.start("completions", completions::supervise);
        completions.add(outcomes);
        completions.close();
        supervisor.join();
        assertThat(most.get()).isBetween(101, 400);
        assertThat(outcomes).allMatch(outcome -> outcome.future().isDone());
    }

    @Test
    void pollingForTheStopReusesFuturesButNoneThatHasAContinuation() {
        StopFutures futures = new StopFutures();
        futures.create().cancel(false);
        Stream.generate(futures::create).limit(1_000).forEach(future -> assertThat(future).isNotDone());
        CompletableFuture<Void> observed = futures.create();
        observed.thenRun(() -> { });
        assertThat(futures.create()).isNotSameAs(observed);
        assertThat(futures.stop(null)).hasSizeLessThan(100).anyMatch(outcome -> outcome.future() == observed);
        assertThat(futures.create()).isCompleted();
    }

    @Test
    @Tag("long")
    void largeBacklogMakesOtherThreadsWaitButNotAContinuation() {
        CompletableFuture<Void> release = new CompletableFuture<>();
        CompletableFuture<Void> workerHasRoom = new CompletableFuture<>();
        List<Outcome> outcomes = outcomes(40_000);
        outcomes.get(0).future().thenRun(() -> {
            awaitRoom();
            workerHasRoom.complete(null);
            release.join();
        });
        completions.add(outcomes); // Without a supervisor, the only worker stays blocked.
        EmbeddedGroup.await(workerHasRoom);
        Thread submitter = Threads.start("submitter", this::awaitRoom);
        Await.until("the submitter waits", () -> submitter.getState() == Thread.State.TIMED_WAITING);
        release.complete(null);
        Await.until("the submitter has room", () -> !submitter.isAlive());
        completions.close();
        completions.supervise();
    }

    private void awaitRoom() {
        try {
            completions.awaitRoom();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static List<Outcome> outcomes(int count) {
        return Stream.generate(() -> new Outcome(new CompletableFuture<>(), null)).limit(count).toList();
    }
}
