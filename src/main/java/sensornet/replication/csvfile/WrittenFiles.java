package sensornet.replication.csvfile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;
import sensornet.base.Backoff;
import sensornet.base.file.LiveFiles;

/**
 * Holds the checksums of a running peer's CSV files, and tracks which files are damaged. Checksums are computed from the bytes being
 * written, so damage on disk is never mistaken for valid content. At startup, the store loads the checksums saved in {@link #SAVED}, and
 * computes the rest from the bytes that it compares with the journal.
 *
 * <p>Instances are registered by data directory, which belongs to one peer only. {@link CheckedFile#open} therefore needs only a path, and
 * no reader can forget the check. Thread-safe.
 */
public final class WrittenFiles {
    /** The file in which the store saves the checksums. Without it, the next startup reads all rows. */
    public static final String SAVED = "checked-pages";
    /** The instance of each peer that runs in this process, by absolute data directory. */
    private static final Map<Path, WrittenFiles> BY_DIRECTORY = new ConcurrentHashMap<>();
    private static final int MAX_PAGE_BYTES = 4 << 20;
    private static final Backoff REBUILD_DELAY = Backoff.doubling(Duration.ofSeconds(1).toNanos(), Duration.ofHours(1).toNanos());
    private static final long BACKOFF_RESET = Duration.ofDays(1).toNanos();

    /** The disk operation that renames or deletes a file for {@link WrittenFiles#move}. */
    @FunctionalInterface
    public interface Change {
        void make() throws IOException;
    }

    /**
     * Damage that was detected in a file. Times are in nanoseconds.
     *
     * @param file the damaged file's checksums. The damage counts as repaired once the file name maps to another instance
     * @param delay how long after detection the rebuild is due
     */
    private record Damage(PageSums file, long foundAt, long delay) {
    }

    private final Path directory;
    private final LongSupplier nanos;
    private final long memory;
    /** The checksums by file name. {@link #move} and {@link #open} hold the monitor, so a reader never sees a half-done rename. */
    private final Map<String, PageSums> files = new ConcurrentHashMap<>();
    /** The most recently detected damage, by file name. */
    private final Map<String, Damage> damages = new ConcurrentHashMap<>();

    /** @param memory about how many bytes the checksums may take */
    public WrittenFiles(Path directory, LongSupplier nanos, long memory) {
        this.memory = memory;
        this.directory = directory.toAbsolutePath();
        this.nanos = nanos;
    }

    /** Returns the instance for the file's directory, or null if no peer in this process uses that directory. */
    static WrittenFiles forFile(Path file) {
        return BY_DIRECTORY.get(file.toAbsolutePath().resolveSibling(""));
    }

    /** Registers this instance, so that files that are opened in its directory from then on are verified. */
    public void publish() {
        BY_DIRECTORY.put(directory, this);
    }

    public void withdraw() {
        BY_DIRECTORY.remove(directory, this);
    }

    public PageSums find(String name) {
        return files.get(name);
    }

    /** Returns the checksums of the named file. An unknown file is first registered as empty. */
    public PageSums findOrCreate(String name) {
        return files.computeIfAbsent(name, unknown -> new PageSums(this::wantedPageLength));
    }

    /** Short pages keep a chart from reading much more than it needs. They grow when their checksums would take too much memory. */
    private int wantedPageLength() {
        long bytes = files.values().stream().mapToLong(PageSums::length).sum();
        return (int) Math.min(MAX_PAGE_BYTES, bytes / (memory / Integer.BYTES));
    }

    public List<String> names() {
        return List.copyOf(files.keySet());
    }

    /**
     * Renames or deletes a file together with its checksums.
     *
     * @param to the new name, or null if the file is deleted or is no longer a CSV file
     */
    public synchronized void move(String from, String to, Change change) throws IOException {
        change.make();
        PageSums moved = files.remove(from);
        if (to != null) {
            files.compute(to, (name, replaced) -> moved);
        }
    }

    /** Opens a file for reading. Refuses a file that is being rebuilt: it gets no new rows, so results would be incomplete. */
    synchronized CheckedFile open(String name) throws IOException {
        Path file = directory.resolve(name);
        if (isToBeRebuilt(name)) {
            throw new DamagedFile(file);
        }
        PageSums sums = files.get(name);
        try {
            return sums == null ? new CheckedFile(LiveFiles.open(file)) : new CheckedFile(LiveFiles.open(file), sums, this, name);
        } catch (NoSuchFileException e) {
            if (sums == null || sums.length() == 0) {
                throw e;
            }
            onDamage(name, sums);
            throw (DamagedFile) new DamagedFile(file).initCause(e);
        }
    }

    /** Returns the names of the files that a peer in this process tracks in the directory, even if they are missing from disk. */
    public static List<String> namesIn(Path directory) {
        WrittenFiles files = BY_DIRECTORY.get(directory.toAbsolutePath());
        return files == null ? List.of() : files.names();
    }

    /** Wraps {@code file} in a source that throws {@link DamagedFile} on a checksum mismatch. The source is not thread-safe. */
    public PageSums.Source checked(String name, PageSums sums, PageSums.Source file) {
        return new CheckedPages(file, sums, () -> {
            onDamage(name, sums);
            return new DamagedFile(directory.resolve(name));
        });
    }

    /** Schedules a rebuild. The delay doubles if the damage recurs, so that constant rebuilds do not wear out a failing disk. */
    private void onDamage(String name, PageSums sums) {
        try {
            // Makes the next startup check all rows, in case the peer stops before the repair.
            Files.deleteIfExists(directory.resolve(SAVED));
        } catch (IOException e) {
            // A later read finds the damage again. The logger is not a field, so that commands which only read files need not load it.
            LoggerFactory.getLogger(WrittenFiles.class).debug("Cannot delete {}: {}", SAVED, e.toString());
        }
        long now = nanos.getAsLong();
        damages.compute(name, (same, last) -> {
            if (files.get(name) != sums || (last != null && last.file == sums)) {
                return last; // The file has already been replaced, or this damage is already recorded.
            }
            boolean isRepeat = last != null && now - last.foundAt < BACKOFF_RESET;
            return new Damage(sums, now, isRepeat ? REBUILD_DELAY.after(last.delay) : 0);
        });
    }

    /** Makes a damaged file's rebuild due now. Called when the store itself hits the damage and stops appending to the file. */
    public void skipRebuildDelay(String name) {
        damages.computeIfPresent(name, (same, last) -> new Damage(last.file, nanos.getAsLong() - last.delay, last.delay));
    }

    private boolean isToBeRebuilt(String name) {
        Damage damage = damages.get(name);
        return damage != null && damage.file == files.get(name) && nanos.getAsLong() - damage.foundAt >= damage.delay;
    }

    /** Returns the names of the damaged files whose rebuild is due. Never blocks. */
    public List<String> toBeRebuilt() {
        return damages.isEmpty() ? List.of() : damages.keySet().stream().filter(this::isToBeRebuilt).toList();
    }
}
