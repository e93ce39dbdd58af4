package sensornet.alarm;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Internal;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.feed.Arrival;
import sensornet.feed.CommittedReading;
import sensornet.feed.Follower;
import sensornet.feed.RecordFeed;
import sensornet.logbook.LogbookFullException;

/**
 * Runs the {@link AlarmWatcher} on the thread {@code alarm}, which sleeps until a deadline, a reading that matters, or a logbook event. The
 * watcher is its own lock. That lock may be held while files are read, so the protocol's threads never take it.
 */
@Internal
public final class AlarmThread implements Follower, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AlarmThread.class);
    private static final long RETRY_MS = 2_000;
    /** After a step it rests so many times as long as that took, so that thousands of changes a second cannot take the processor. */
    private static final int REST_FACTOR = 10;
    private static final long MOST_REST_MS = 100;
    private static final long MOST_SLEEP_MS = 3_600_000;
    private static final int MOST_WAITING = 5_000;

    private record Waiting(CommittedReading reading, Arrival arrival, Now now) {
    }

    private final RateLimitedLog limited = new RateLimitedLog(LOG);
    private final AlarmWatcher watcher;
    private final Runnable afterStep;
    private final long origin = System.nanoTime();
    /** The steady time of the next step. */
    private final AtomicLong wakeAt = new AtomicLong();
    private final AtomicBoolean hasStepped = new AtomicBoolean();
    private final AtomicBoolean hasTakenReading = new AtomicBoolean();
    /** Stays true if the watcher throws or hangs. */
    private volatile boolean isTakingReading;
    /** At the last call of {@link #isFed}. */
    private long toldBefore;
    private long deliveredBefore;
    private volatile boolean hearsSensors = true;
    private volatile Thread thread;
    private volatile boolean isClosed;
    /** Null, or why the last step failed. */
    private volatile String trouble;
    /** Of the feed's present pass; only its thread uses these three. */
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private Now passTime;
    private long passWake = Now.NEVER;

    public AlarmThread(AlarmWatcher watcher, Runnable afterStep) {
        this.watcher = watcher;
        this.afterStep = afterStep;
    }

    public Now now() {
        return new Now((System.nanoTime() - origin) / 1_000_000, System.currentTimeMillis());
    }

    public void start() {
        thread = Threads.start("alarm", this::run);
    }

    /** Asks for a step by that steady time. Any thread; never blocks. */
    public void wake(long at) {
        if (at < wakeAt.getAndAccumulate(Math.max(0, at), Math::min)) {
            LockSupport.unpark(thread);
        }
    }

    /** Whether a step has succeeded since the last call. Asks for another, so that a thread at rest is not taken for one that hangs. */
    public boolean makesProgress() {
        boolean stepped = hasStepped.getAndSet(false);
        wake(0);
        return stepped || isClosed;
    }

    /** Whether readings have reached the watcher since the last call, or none were waiting then. One thread. */
    public boolean isFed(RecordFeed feed) {
        long told = feed.told();
        boolean moves = told != toldBefore || told >= deliveredBefore || deliveredBefore == 0;
        toldBefore = told;
        deliveredBefore = feed.delivered();
        return hasTakenReading.getAndSet(false) || (moves && !isTakingReading);
    }

    /** As of the last step, so that nobody who asks waits for a watcher that hangs. */
    public boolean hearsSensors() {
        return hearsSensors;
    }

    public String trouble() {
        return trouble;
    }

    @Override
    public void reading(CommittedReading reading, Arrival arrival) {
        if (passTime == null || arrival.heard() > passTime.wall()) {
            passTime = now();
        }
        waiting.add(new Waiting(reading, arrival, passTime));
        if (waiting.size() >= MOST_WAITING) {
            handOver();
        }
    }

    /** Takes the monitor once for many. Else each reading could wait for a slow request, and healthy sensors would look silent. */
    private void handOver() {
        if (!waiting.isEmpty()) {
            isTakingReading = true;
            synchronized (watcher) {
                for (Waiting one = waiting.poll(); one != null; one = waiting.poll()) {
                    passWake = Math.min(passWake, watcher.onReading(one.reading(), one.arrival(), one.now()));
                }
            }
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
        synchronized (watcher) {
            watcher.onRewound(sequence);
        }
    }

    /** Readings follow whose numbers the watcher has passed, as after a merge. This also waits for a step that still sees undone rows. */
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
                LockSupport.parkNanos(Math.min(wait, MOST_SLEEP_MS) * 1_000_000);
            } else {
                wakeAt.set(Now.NEVER);
                wake(step());
                afterStep.run();
                Threads.sleep(Math.min(MOST_REST_MS, 1 + REST_FACTOR * (now().steady() - began)));
            }
        }
    }

    /** Whatever fails, the thread goes on: the other members count on this one while it is the watcher. */
    private long step() {
        try {
            synchronized (watcher) {
                long next = watcher.step(now());
                hearsSensors = watcher.hearsSensors(now());
                hasStepped.set(true);
                trouble = null;
                return next;
            }
        } catch (LogbookFullException e) {
            trouble = "alarms are delayed: " + e.getMessage();
        } catch (RuntimeException e) {
            LOG.debug("a step of the watcher failed", e);
            trouble = "alarms are delayed by an internal error: " + e;
        }
        limited.warn("step", "On this host, " + trouble);
        return now().steady() + RETRY_MS;
    }

    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }
}
