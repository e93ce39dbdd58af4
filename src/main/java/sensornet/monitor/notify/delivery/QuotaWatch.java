package sensornet.monitor.notify.delivery;

import static sensornet.monitor.notify.message.ServiceAnswer.Quota.SCARCE;

import java.util.List;
import java.util.Optional;
import sensornet.monitor.notify.delivery.Delivery.Send;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;

/**
 * Asks an ntfy server how much of the daily quota of messages is left, so that {@link MessageThrottle} can keep room for alarms. It asks
 * after each message. While less than half is left it also asks every ten minutes, to notice when the quota resets.
 */
final class QuotaWatch {
    private static final long POLL_MS = 600_000;

    private final LocalChannel local;
    private boolean isAsking;
    private long requests;
    private long askedAt;

    QuotaWatch(LocalChannel local) {
        this.local = local;
    }

    Optional<Send> next(StepTimer timer) {
        long askAt = nextQueryAt();
        if (!timer.isDue(askAt)) {
            timer.lookAgainAt(askAt);
            return Optional.empty();
        }
        isAsking = true;
        requests = local.requests;
        askedAt = timer.now;
        return Optional.of(new Send(local.spec, List.of(), List.of(), new Errand.AskQuota()));
    }

    private long nextQueryAt() {
        if (isAsking) {
            return StepTimer.NEVER;
        }
        boolean hasUsedQuota = requests != local.requests;
        if (hasUsedQuota || local.quotaCheckedAt < local.quotaWantedAt) {
            return StepTimer.AT_ONCE;
        }
        return local.throttle.quotaLeft >= SCARCE ? StepTimer.NEVER : askedAt + POLL_MS;
    }

    void finished(SendResult result) {
        isAsking = false;
        local.quotaCheckedAt = askedAt;
        if (result.answer() instanceof ServiceAnswer.Quota quota) {
            local.throttle.quotaLeft = quota.left();
        }
    }
}
