package sensornet;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.alarm.AlarmWatcher;
import sensornet.alarm.Coverage;
import sensornet.alarm.Now;
import sensornet.base.Threads;

/**
 * Takes {@link Coverage} snapshots before and after a user's change. If the watcher fails or times out, there is no snapshot, but the
 * change still goes ahead.
 */
final class CoverageSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(CoverageSnapshots.class);
    private static final long TIMEOUT_MS = 4_000;
    private static final int MAX_THREADS = 16;

    private final AlarmWatcher watcher;
    private final Supplier<Now> clock;
    private final Semaphore threads = new Semaphore(MAX_THREADS);

    CoverageSnapshots(AlarmWatcher watcher, Supplier<Now> clock) {
        this.watcher = watcher;
        this.clock = clock;
    }

    Optional<Coverage> take() {
        try {
            synchronized (watcher) {
                return Optional.of(new Coverage(watcher, clock.get()));
            }
        } catch (RuntimeException e) {
            LOG.warn("The effect of a change on monitoring cannot be checked: {}", e.toString());
            return Optional.empty();
        }
    }

    /** Takes the snapshot on another thread, since waiting for the watcher's lock cannot time out. Do not call with that lock held. */
    Optional<Coverage> takeWithTimeout() {
        if (!threads.tryAcquire()) {
            return Optional.empty();
        }
        CompletableFuture<Optional<Coverage>> snapshot = new CompletableFuture<>();
        Threads.start("coverage", () -> {
            snapshot.complete(take());
            threads.release();
        });
        return snapshot.completeOnTimeout(Optional.empty(), TIMEOUT_MS, TimeUnit.MILLISECONDS).join();
    }
}
