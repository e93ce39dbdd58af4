package sensornet.http;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import sensornet.base.Threads;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookFullException;

/** Writes a {@link Change} to the logbook. The waits for catch-up and confirmation together stay below the response timeout. */
public final class LogbookChanges {
    private static final long CATCH_UP_NANOS = 3_000_000_000L;
    private static final long POLL_INTERVAL_MS = 20;
    private static final long CONFIRM_SECONDS = 25;

    private LogbookChanges() {
    }

    /** Waits up to 3 s for the logbook to catch up. A newly started peer might otherwise refuse to remove a rule it has not seen yet. */
    public static void awaitCatchUp(Logbook logbook) {
        long began = System.nanoTime();
        boolean keepWaiting = true;
        while (keepWaiting && !logbook.roster().caughtUp() && System.nanoTime() - began < CATCH_UP_NANOS) {
            keepWaiting = Threads.sleep(POLL_INTERVAL_MS);
        }
    }

    /** Returns a change that first waits for the logbook, and answers an IllegalArgumentException with status 400. */
    static Change guarded(Logbook logbook, Change change) {
        return request -> {
            awaitCatchUp(logbook);
            try {
                return change.apply(request);
            } catch (IllegalArgumentException e) {
                throw new ChangeRefused(400, e.getMessage());
            }
        };
    }

    /** Appends the edits without blocking, and returns the future to pass to {@link #awaitConfirmed}. */
    public static CompletableFuture<Logbook.Outcome> append(Logbook logbook, String author, List<Edit> edits) throws ChangeRefused {
        CompletableFuture<Logbook.Outcome> outcome = new CompletableFuture<>();
        if (edits.isEmpty()) {
            outcome.complete(Logbook.Outcome.CONFIRMED);
            return outcome;
        }
        try {
            logbook.append(author, edits, outcome::complete);
        } catch (LogbookFullException e) {
            throw new ChangeRefused(503, e.getMessage());
        }
        return outcome;
    }

    /** Returns when every member of the view that keeps a logbook has the change on disk. */
    public static void awaitConfirmed(CompletableFuture<Logbook.Outcome> outcome) throws ChangeRefused {
        if (outcome.completeOnTimeout(Logbook.Outcome.UNCONFIRMED, CONFIRM_SECONDS, TimeUnit.SECONDS).join() != Logbook.Outcome.CONFIRMED) {
            throw new ChangeRefused(503, "this host has the change, but not every member has confirmed it yet:"
                    + " replication continues; see peer status");
        }
    }
}
