package sensornet.notify.delivery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The time of one step of {@link Delivery}, and when the next step has to run. Delivery has no other timer, so whoever waits for a time has
 * to ask for a step at that time, and has to ask again in each step until it has come. One step too many does no harm.
 */
final class StepTimer {
    /** A time that never comes. */
    static final long NEVER = Long.MAX_VALUE;
    /** A time that has always come. */
    static final long AT_ONCE = Long.MIN_VALUE;

    final long now;
    private long next = NEVER;

    StepTimer(long now) {
        this.now = now;
    }

    /** Whether that time has come. Whoever waits for it also has to call {@link #lookAgainAt}. */
    boolean isDue(long time) {
        return time <= now;
    }

    /** Asks for a step at that time, unless it has come already. */
    void lookAgainAt(long time) {
        if (!isDue(time)) {
            next = Math.min(next, time);
        }
    }

    /** Runs the action now if that time has come. Otherwise it only asks for a step at that time. */
    void whenDue(long time, Runnable action) {
        if (isDue(time)) {
            action.run();
        } else {
            lookAgainAt(time);
        }
    }

    /** Returns the items whose time has come, in their order, and asks for a step for the rest. The collection is not changed. */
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
