package sensornet.replication.store.disk;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets a reader report a corrupt line in the journal or logbook to the thread that writes the file and can repair it. Writers are
 * registered by path, because readers know only the path. Each path has one writer. Thread-safe.
 */
public final class DamageReports {
    private static final Map<Path, Runnable> WRITERS = new ConcurrentHashMap<>();

    private DamageReports() {
    }

    /** @param check asks the writer to check the file soon; must not block */
    public static void listen(Path file, Runnable check) {
        WRITERS.put(file.toAbsolutePath(), check);
    }

    public static void stopListening(Path file) {
        WRITERS.remove(file.toAbsolutePath());
    }

    /** Asks the file's writer, if it is in this process, to check for damage. A false report therefore costs only time. */
    public static void report(Path file) {
        WRITERS.getOrDefault(file.toAbsolutePath(), () -> { }).run();
    }
}
