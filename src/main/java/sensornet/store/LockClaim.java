package sensornet.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The right to open a lock file in this JVM. Under POSIX, closing any channel on a file releases all of the process's locks on it. A second
 * peer in the same JVM must therefore be refused before it opens the first peer's file.
 */
final class LockClaim implements AutoCloseable {
    private static final Map<Path, LockClaim> HELD = new ConcurrentHashMap<>();

    private final Path file;

    private LockClaim(Path file) {
        this.file = file;
    }

    /** Returns null if the file is claimed already. The directory must exist. */
    static LockClaim tryTake(Path directory, String name) throws IOException {
        LockClaim claim = new LockClaim(directory.toRealPath().resolve(name));
        return HELD.putIfAbsent(claim.file, claim) == null ? claim : null;
    }

    /** Close the file's channel first. */
    @Override
    public void close() {
        HELD.remove(file, this);
    }
}
