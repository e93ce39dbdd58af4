package sensornet.embed;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import sensornet.EmbeddedRun;
import sensornet.PeerFailure;
import sensornet.base.Threads;
import sensornet.embed.Completions.Outcome;
import sensornet.sensor.limit.Refusal;
import sensornet.sensor.source.Reading;

/**
 * Queues the program's readings until they are committed. The thread {@code submit} passes them to the peer's outbox, which may block. The
 * thread {@code confirm} waits for their commit. Each takes all that is waiting as one batch. A reading is never passed on twice, because
 * the outbox keeps it across failovers. Thread-safe.
 */
final class Submissions {
    /** The queue's capacity counts each reading and each of its extra fields, which gives about ten megabytes. */
    private static final int CAPACITY = 32_768;
    /** The store announces a commit. This limit only covers the case that it has nothing to write. */
    private static final long RECHECK_MS = 100;

    private record Submission(Reading reading, CompletableFuture<Void> future) {
    }

    /** A queue entry omits its reading, which the garbage collector would otherwise have to copy until the commit. */
    private record Pending(CompletableFuture<Void> future, int size) {
    }

    /** A refusal has no stack trace, because thousands of them can be waiting, and it would show only the peer's thread. */
    private static final class Refused extends IllegalStateException {
        Refused(Refusal refusal) {
            super(refusal.message());
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }

    private final EmbeddedRun run;
    private final Completions completions;
    /** All readings that are not committed yet, oldest first. The outbox has the first {@link #accepted} of them. */
    private final Deque<Pending> open = new ArrayDeque<>();
    private List<Submission> unsent = new ArrayList<>();
    private int accepted;
    private int size;
    private long added;
    private boolean isRefusing;
    private Thread[] threads = {};

    Submissions(EmbeddedRun run, Completions completions) {
        this.run = run;
        this.completions = completions;
    }

    void start() {
        threads = new Thread[] {Threads.start("submit", this::submitAll), Threads.start("confirm", this::confirmAll)};
    }

    CompletableFuture<Void> add(Reading reading) throws InterruptedException {
        completions.awaitRoom();
        Submission submission = new Submission(reading, new CompletableFuture<>());
        return enqueue(submission) ? submission.future() : CompletableFuture.failedFuture(outcomeUnknown());
    }

    private synchronized boolean enqueue(Submission submission) throws InterruptedException {
        while (size >= CAPACITY && !isRefusing) {
            wait();
        }
        if (isRefusing) {
            return false;
        }
        if (unsent.isEmpty()) {
            notifyAll();
        }
        Pending pending = new Pending(submission.future(), 1 + submission.reading().further().size());
        open.add(pending);
        unsent.add(submission);
        size += pending.size();
        added++;
        return true;
    }

    private void submitAll() {
        try {
            while (true) {
                List<Submission> batch = takeUnsent();
                onAccepted(batch, run.submit(batch.stream().map(Submission::reading).toList()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The peer has stopped.
        }
    }

    private synchronized List<Submission> takeUnsent() throws InterruptedException {
        while (unsent.isEmpty()) {
            wait();
        }
        List<Submission> batch = unsent;
        unsent = new ArrayList<>();
        return batch;
    }

    /** A refused reading stays in the queue like the others. Its future has failed first, so the later success has no effect. */
    private synchronized void onAccepted(List<Submission> batch, List<Refusal> refusals) {
        for (Refusal refusal : refusals) {
            completions.add(List.of(new Outcome(batch.get(refusal.index()).future(), new Refused(refusal))));
        }
        accepted += batch.size();
        notifyAll();
    }

    private void confirmAll() {
        try {
            while (true) {
                int count = awaitAccepted();
                BooleanSupplier isCommitted = run.barrier();
                for (long seen = run.feed().changes(); !isCommitted.getAsBoolean(); seen = run.feed().changes()) {
                    run.feed().awaitChange(seen, RECHECK_MS);
                }
                settle(count, null);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The peer has stopped.
        }
    }

    private synchronized int awaitAccepted() throws InterruptedException {
        while (accepted == 0) {
            wait();
        }
        return accepted;
    }

    /** Removes the oldest readings, and has their futures completed. */
    private synchronized void settle(int count, PeerFailure failure) {
        List<Outcome> outcomes = new ArrayList<>(count);
        while (outcomes.size() < count && !open.isEmpty()) {
            Pending oldest = open.remove();
            size -= oldest.size();
            outcomes.add(new Outcome(oldest.future(), failure));
        }
        accepted -= outcomes.size();
        completions.add(outcomes);
        notifyAll();
    }

    /** Waits until the readings that were added so far are committed, or until the deadline in {@link System#nanoTime}. */
    synchronized void awaitCommitted(long deadline) throws InterruptedException {
        long wanted = added;
        while (added - open.size() < wanted && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
    }

    synchronized void refuseMore() {
        isRefusing = true;
        notifyAll();
    }

    /** Fails the remaining futures. Call this only after the peer has stopped, because an interrupt can close one of its sockets. */
    void close(long waitMs) {
        refuseMore();
        List.of(threads).forEach(Thread::interrupt);
        Threads.join(waitMs, threads);
        synchronized (this) {
            unsent.clear();
            settle(open.size(), outcomeUnknown());
        }
    }

    private static PeerFailure outcomeUnknown() {
        return new PeerFailure("the peer stopped before the reading was committed, so the outcome is unknown:"
                + " look for the reading in the history before you submit it again");
    }
}
