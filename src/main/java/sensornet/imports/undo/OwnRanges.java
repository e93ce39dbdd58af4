package sensornet.imports.undo;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import sensornet.journal.JournalState;
import sensornet.journal.Positions;
import sensornet.logbook.Logbook;
import sensornet.protocol.PeerProtocol;

/** Writes this peer's {@link CounterRange}s, of which at most one is open. Not thread-safe; throws if the logbook is full. */
final class OwnRanges {
    /** The wait for all members to have a range. It reaches them later too, and a member that hangs holds up the rows anyway. */
    private static final long CONFIRM_SECONDS = 3;

    private final PeerProtocol protocol;
    private final Logbook logbook;
    /** The outbox keeps its first identity when the peer moves to another address. */
    private final String origin;
    private CounterRange open;
    private long lastUsed;

    /** Make it before the protocol starts. */
    OwnRanges(PeerProtocol protocol, Logbook logbook) {
        this.protocol = protocol;
        this.logbook = logbook;
        synchronized (protocol.group()) {
            origin = protocol.group().me().toString();
        }
    }

    boolean isOpenFor(String importId) {
        return open != null && open.importId().equals(importId);
    }

    /** The range is written before the rows, so that they can be undone if this peer dies among them. */
    void beforeRows(String importId, String author) {
        if (isOpenFor(importId)) {
            return;
        }
        close();
        if (importId.isEmpty()) {
            return;
        }
        CounterRange next;
        synchronized (protocol.group()) {
            JournalState journal = protocol.group().journal();
            next = new CounterRange(importId, origin, protocol.lastTaken(), CounterRange.OPEN,
                    new Positions(journal.views()).of(journal.committed()));
        }
        CompletableFuture<Logbook.Outcome> outcome = new CompletableFuture<>();
        logbook.append(author, List.of(next.edit()), outcome::complete);
        open = next;
        outcome.completeOnTimeout(Logbook.Outcome.UNCONFIRMED, CONFIRM_SECONDS, TimeUnit.SECONDS).join();
    }

    void afterRows() {
        synchronized (protocol.group()) {
            lastUsed = protocol.lastTaken();
        }
    }

    void close() {
        if (open != null) {
            logbook.append("", open.closedAt(lastUsed).edit());
            open = null;
        }
    }
}
