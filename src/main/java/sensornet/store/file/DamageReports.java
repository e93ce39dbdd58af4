package sensornet.store.file;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import sensornet.base.Internal;

/**
 * The way from a reader that meets a bad line of the journal or the logbook to the thread that writes the file, and can repair it.
 * Readers know only a path, and a path has one writer. Any thread.
 */
@Internal
public final class DamageReports {
    private static final Map<Path, Runnable> WRITERS = new ConcurrentHashMap<>();

    private DamageReports() {
    }

    /** @param check asks the writer to check the file soon, and never waits */
    public static void listen(Path file, Runnable check) {
        WRITERS.put(file.toAbsolutePath(), check);
    }

    public static void stopListening(Path file) {
        WRITERS.remove(file.toAbsolutePath());
    }

    /** Does nothing unless a peer of this process writes the file. The writer looks for itself, so a false report costs only time. */
    public static void report(Path file) {
        WRITERS.getOrDefault(file.toAbsolutePath(), () -> { }).run();
    }
}
