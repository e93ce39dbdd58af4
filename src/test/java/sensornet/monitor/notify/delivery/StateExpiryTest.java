package sensornet.monitor.notify.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import sensornet.FullTier;

/** Checks the limits on how long delivery reuses its state. */
@FullTier
class StateExpiryTest {
    private final StateExpiry expiry = new StateExpiry();
    private final StepTimer timer = new StepTimer(7_000);

    @Test
    void cachedStateOfFewerThan100AlarmsExpiresImmediately() {
        expiry.renew(99, timer);
        assertEquals(StepTimer.AT_ONCE, expiry.expiresAt(true));
    }

    @Test
    void stateOf500AlarmsIsCachedFor50MsOrForASecondWhileABurstGetsNoNewMessages() {
        expiry.renew(500, timer);
        assertEquals(timer.now + 50, expiry.expiresAt(false));
        assertEquals(timer.now + 1_000, expiry.expiresAt(true));
    }

    @Test
    void earlyTimerDoesNotShortenTheMinimumCacheTime() {
        expiry.renew(500, timer);
        timer.lookAgainAt(timer.now + 1);
        assertEquals(timer.now + 50, expiry.expiresAt(true));
    }

    @Test
    void invalidatedCachedStateStaysExpiredDuringAMessageBurst() {
        expiry.renew(500, timer);
        expiry.expire();
        assertEquals(StepTimer.AT_ONCE, expiry.expiresAt(true));
    }
}
