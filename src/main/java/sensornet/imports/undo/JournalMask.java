package sensornet.imports.undo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import sensornet.internal.series.RowMask;
import sensornet.internal.series.UndoneImports;
import sensornet.store.JournalFollower;

/**
 * Hides the rows of imports that were undone. The journal tells which peer took a row and with which counter, and so whether the row
 * is of such an import. A mask serves one pass over the rows and keeps nothing for later, so a merge has nothing to invalidate.
 */
final class JournalMask implements RowMask {
    /** The rows of an import stand together, so those that follow are looked up at once. */
    private static final int WINDOW = 512;
    /** A follower reads nothing when it has to change files. */
    private static final int ATTEMPTS = 3;

    /** @param older the rows up to this sequence number were there before the import, as most true readings of its time are */
    record Hidden(UndoneImports.Rows rows, long older) {
    }

    private record Taken(String origin, long counter) {
    }

    private final Path directory;
    private final List<Hidden> hidden;
    private final Map<Long, Taken> window = new HashMap<>();

    JournalMask(Path directory, List<Hidden> hidden) {
        this.directory = directory;
        this.hidden = hidden;
    }

    @Override
    public boolean hides(long sequence, long millis) {
        for (Hidden each : hidden) {
            if (sequence > each.older && each.rows.spans(millis)) {
                Taken row = lookUp(sequence);
                // A row that has left the journal is about to leave the file, and must not come back until then.
                if (row == null || each.rows.took(row.origin, row.counter)) {
                    return true;
                }
            }
        }
        return false;
    }

    private Taken lookUp(long sequence) {
        if (!window.containsKey(sequence)) {
            window.clear();
            try (JournalFollower journal = new JournalFollower(directory, sequence)) {
                for (int i = 0; i < ATTEMPTS && journal.next() == sequence; i++) {
                    journal.readParsed(sequence + WINDOW - 1, WINDOW,
                            (number, row) -> window.put(number, new Taken(journal.origin(), journal.counter())));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return window.get(sequence);
    }

    @Override
    public int version() {
        return hidden.stream().mapToInt(each -> Objects.hash(each.rows.importId(), each.rows.after(), each.rows.upTo())).sum();
    }
}
