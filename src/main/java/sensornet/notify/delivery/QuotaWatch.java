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

    private final Lane lane;
    private boolean isAsking;
    private long requests;
    private long askedAt;

    QuotaWatch(Lane lane) {
        this.lane = lane;
    }

    Optional<Send> next(Wake wake) {
        if (isAsking) {
            return Optional.empty();
        }
        boolean hasUsedQuota = requests != lane.requests;
        boolean isPlenty = lane.pacing.quotaLeft >= SCARCE;
        if (!hasUsedQuota && (isPlenty || !wake.hasCome(askedAt + AGAIN_MS))) {
            return Optional.empty();
        }
        isAsking = true;
        requests = lane.requests;
        askedAt = wake.now;
        return Optional.of(new Send(lane.spec, List.of(), List.of(), new Errand.AskQuota()));
    }

    void finished(SendResult result) {
        isAsking = false;
        if (result.answer() instanceof ServiceAnswer.Quota quota) {
            lane.pacing.quotaLeft = quota.left();
        }
    }
}
