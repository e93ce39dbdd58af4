package sensornet.store;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import sensornet.base.Threads;

/**
 * Bounds what a power cut costs without {@code --fsync}: it forces the journal some seconds after it has grown. That has a thread of its
 * own, since an SD card may need a second for it, and no reading is to wait. While nothing is written, the thread does not wake up.
 */
final class JournalForcer {
    /** Leaves ten of the promised 30 seconds to the disk. */
    static final Duration DELAY = Duration.ofSeconds(20);
    /** Appends wait while the system forces the file. So in a flood it is forced in pieces of this size, each of which is soon done. */
    static final long MOST_UNFORCED_BYTES = 4 << 20;

    private final long delayNanos;
    private final Object lock = new Object();
    /** The file that has grown since the last force began, or null. Written under the lock. */
    private volatile DiskFile grown;
    private long dueAt;
    /** The size of the file at which it is due at once. Only for the thread that writes. */
    private long dueSize = Long.MAX_VALUE;
    private boolean stopped;
    private boolean forcing;
    private volatile IOException failure;

    JournalForcer(Duration delay) {
        this.delayNanos = delay.toNanos();
    }

    void start() {
        Threads.start("journal-force", () -> {
            for (DiskFile file = awaitDue(); file != null; file = awaitDue()) {
                force(file);
            }
        });
    }

    /** Call it after a write. A file that takes the journal's place was forced with all that came before. */
    void onGrown(DiskFile file) throws IOException {
        if (grown != file) {
            dueSize = file.size() + MOST_UNFORCED_BYTES;
            schedule(file, delayNanos);
        } else if (file.size() >= dueSize) {
            dueSize = Long.MAX_VALUE;
            schedule(file, 0);
        }
    }

    private void schedule(DiskFile file, long inNanos) {
        synchronized (lock) {
            long at = System.nanoTime() + inNanos;
            dueAt = grown == null || at - dueAt < 0 ? at : dueAt;
            grown = file;
            lock.notifyAll();
        }
    }

    /** Null when it is stopped. */
    private DiskFile awaitDue() {
        synchronized (lock) {
            forcing = false;
            try {
                while (!stopped) {
                    DiskFile file = grown;
                    long left = dueAt - System.nanoTime();
                    if (file == null) {
                        lock.wait();
                    } else if (left > 0) {
                        TimeUnit.NANOSECONDS.timedWait(lock, left);
                    } else {
                        grown = null;
                        forcing = true;
                        return file;
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return null;
        }
    }

    private void force(DiskFile file) {
        try {
            file.force();
        } catch (ClosedChannelException e) {
            return; // a forced copy has taken its place
        } catch (IOException e) {
            failure = e;
        }
    }

    /** @throws IOException a force has failed: the system may have dropped what it could not write, and says so only once */
    void check() throws IOException {
        if (failure != null) {
            throw failure;
        }
    }

    /** Ends the thread. Returns whether something may still be unforced. */
    boolean stop() {
        synchronized (lock) {
            stopped = true;
            lock.notifyAll();
            return grown != null || forcing;
        }
    }
}
