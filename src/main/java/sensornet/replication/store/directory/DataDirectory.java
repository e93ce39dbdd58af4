package sensornet.replication.store.directory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import sensornet.base.file.FileChanges;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.journal.Inspection;

/** A peer's directory. It is locked against a second process before anything else in it is touched. */
public final class DataDirectory implements AutoCloseable {
    public static final String LOCK = "lock";
    /**
     * Which device has which sensor id. The file stays when the directory is cleared, because the group's record
     * continues under these ids.
     */
    public static final String SENSOR_IDS = "sensor-ids";
    /** The last addresses of the other hosts that are not retired. */
    public static final String KNOWN_HOSTS = "known-hosts";
    /** Who can read this file may change the group's settings. It stays when the directory is cleared, since browsers have a copy. */
    public static final String CHANGE_TOKEN = "change-token";
    /** Far after the pid in the file, because on Windows nobody else can read the locked part. */
    private static final long LOCK_POSITION = Long.MAX_VALUE - 1;
    private final Path path;
    /** Guards the two fields below: the store may take the lock again while another thread gives it up. */
    private final Object guard = new Object();
    private LockFile locked;
    /** Identifies the locked file, even if its name leads to another file by now; null where the system does not tell. */
    private Object key;

    private DataDirectory(Path path) throws IOException {
        this.path = path;
        take();
    }

    /**
     * Creates the directory if it is missing, and locks it until {@link #close} or the end of the process.
     *
     * @throws IOException with one line for people: in use, not usable, or written by a later version. Nothing in the
     *         directory has changed then
     */
    public static DataDirectory lock(Path path) throws IOException {
        Inspection.refuseLater(path); // before the lock file is made
        DataDirectory locked = new DataDirectory(path);
        try {
            FileChanges.PATIENT.recoverAll(path);
        } catch (IOException e) {
            locked.close();
            throw e;
        }
        return locked;
    }

    private void take() throws IOException {
        LockFile taken;
        try {
            NewDirectories.create(path);
            taken = LockFile.tryOpen(path.resolve(LOCK),
                    file -> FileChanges.PATIENT.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
        } catch (IOException e) {
            throw new IOException("cannot write to data directory " + path + " (" + reason(e)
                    + "); make it writable or choose another with --data-dir", e);
        }
        if (taken == null) {
            throw inUse(" (pid " + ProcessHandle.current().pid() + ")");
        }
        try {
            if (tryLock(taken.channel()) == null) {
                throw inUse(pid(taken.channel()));
            }
            writePid(taken.channel());
            synchronized (guard) {
                locked = taken;
                key = lockKey();
            }
        } catch (IOException e) {
            taken.close();
            throw e;
        }
    }

    private IOException inUse(String pid) {
        return new IOException("data directory " + path + " is in use by another process" + pid
                + "; stop that process, or choose another --peer-id or --data-dir");
    }

    private Object lockKey() throws IOException {
        return Files.readAttributes(path.resolve(LOCK), BasicFileAttributes.class).fileKey();
    }

    /**
     * Locks the file again if it was removed. The lock is on the file and not on its name, so a second process could lock
     * the directory too.
     */
    private void takeAgain() throws IOException {
        synchronized (guard) {
            if (!isInPlace()) {
                LockFile before = locked;
                take();
                before.close();
            }
        }
    }

    /** Does not open the file, since closing any channel on it would give up the lock. */
    private boolean isInPlace() throws IOException {
        synchronized (guard) {
            try {
                return Objects.equals(key, lockKey());
            } catch (NoSuchFileException e) {
                return false;
            }
        }
    }

    /** The pid is only for people. On a full disk the start must go on without it, since expiry may make room. */
    private static void writePid(FileChannel channel) throws IOException {
        ByteBuffer pid = ByteBuffer.wrap((ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII));
        try {
            channel.truncate(channel.write(pid, 0)); // in this order, so that the file never gives up the block that it has
        } catch (IOException e) {
            channel.truncate(0); // the pid of an earlier run would name another process
        }
    }

    private static FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock(LOCK_POSITION, 1, false);
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    /** Whether a process has locked the directory, or it cannot be locked. */
    public static boolean isLocked(Path directory) {
        try (LockFile lock = LockFile.tryOpen(directory.resolve(LOCK), file -> FileChannel.open(file, StandardOpenOption.WRITE))) {
            return lock == null || tryLock(lock.channel()) == null;
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    /** Whether a process has locked the directory. Changes nothing, and can be asked for one that may only be read. */
    public static boolean isInUse(Path directory) {
        try (LockFile lock = LockFile.tryOpen(directory.resolve(LOCK), file -> FileChannel.open(file, StandardOpenOption.READ))) {
            return lock == null || lock.channel().tryLock(LOCK_POSITION, 1, true) == null;
        } catch (OverlappingFileLockException e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static String pid(FileChannel channel) {
        try {
            ByteBuffer text = ByteBuffer.allocate(20);
            channel.read(text, 0);
            String digits = new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII).trim();
            return digits.matches("[0-9]+") ? " (pid " + digits + ")" : "";
        } catch (IOException e) {
            return "";
        }
    }

    public static String reason(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "permission denied: " + e.getMessage(); // the file's name: it may belong to root, because root has run a peer here
        }
        return e.getClass().getSimpleName().replace("Exception", "") + ": " + e.getMessage();
    }

    public Path path() {
        return path;
    }

    public Disk disk() {
        return new RealDisk(path) {
            @Override
            public void restore() throws IOException {
                takeAgain();
            }
        };
    }

    @Override
    public void close() throws IOException {
        synchronized (guard) {
            locked.close();
        }
    }
}
