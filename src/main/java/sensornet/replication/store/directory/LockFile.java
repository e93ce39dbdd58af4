package sensornet.replication.store.directory;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;

/**
 * A file that this JVM has open at most once. Under POSIX, closing any channel on a file releases all of the process's locks on it. A
 * second peer in the same JVM must therefore be refused before it opens the first peer's lock file.
 */
public final class LockFile implements AutoCloseable {
    public interface Opener {
        FileChannel open(Path file) throws IOException;
    }

    /** The open files by identity. A file that was deleted and created again is another file. */
    private static final Map<Object, LockFile> OPEN = new HashMap<>();

    private final Object identity;
    private final FileChannel channel;

    private LockFile(Object identity, FileChannel channel) {
        this.identity = identity;
        this.channel = channel;
    }

    /** Returns null if this JVM has the file open already. */
    public static LockFile tryOpen(Path file, Opener opener) throws IOException {
        synchronized (OPEN) {
            if (Files.exists(file) && OPEN.containsKey(identityOf(file))) {
                return null;
            }
            FileChannel channel = opener.open(file);
            try {
                LockFile opened = new LockFile(identityOf(file), channel);
                OPEN.put(opened.identity, opened);
                return opened;
            } catch (IOException e) {
                channel.close();
                throw e;
            }
        }
    }

    private static Object identityOf(Path file) throws IOException {
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        return key != null ? key : file.toRealPath(); // Windows has no file keys.
    }

    public FileChannel channel() {
        return channel;
    }

    @Override
    public void close() throws IOException {
        synchronized (OPEN) {
            OPEN.remove(identity, this);
            channel.close();
        }
    }
}
