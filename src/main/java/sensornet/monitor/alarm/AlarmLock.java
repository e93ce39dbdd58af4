package sensornet.monitor.alarm;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import sensornet.monitor.alarm.rule.Now;

/**
 * The reentrant lock that guards the {@link AlarmWatcher}. It limits how many requests wait and for how long, so that a hung alarm thread
 * cannot use up the HTTP threads.
 */
public final class AlarmLock {
    /** The longest wait. It outlasts a step on a slow host, and ends before a command or the dashboard gives up on a change. */
    public static final long MAX_WAIT_MS = 30_000;
    public static final int MAX_WAITING_CHANGES = 4;
    static final int MAX_WAITING_QUERIES = 8;
    /** Waiting requests are counted only once a thread has held the lock this long, so a healthy host answers a whole burst. */
    static final long SLOW_MS = 2_000;
    private static final long POLL_MS = 50;

    /** Code that runs with the lock held. */
    public interface Work<T, E extends Exception> {
        T run() throws E;
    }

    /** Thrown if a request does not get the lock. Its work has not run. */
    public static final class Unavailable extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unavailable() {
            super("this peer's alarm engine does not respond: use another host (its dashboard, or --peer HOST:PORT), or restart this peer");
        }
    }

    private final ReentrantLock lock = new ReentrantLock();
    // Changes are counted separately, so that polling dashboards cannot crowd out an acknowledgement.
    private final Semaphore changes = new Semaphore(MAX_WAITING_CHANGES);
    private final Semaphore queries = new Semaphore(MAX_WAITING_QUERIES);
    private final LongSupplier steadyMs;
    private final BooleanSupplier isHung;
    private volatile long heldSince = Now.NEVER;

    /** @param steadyMs a clock that leaves out pauses of the process. It has to advance only while waiting requests poll it */
    AlarmLock(LongSupplier steadyMs, BooleanSupplier isHung) {
        this.steadyMs = steadyMs;
        this.isHung = isHung;
    }

    /** Runs work that must not be dropped, however long it has to wait. HTTP threads must not call this. */
    public <T, E extends Exception> T hold(Work<T, E> work) throws E {
        lock.lock();
        return runAndUnlock(work);
    }

    /** Runs a user's change, or throws {@link Unavailable}. */
    public <T, E extends Exception> T change(Work<T, E> work) throws E {
        acquire(changes, MAX_WAIT_MS);
        return runAndUnlock(work);
    }

    /** Runs a query, or throws {@link Unavailable} after at most {@code waitMs}. */
    public <T, E extends Exception> T query(long waitMs, Work<T, E> work) throws E {
        acquire(queries, waitMs);
        return runAndUnlock(work);
    }

    private void acquire(Semaphore waiting, long waitMs) {
        long deadline = steadyMs.getAsLong() + waitMs;
        if (tryLockUntil(deadline, SLOW_MS)) {
            return;
        }
        if (!waiting.tryAcquire()) {
            throw new Unavailable();
        }
        boolean isLocked = tryLockUntil(deadline, MAX_WAIT_MS);
        waiting.release();
        if (!isLocked) {
            throw new Unavailable();
        }
    }

    /** Gives up at the deadline, if the alarm thread is hung, or once another thread has held the lock for {@code maxHeldMs}. */
    private boolean tryLockUntil(long deadline, long maxHeldMs) {
        try {
            while (!isHung.getAsBoolean()) {
                if (lock.tryLock(POLL_MS, TimeUnit.MILLISECONDS)) {
                    return true;
                }
                long now = steadyMs.getAsLong();
                if (now >= deadline || heldSince <= now - maxHeldMs) {
                    return false;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private <T, E extends Exception> T runAndUnlock(Work<T, E> work) throws E {
        long outerSince = heldSince;
        try {
            heldSince = Math.min(outerSince, steadyMs.getAsLong());
            return work.run();
        } finally {
            heldSince = outerSince;
            lock.unlock();
        }
    }
}
