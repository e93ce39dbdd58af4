package sensornet.monitor.notify.delivery;

/** Decides how long {@link Delivery} may reuse its state. Rebuilding it for each message would make a burst take quadratic time. */
final class StateExpiry {
    /** With fewer alarms than this, the state is cheap enough to rebuild at every step. */
    private static final int MANY_ALARMS = 100;
    /** The state is reused for 1 ms per this many alarms, even if new messages arrive. For example, 500 alarms give 50 ms. */
    private static final int ALARMS_PER_MS = 10;
    /**
     * How long the state may be reused while a burst is being sent and no new messages arrive. This may delay new background tasks, but on
     * a slow host a single step outlasts the normal reuse time.
     */
    private static final long BURST_MS = 1_000;

    private long expiresAt = StepTimer.AT_ONCE;
    private StepTimer lastFullStep = new StepTimer(0);

    void renew(int alarms, StepTimer timer) {
        expiresAt = alarms < MANY_ALARMS ? StepTimer.AT_ONCE : timer.now + alarms / ALARMS_PER_MS;
        lastFullStep = timer;
    }

    void expire() {
        expiresAt = StepTimer.AT_ONCE;
    }

    long expiresAt(boolean isInUnchangedBurst) {
        if (expiresAt == StepTimer.AT_ONCE || !isInUnchangedBurst) {
            return expiresAt;
        }
        return Math.max(expiresAt, Math.min(lastFullStep.next(), lastFullStep.now + BURST_MS));
    }
}
