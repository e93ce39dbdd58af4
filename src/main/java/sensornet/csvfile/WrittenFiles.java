package sensornet.csvfile;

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
import sensornet.base.Internal;
import sensornet.base.file.LiveFiles;

/**
 * What the CSV files of a running peer have to hold, and which of them were found to differ. The checksums come from the bytes on their
 * way to the disk, so there is no moment at which damage could pass for content. A start loads those that were saved with the store's note,
 * and takes the others from the bytes that it compares with the journal.
 *
 * <p>Readers find this by the file's directory, which only one peer can have. So {@link CheckedFile#open} needs no more than a path, and no
 * reader can forget the check. Any thread.
 */
@Internal
public final class WrittenFiles {
    /** The file in which the store saves the checksums. Without it, the next startup reads all rows. */
    public static final String SAVED = "checked-pages";
    /** One for each peer that runs in this process. */
    private static final Map<Path, WrittenFiles> BY_DIRECTORY = new ConcurrentHashMap<>();
    private static final int LONGEST_PAGE = 4 << 20;
    private static final long FIRST_PAUSE = Duration.ofSeconds(1).toNanos();
    private static final long LONGEST_PAUSE = Duration.ofHours(1).toNanos();
    private static final long FORGOTTEN_AFTER = Duration.ofDays(1).toNanos();

    /** Work on the disk. */
    @FunctionalInterface
    public interface Change {
        void make() throws IOException;
    }

    /** @param file the one that had the name then. Once another has it, the damage is repaired */
    private record Damage(PageSums file, long foundAt, long pause) {
    }

    private final Path directory;
    private final LongSupplier nanos;
    private final long memory;
    /** By name. The monitor makes a change of names, and the opening of a file by a reader, one step each. */
    private final Map<String, PageSums> files = new ConcurrentHashMap<>();
    /** The last one of each name. */
    private final Map<String, Damage> damages = new ConcurrentHashMap<>();

    /** @param memory about how many bytes the checksums may take */
    public WrittenFiles(Path directory, LongSupplier nanos, long memory) {
        this.memory = memory;
        this.directory = directory.toAbsolutePath();
        this.nanos = nanos;
    }

    /** Null if no peer of this process has the file's directory. */
    static WrittenFiles around(Path file) {
        return BY_DIRECTORY.get(file.toAbsolutePath().resolveSibling(""));
    }

    /** From now on, readers are checked. */
    public void publish() {
        BY_DIRECTORY.put(directory, this);
    }

    public void withdraw() {
        BY_DIRECTORY.remove(directory, this);
    }

    /** Null if nothing is known of the file. */
    public PageSums find(String name) {
        return files.get(name);
    }

    /** Those of an empty file, if nothing was known of it. */
    public PageSums findOrBegin(String name) {
        return files.computeIfAbsent(name, unknown -> new PageSums(this::wantedPageLength));
    }

    /** Short pages keep a chart from reading much more than it needs. They grow when their checksums would take too much memory. */
    private int wantedPageLength() {
        long bytes = files.values().stream().mapToLong(PageSums::length).sum();
        return (int) Math.min(LONGEST_PAGE, bytes / (memory / Integer.BYTES));
    }

    public List<String> names() {
        return List.copyOf(files.keySet());
    }

    /**
     * Renames or deletes a file together with its checksums.
     *
     * @param to null if the file is deleted, or is no CSV file any more
     */
    public synchronized void move(String from, String to, Change change) throws IOException {
        change.make();
        PageSums moved = files.remove(from);
        if (to != null) {
            files.compute(to, (name, replaced) -> moved);
        }
    }

    /** A file that is being rebuilt gets no new rows, so even its sound pages would give an answer that is too short. */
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

    /** The names of the files that a peer of this process has written there, whether they are still there or not. */
    public static List<String> in(Path directory) {
        WrittenFiles files = BY_DIRECTORY.get(directory.toAbsolutePath());
        return files == null ? List.of() : files.names();
    }

    /** Reads from {@code file}, and throws {@link DamagedFile} instead of bytes that differ. For one thread. */
    public PageSums.Source checked(String name, PageSums sums, PageSums.Source file) {
        return new CheckedPages(file, sums, () -> {
            onDamage(name, sums);
            return new DamagedFile(directory.resolve(name));
        });
    }

    /** A disk that spoils each new copy must not be worn further by them, so a file waits twice as long each time. */
    private void onDamage(String name, PageSums sums) {
        try {
            Files.deleteIfExists(directory.resolve(SAVED)); // The peer may stop before the repair.
        } catch (IOException e) {
            // A later read finds the damage again. The logger is not a field, so that commands which only read files need not load it.
            LoggerFactory.getLogger(WrittenFiles.class).debug("Cannot delete {}: {}", SAVED, e.toString());
        }
        long now = nanos.getAsLong();
        damages.compute(name, (same, last) -> {
            if (files.get(name) != sums || (last != null && last.file == sums)) {
                return last; // it is replaced already, or known
            }
            boolean isAgain = last != null && now - last.foundAt < FORGOTTEN_AFTER;
            return new Damage(sums, now, isAgain ? Math.min(LONGEST_PAUSE, Math.max(FIRST_PAUSE, 2 * last.pause)) : 0);
        });
    }

    /** Ends the pause of a damaged file. The store has met the damage itself, and gives the file no more rows. */
    public void hurry(String name) {
        damages.computeIfPresent(name, (same, last) -> new Damage(last.file, nanos.getAsLong() - last.pause, last.pause));
    }

    private boolean isToBeRebuilt(String name) {
        Damage damage = damages.get(name);
        return damage != null && damage.file == files.get(name) && nanos.getAsLong() - damage.foundAt >= damage.pause;
    }

    /** The damaged files that should be rebuilt now. Never waits. */
    public List<String> toBeRebuilt() {
        return damages.isEmpty() ? List.of() : damages.keySet().stream().filter(this::isToBeRebuilt).toList();
    }
}
