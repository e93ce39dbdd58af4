package sensornet.embed;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.PeerFailure;
import sensornet.base.Threads;

/**
 * The threads of one peer. A new thread inherits its creator's group, so this group learns of every uncaught exception in the peer without
 * a handler for the whole JVM.
 */
final class PeerThreads extends ThreadGroup {
    /** The program's thread loads this class, so any thread that the logging library starts stays outside the group. */
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedPeer.class);
    private static final int MAX_ATTEMPTS = 600;
    private static final long RETRY_MS = 1_000;

    private volatile Consumer<PeerFailure> onFailure;

    PeerThreads(Consumer<PeerFailure> onFailure) {
        super("sensornet");
        this.onFailure = onFailure;
    }

    /** A peer that has lost a thread looks alive but does only part of its work, so it must stop. */
    @Override
    public void uncaughtException(Thread thread, Throwable e) {
        retryOnFullHeap(() -> {
            String line = "thread " + thread.getName() + " failed: " + e;
            onFailure.accept(new PeerFailure(line, e));
            LOG.error(line, e);
        });
    }

    /** Runs a step without which the program would not learn that its peer has stopped. The step must be safe to repeat. */
    static void retryOnFullHeap(Runnable step) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                step.run();
                return;
            } catch (OutOfMemoryError stillFull) {
                Threads.sleep(RETRY_MS);
            }
        }
    }

    /** Waits for the group's other threads. It then forgets the peer, because a library may keep a reference to the group. */
    void finish(long waitMs) {
        Thread[] running = new Thread[activeCount()];
        Threads.join(waitMs, Arrays.copyOf(running, enumerate(running)));
        onFailure = failure -> { };
    }

    /** Waits for a limited time, and leaves the caller's interrupt pending. Returns at once if the caller is that thread. */
    static void joinUninterruptibly(Thread thread, long waitMs) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        boolean wasInterrupted = false;
        do {
            wasInterrupted |= Thread.interrupted();
            Threads.join(TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()), thread);
        } while (Thread.currentThread().isInterrupted());
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
