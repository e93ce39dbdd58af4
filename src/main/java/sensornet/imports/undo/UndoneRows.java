package sensornet.imports.undo;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import sensornet.base.Internal;
import sensornet.feed.JournalViews;
import sensornet.imports.send.ImportSpan;
import sensornet.internal.series.RowMask;
import sensornet.internal.series.UndoneImports;
import sensornet.journal.Positions;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;

/** Knows from the logbook which sensors have rows of an import that was undone. Any thread. */
@Internal
public final class UndoneRows implements Logbook.Listener {
    private final Logbook logbook;
    private final Path directory;
    private final Supplier<JournalViews> views;
    /** Null if the logbook has changed since it was made. */
    private UndoneImports undone;
    private volatile Runnable onChange = () -> { };

    /** Add it to the logbook as a listener. */
    public UndoneRows(Logbook logbook, Path directory, Supplier<JournalViews> views) {
        this.logbook = logbook;
        this.directory = directory;
        this.views = views;
    }

    @Override
    public void onEvent(LogbookEvent event) {
        if (event.kind().startsWith(PastImport.KIND)) {
            changed();
        }
    }

    /** The task must not block. */
    public void onChange(Runnable task) {
        onChange = task;
    }

    /** Whoever has just changed the logbook calls this, since the logbook tells its listeners only a moment later. */
    void changed() {
        synchronized (this) {
            undone = null;
        }
        onChange.run();
    }

    /** For one pass over the sensor's rows. */
    public RowMask of(String sensor) {
        List<UndoneImports.Rows> all = now().of(sensor);
        if (all.isEmpty()) {
            return RowMask.NONE;
        }
        Positions positions = new Positions(views.get().marks());
        return new JournalMask(directory, all.stream().map(rows -> new JournalMask.Hidden(rows, positions.common(rows.position())))
                .toList());
    }

    /** The same object while no import has changed. */
    public synchronized UndoneImports now() {
        if (undone == null) {
            Map<String, List<UndoneImports.Rows>> found = new HashMap<>();
            List<PastImport> takenBack = PastImport.all(logbook).stream().filter(past -> past.undone().isPresent()).toList();
            for (PastImport past : takenBack) {
                for (ImportSpan span : past.spans()) {
                    for (CounterRange range : past.ranges()) {
                        UndoneImports.Rows rows = new UndoneImports.Rows(past.id(), span.from(), span.to(), range.origin(), range.after(),
                                range.upTo(), range.position());
                        found.computeIfAbsent(span.sensor(), id -> new ArrayList<>()).add(rows);
                    }
                }
            }
            undone = new UndoneImports(found);
        }
        return undone;
    }
}
