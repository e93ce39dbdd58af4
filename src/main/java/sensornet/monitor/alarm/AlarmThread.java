package sensornet.monitor.alarm;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.PauseAwareClock;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.feed.Arrival;
import sensornet.feed.CommittedReading;
import sensornet.feed.Follower;
import sensornet.feed.RecordFeed;
import sensornet.monitor.alarm.rule.Now;
import sensornet.replication.logbook.LogbookFullException;

/**
 * Runs the {@link AlarmWatcher} on the {@code alarm} thread, which sleeps until a deadline, a relevant reading or a logbook event. Callers
 * use the watcher through {@link #lock}. That lock may be held while files are read, so the protocol's threads never take it.
 */
public final class AlarmThread implements Follower, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AlarmThread.class);
    private static final long RETRY_MS = 2_000;
    /** The pause after a step, as a multiple of the step's duration. It limits CPU use when there are thousands of changes a second. */
    private static final int REST_FACTOR = 10;
    private static final long MAX_REST_MS = 100;
    private static final long MAX_SLEEP_MS = 3_600_000;
    private static final int MAX_WAITING = 5_000;

    private record Waiting(CommittedReading reading, Arrival arrival, Now now) {
    }

    private final RateLimitedLog limited = new RateLimitedLog(LOG);
    private final AlarmWatcher watcher;
    private final AlarmLock lock;
    private final Runnable afterStep;
    private final long origin = System.nanoTime();
    /** The steady time of the next step. */
    private final AtomicLong wakeAt = new AtomicLong();
    private final AtomicBoolean hasStepped = new AtomicBoolean();
    private final AtomicBoolean hasTakenReading = new AtomicBoolean();
    /** Whether readings are being passed to the watcher. Stays true if the watcher throws or hangs, so that {@link #isFed} detects it. */
    private volatile boolean isTakingReading;
    /** The feed's position at the last call of {@link #isFed}. */
    private long positionBefore;
    private long deliveredBefore;
    private volatile boolean hearsSensors = true;
    private volatile Thread thread;
    private volatile boolean isClosed;
    /** The reason why the last step failed, or null if it succeeded. */
    private volatile String lastFailure;
    /** The readings received from the feed but not yet passed to the watcher. Only the feed thread uses this field and the next two. */
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private Now passTime;
    private long passWake = Now.NEVER;

    /** @param isStalled whether the last self-check found this thread stalled */
    public AlarmThread(AlarmWatcher watcher, Runnable afterStep, BooleanSupplier isStalled) {
        this.watcher = watcher;
        this.afterStep = afterStep;
        // Failing steps also count as a stall, for example with a full logbook. Users must then still be able to list and remove rules.
        lock = new AlarmLock(new PauseAwareClock(), () -> isStalled.getAsBoolean() && lastFailure == null && !hasStepped.get());
    }

    public AlarmLock lock() {
        return lock;
    }

    public Now now() {
        return new Now((System.nanoTime() - origin) / 1_000_000, System.currentTimeMillis());
    }

    public void start() {
        thread = Threads.start("alarm", this::run);
    }

    /** Requests that {@link AlarmWatcher#step} run no later than the given steady time. Thread-safe, and never blocks. */
    public void wake(long at) {
        if (at < wakeAt.getAndAccumulate(Math.max(0, at), Math::min)) {
            LockSupport.unpark(thread);
        }
    }

    /** Returns whether a step has succeeded since the last call. Also requests a step, so that an idle thread does not look hung. */
    public boolean makesProgress() {
        boolean stepped = hasStepped.getAndSet(false);
        wake(0);
        return stepped || isClosed;
    }

    /**
     * A health check that returns false if readings are stuck on their way from the feed to the watcher: some were pending at the previous
     * call, and there has been no progress since. Call from one thread only.
     */
    public boolean isFed(RecordFeed feed) {
        long position = feed.told();
        boolean moves = position != positionBefore || position >= deliveredBefore || deliveredBefore == 0;
        positionBefore = position;
        deliveredBefore = feed.delivered();
        return hasTakenReading.getAndSet(false) || (moves && !isTakingReading);
    }

    /** Returns whether sensors were reporting at the last step. The result is cached, so callers never wait for a hung watcher. */
    public boolean hearsSensors() {
        return hearsSensors;
    }

    public String lastFailure() {
        return lastFailure;
    }

    @Override
    public void reading(CommittedReading reading, Arrival arrival) {
        if (passTime == null || arrival.heard() > passTime.wall()) {
            passTime = now();
        }
        waiting.add(new Waiting(reading, arrival, passTime));
        if (waiting.size() >= MAX_WAITING) {
            handOver();
        }
    }

    /**
     * Passes all buffered readings to the watcher while taking its lock only once. If each reading took the lock, each could wait behind a
     * slow request, and healthy sensors would look silent.
     */
    private void handOver() {
        if (!waiting.isEmpty()) {
            isTakingReading = true;
            lock.hold(() -> {
                for (Waiting one = waiting.poll(); one != null; one = waiting.poll()) {
                    passWake = Math.min(passWake, watcher.onReading(one.reading(), one.arrival(), one.now()));
                }
                return null;
            });
            isTakingReading = false;
            hasTakenReading.set(true);
        }
    }

    @Override
    public void caughtUp() {
        handOver();
        wake(hearsSensors ? passWake : 0);
        passTime = null;
        passWake = Now.NEVER;
    }

    @Override
    public void rewoundTo(long sequence) {
        handOver();
        lock.hold(() -> {
            watcher.onRewound(sequence);
            return null;
        });
    }

    /**
     * Handles an undone import. The feed will now redeliver earlier readings, so the watcher must forget which sequence numbers it has
     * seen. Rewinding takes the watcher's lock, and so also waits for any running step that still sees the undone rows.
     */
    @Override
    public void undone(String sensor, boolean withValue) {
        rewoundTo(0);
    }

    @Override
    public void expiredUpTo(long sequence) {
        // An alarm does not end because its readings have expired.
    }

    private void run() {
        while (!isClosed) {
            long began = now().steady();
            long wait = wakeAt.get() - began;
            if (wait > 0) {
                LockSupport.parkNanos(Math.min(wait, MAX_SLEEP_MS) * 1_000_000);
            } else {
                wakeAt.set(Now.NEVER);
                wake(step());
                afterStep.run();
                Threads.sleep(Math.min(MAX_REST_MS, 1 + REST_FACTOR * (now().steady() - began)));
            }
        }
    }

    /**
     * Runs the alarm checks once, and returns the steady time of the next run. A failed run is retried, because this host may be the one
     * that raises alarms for the whole group.
     */
    private long step() {
        RuntimeException defect = null;
        try {
            return lock.hold(() -> {
                long next = watcher.step(now());
                hearsSensors = watcher.hearsSensors(now());
                hasStepped.set(true);
                lastFailure = null;
                return next;
            });
        } catch (LogbookFullException e) {
            lastFailure = "alarms are delayed: " + e.getMessage();
        } catch (RuntimeException e) {
            LOG.debug("a step of the watcher failed", e);
            lastFailure = "alarms are delayed by an internal error: " + e;
            defect = e;
        }
        limited.warn("step", "On this host, " + lastFailure, defect);
        return now().steady() + RETRY_MS;
    }

    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }
}
