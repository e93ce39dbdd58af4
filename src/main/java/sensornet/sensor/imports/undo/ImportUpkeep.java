package sensornet.sensor.imports.undo;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.LogbookFullException;
import sensornet.replication.logbook.Roster;

/** Decides when this host folds (compacts) or restores old imports in the logbook; see {@link OldImports}. Thread-safe. */
final class ImportUpkeep implements Logbook.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(ImportUpkeep.class);

    private final Logbook logbook;
    private final OldImports old;
    private final LongSupplier wallClock;
    private final Executor executor;
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    /** @param executor runs work that may read the logbook's file, because a listener must not block */
    ImportUpkeep(Logbook logbook, OldImports old, LongSupplier wallClock, Executor executor) {
        this.logbook = logbook;
        this.old = old;
        this.wallClock = wallClock;
        this.executor = executor;
    }

    @Override
    public void onEvent(LogbookEvent event) {
        if (event.kind().equals(PastImport.UNDO) || (event.kind().startsWith(PastImport.KIND) && event.action() == Edit.Action.REMOVE)) {
            schedule();
        }
    }

    @Override
    public void onRoster(Roster roster) {
        if (roster.caughtUp() && !logbook.all(PastImport.KIND).isEmpty()) {
            schedule();
        }
    }

    /** Compacts old imports if due. Call it before declaring an import, which must remain the last one. */
    synchronized void fold() {
        append(() -> old.fold(wallClock.getAsLong()));
    }

    private void schedule() {
        if (!isScheduled.getAndSet(true)) {
            executor.execute(() -> {
                isScheduled.set(false);
                append(old::restoreUndone);
                if (logbook.roster().isWatcher()) {
                    fold(); // An earlier release may have left many imports uncompacted.
                }
            });
        }
    }

    private void append(Supplier<List<Edit>> work) {
        try {
            List<Edit> edits = logbook.roster().caughtUp() ? work.get() : List.of();
            if (!edits.isEmpty()) {
                logbook.append("", edits, outcome -> { });
            }
        } catch (LogbookFullException | UncheckedIOException e) {
            LOG.warn("Old imports in the logbook are tidied later: {}", e.getMessage());
        }
    }
}
