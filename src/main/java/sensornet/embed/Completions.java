package sensornet.embed;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Completes the program's futures in order. Completing a future runs its continuations, which may block. One worker usually suffices, and
 * {@link #supervise} adds more whenever futures are kept waiting. Thread-safe.
 */
final class Completions {
    private static final int MAX_WORKERS = 1_000;
    /** Beyond this number, a worker is added only if the queue has not moved, because the peer shares the process's limit of threads. */
    private static final int MANY_WORKERS = 128;
    /** While this many workers are using the CPU, more would only take it from the peer. */
    private static final int MAX_AWAKE_WORKERS = 8;
    private static final int MAX_BACKLOG = 32_768;
    private static final long PATIENCE_MS = 5;
    private static final long SHUTDOWN_MS = 100;

    /** @param failure null if the future succeeds */
    record Outcome(CompletableFuture<Void> future, Exception failure) {
        void complete() {
            if (failure == null) {
                future.complete(null);
            } else {
                future.completeExceptionally(failure);
            }
        }
    }

    private static final class Worker extends Thread {
        Worker(ThreadGroup group, Runnable work) {
            super(group, work, "continuations");
            setDaemon(true);
        }
    }

    private final ThreadPoolExecutor workers;
    /** A future stays at the head until it is done, so that no worker can complete a later one first. */
    private final Deque<Outcome> due = new ArrayDeque<>();
    private final Set<Thread> working = ConcurrentHashMap.newKeySet();
    private volatile int backlog;
    private boolean isClosed;

    /** @param group the program's thread group, which the workers and their uncaught exceptions belong to */
    Completions(ThreadGroup group) {
        workers = new ThreadPoolExecutor(0, MAX_WORKERS, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), work -> new Worker(group, work),
                new ThreadPoolExecutor.DiscardPolicy());
    }

    synchronized void add(List<Outcome> outcomes) {
        if (due.isEmpty()) {
            addWorker();
        }
        due.addAll(outcomes);
        backlog = due.size();
        notifyAll();
    }

    /** Waits while slow continuations hold up very many futures. A worker does not wait, because only workers can make room. */
    void awaitRoom() throws InterruptedException {
        while (backlog > MAX_BACKLOG && !(Thread.currentThread() instanceof Worker)) {
            Thread.sleep(PATIENCE_MS);
        }
    }

    private void work() {
        working.add(Thread.currentThread());
        try {
            for (Outcome outcome = next(); outcome != null; outcome = next()) {
                outcome.complete();
                Thread.interrupted(); // One continuation's interrupt must not reach the next continuation.
            }
        } finally {
            working.remove(Thread.currentThread());
        }
    }

    private synchronized Outcome next() {
        while (!due.isEmpty() && due.peek().future().isDone()) {
            due.remove();
        }
        backlog = due.size();
        return due.peek();
    }

    /** Runs on a thread of its own, until this is closed and all futures are done. */
    void supervise() {
        try {
            while (awaitBacklog()) {
                Outcome before = next();
                Thread.sleep(PATIENCE_MS);
                Outcome head = next();
                if (head != null) {
                    addWorkers(head == before);
                }
            }
            workers.shutdown();
            workers.awaitTermination(SHUTDOWN_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw new IllegalStateException("futures are no longer supervised", e);
        }
    }

    /** A worker that waits for a socket counts as awake, so one is added in any case if the queue has not moved. */
    private void addWorkers(boolean isStuck) {
        long awake = working.stream().map(Thread::getState).filter(state -> state == Thread.State.RUNNABLE).count();
        long spare = Math.min(MAX_AWAKE_WORKERS - awake, MANY_WORKERS - working.size());
        long wanted = Math.max(spare, isStuck ? 1 : 0);
        for (int i = 0; i < wanted; i++) {
            addWorker();
        }
    }

    private void addWorker() {
        try {
            workers.execute(this::work);
        } catch (OutOfMemoryError noThread) {
            // The system allows no more threads. As continuations return, a smaller pool leaves some for the peer's connections.
            workers.setMaximumPoolSize(Math.max(MANY_WORKERS, workers.getPoolSize() / 2));
        }
    }

    private synchronized boolean awaitBacklog() throws InterruptedException {
        while (due.isEmpty() && !isClosed) {
            wait();
        }
        return !due.isEmpty();
    }

    /** Call this after the last {@link #add}. */
    synchronized void close() {
        isClosed = true;
        // All workers may be waiting for later futures. One more worker completes those, because a new submit now fails at once.
        workers.setMaximumPoolSize(MAX_WORKERS + 1);
        notifyAll();
    }
}
