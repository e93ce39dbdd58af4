package sensornet.sensor.imports.undo;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import sensornet.replication.PeerProtocol;
import sensornet.replication.journal.JournalState;
import sensornet.replication.journal.Positions;
import sensornet.replication.logbook.Logbook;

/** Writes this peer's {@link CounterRange}s, of which at most one is open. Not thread-safe; throws if the logbook is full. */
final class OwnRanges {
    /**
     * How long to wait for all members to confirm a range. A timeout is harmless: the range still reaches them later, and a hung member
     * blocks the rows anyway.
     */
    private static final long CONFIRM_SECONDS = 3;

    private final PeerProtocol protocol;
    private final Logbook logbook;
    /** This peer's identity at startup, which the outbox keeps using even if the peer's address changes. */
    private final String origin;
    private CounterRange open;
    private long lastUsed;

    /** Must be constructed before the protocol starts. */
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

    /** Opens the import's range before any row is submitted, so that the rows can be undone even if this peer fails midway. */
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
