package sensornet.imports.undo;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;
import sensornet.logbook.LogbookFullException;
import sensornet.logbook.Roster;

/** Decides when this host tidies the logbook's old imports, and when it brings one back: see {@link OldImports}. Any thread. */
final class ImportUpkeep implements Logbook.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(ImportUpkeep.class);

    private final Logbook logbook;
    private final OldImports old;
    private final LongSupplier wallClock;
    private final Executor later;
    private final AtomicBoolean isPlanned = new AtomicBoolean();

    /** @param later for work that may read the file, which a listener must not wait for */
    ImportUpkeep(Logbook logbook, OldImports old, LongSupplier wallClock, Executor later) {
        this.logbook = logbook;
        this.old = old;
        this.wallClock = wallClock;
        this.later = later;
    }

    @Override
    public void onEvent(LogbookEvent event) {
        if (event.kind().equals(PastImport.UNDO) || (event.kind().startsWith(PastImport.KIND) && event.action() == Edit.Action.REMOVE)) {
            plan();
        }
    }

    @Override
    public void onRoster(Roster roster) {
        if (roster.caughtUp() && !logbook.all(PastImport.KIND).isEmpty()) {
            plan();
        }
    }

    /** Call it before an import is declared, so that the import is still the last one to a host of release 0.4.0. */
    synchronized void fold() {
        append(() -> old.fold(wallClock.getAsLong()));
    }

    private void plan() {
        if (!isPlanned.getAndSet(true)) {
            later.execute(() -> {
                isPlanned.set(false);
                append(old::restoreUndone); // on every host, since the watcher may run an earlier release
                if (logbook.roster().isWatcher()) {
                    fold(); // what an earlier release has piled up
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
