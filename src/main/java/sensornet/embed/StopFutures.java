package sensornet.embed;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import sensornet.embed.Completions.Outcome;

/**
 * Hands out the futures of {@link EmbeddedPeer#stopped}. Each caller gets its own, so that one caller's timeout or blocking continuation
 * affects no other. Thread-safe.
 */
final class StopFutures {
    /** Beyond this number, a future without continuations is handed out again, so that a polling loop needs no more memory. */
    private static final int MAX_UNSHARED = 32;

    private final Deque<CompletableFuture<Void>> open = new ArrayDeque<>();
    private boolean hasStopped;
    private Exception failure;

    synchronized CompletableFuture<Void> create() {
        if (hasStopped) {
            return failure == null ? CompletableFuture.completedFuture(null) : CompletableFuture.failedFuture(failure);
        }
        open.removeIf(CompletableFuture::isDone);
        if (open.size() < MAX_UNSHARED || open.getLast().getNumberOfDependents() > 0) {
            open.add(new CompletableFuture<>());
        }
        return open.getLast();
    }

    /** Notes that the peer has stopped, with a failure or null. Returns the futures that are still to be completed. */
    synchronized List<Outcome> stop(Exception cause) {
        hasStopped = true;
        failure = cause;
        return open.stream().map(future -> new Outcome(future, cause)).toList();
    }
}
