package sensornet.notify.delivery;

/**
 * The time of one step of {@link Delivery}, and when the next step has to run. Delivery has no other timer: whoever finds that something is
 * not due yet schedules a step for it in the same call, so that no timer can be forgotten. A method that takes this class may therefore
 * schedule a step. One step too many does no harm.
 */
final class StepTimer {
    final long now;
    private long next = Long.MAX_VALUE;

    StepTimer(long now) {
        this.now = now;
    }

    /** Returns true if that time has come; else it schedules a step for it, and returns false. */
    boolean dueOrSchedule(long time) {
        schedule(time);
        return time <= now;
    }

    /** Asks for a step at that time, unless it has come. */
    void schedule(long time) {
        if (time > now) {
            next = Math.min(next, time);
        }
    }

    long next() {
        return next;
    }
}
