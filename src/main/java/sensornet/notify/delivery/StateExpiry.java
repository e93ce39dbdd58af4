package sensornet.notify.delivery;

/** Decides how long {@link Delivery} may reuse its state. If each message needed a full step, a burst would cost the square of its size. */
final class StateExpiry {
    /** With fewer alarms than this, reading the logbook at each step costs nothing worth saving. */
    private static final int MANY_ALARMS = 100;
    /** With more, the state is reused even if there are new messages: for 50 ms with 500 alarms. */
    private static final int ALARMS_PER_MS = 10;
    /** On a slow host one step takes longer than that, so a burst may keep new background tasks waiting for this long. */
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
