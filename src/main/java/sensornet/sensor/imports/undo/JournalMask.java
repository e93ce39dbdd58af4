package sensornet.sensor.imports.undo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import sensornet.base.file.ReadErrors;
import sensornet.feed.RowMask;
import sensornet.feed.UndoneImports;
import sensornet.replication.csvfile.DamagedFile;
import sensornet.replication.store.JournalFollower;
import sensornet.replication.store.journal.SealedFile;

/**
 * Hides the rows of undone imports. It identifies them by looking up each row's origin and counter in the journal. A mask is used for a
 * single pass over the rows, so there is no cache to invalidate after a merge.
 */
final class JournalMask implements RowMask {
    /** The number of journal entries read per lookup. Reading ahead pays off because an import's rows are close together. */
    private static final int WINDOW = 512;
    /** Read attempts per lookup. A {@link JournalFollower} reads nothing in a call that has to switch files. */
    private static final int ATTEMPTS = 3;
    /** Part of the {@link #version}. An index from a release that took unreadable rows for expired ones may lack rows, and is rebuilt. */
    private static final int REVISION = 1;

    /** @param lastBeforeImport the last sequence number known to precede the import; rows up to it (most live readings) need no lookup */
    record Hidden(UndoneImports.Rows rows, long lastBeforeImport) {
    }

    private record RowId(String origin, long counter) {
    }

    private final Path directory;
    private final List<Hidden> hidden;
    private final Map<Long, RowId> window = new HashMap<>();

    JournalMask(Path directory, List<Hidden> hidden) {
        this.directory = directory;
        this.hidden = hidden;
    }

    @Override
    public boolean hides(long sequence, long millis) {
        for (Hidden each : hidden) {
            if (sequence > each.lastBeforeImport && each.rows.spans(millis)) {
                RowId row = lookUp(sequence);
                // A row that has expired from the journal will soon leave the CSV file too, and must not reappear meanwhile.
                if (row == null || each.rows.took(row.origin, row.counter)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns null if the row has expired. */
    private RowId lookUp(long sequence) {
        if (!window.containsKey(sequence)) {
            window.clear();
            try (JournalFollower journal = new JournalFollower(directory, sequence)) {
                for (int i = 0; i < ATTEMPTS && journal.next() == sequence; i++) {
                    journal.readParsed(sequence + WINDOW - 1, WINDOW,
                            (number, row) -> window.put(number, new RowId(journal.origin(), journal.counter())));
                }
                // The follower passes over expired rows, so a row at which it stops is corrupt, or a merge has just cut it.
                if (journal.next() == sequence) {
                    throw unreadable(sequence);
                }
            } catch (IOException e) {
                boolean isDamage = e instanceof SealedFile.Damage || ReadErrors.isDamage(e);
                throw isDamage ? unreadable(sequence) : new UncheckedIOException(e);
            }
        }
        return window.get(sequence);
    }

    /** The follower has reported the damage to the store, which repairs it. */
    private static UncheckedIOException unreadable(long sequence) {
        return new UncheckedIOException(new DamagedFile("row " + sequence + " cannot be read from the journal, which is being repaired"));
    }

    @Override
    public int version() {
        return REVISION + hidden.stream().mapToInt(each -> Objects.hash(each.rows.importId(), each.rows.after(), each.rows.upTo())).sum();
    }
}
