package sensornet.notify.delivery;

import static sensornet.internal.message.ServiceAnswer.Quota.SCARCE;

import java.util.List;
import java.util.Optional;
import sensornet.internal.message.Errand;
import sensornet.internal.message.ServiceAnswer;
import sensornet.notify.delivery.Delivery.Send;

/** Asks an ntfy server for the rest of the daily quota: after each message, and while it is short, so that a new day is noticed. */
final class QuotaWatch {
    private static final long AGAIN_MS = 600_000;

    private final LocalChannel local;
    private boolean isAsking;
    private long requests;
    private long askedAt;

    QuotaWatch(LocalChannel local) {
        this.local = local;
    }

    Optional<Send> next(StepTimer timer) {
        if (isAsking) {
            return Optional.empty();
        }
        boolean hasUsedQuota = requests != local.requests;
        boolean isPlenty = local.pacing.quotaLeft >= SCARCE;
        if (!hasUsedQuota && (isPlenty || !timer.dueOrSchedule(askedAt + AGAIN_MS))) {
            return Optional.empty();
        }
        isAsking = true;
        requests = local.requests;
        askedAt = timer.now;
        return Optional.of(new Send(local.spec, List.of(), List.of(), new Errand.AskQuota()));
    }

    void finished(SendResult result) {
        isAsking = false;
        if (result.answer() instanceof ServiceAnswer.Quota quota) {
            local.pacing.quotaLeft = quota.left();
        }
    }
}
