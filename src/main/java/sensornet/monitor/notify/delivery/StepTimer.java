package sensornet.monitor.notify.delivery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Holds the current time of one {@link Delivery} step, and collects the time of the next step. Times are milliseconds on the steady clock.
 * There is no other timer, so code that waits for a deadline must request it again in every step. An extra step is harmless.
 */
final class StepTimer {
    /** A deadline that is never due. */
    static final long NEVER = Long.MAX_VALUE;
    /** A deadline that is always due. */
    static final long AT_ONCE = Long.MIN_VALUE;

    final long now;
    private long next = NEVER;

    StepTimer(long now) {
        this.now = now;
    }

    /** Returns whether the time has been reached. It schedules nothing, so a caller that waits must also call {@link #lookAgainAt}. */
    boolean isDue(long time) {
        return time <= now;
    }

    /** Schedules a step no later than the given time. Does nothing if that time is already due. */
    void lookAgainAt(long time) {
        if (!isDue(time)) {
            next = Math.min(next, time);
        }
    }

    /** Runs the action now if the time is due. Otherwise schedules a step for that time, without keeping the action. */
    void whenDue(long time, Runnable action) {
        if (isDue(time)) {
            action.run();
        } else {
            lookAgainAt(time);
        }
    }

    /** Returns the items that are due, in order, and schedules a step for the rest. The collection is not changed. */
    <T> List<T> takeDue(Collection<T> items, ToLongFunction<T> timeOf) {
        List<T> due = new ArrayList<>();
        for (T item : items) {
            whenDue(timeOf.applyAsLong(item), () -> due.add(item));
        }
        return due;
    }

    long next() {
        return next;
    }
}
