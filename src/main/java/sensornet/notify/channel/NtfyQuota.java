package sensornet.notify.channel;

import java.util.Map;
import sensornet.internal.message.ServiceAnswer;
import sensornet.notify.delivery.SendResult;

/**
 * How many messages an ntfy server still takes today, and what time it has. The server is asked, since all hosts and topics behind one
 * address share the quota. If it does not say, the limit of ntfy.sh is assumed. Any thread.
 */
final class NtfyQuota {
    private static final long DAY_MS = 86_400_000;
    private static final int HOSTED_LIMIT = 250;

    private final NtfyEndpoint topic;
    private double limit = HOSTED_LIMIT;
    private double used;
    /** When the quota is filled again, on the server's clock. That is at midnight UTC, unless the server names another time. */
    private long dayEndsMs;
    /** The server's clock less our monotonic one. */
    private long offsetMs = System.currentTimeMillis() - steadyMs();
    private boolean isKnownServer;

    /** @param isKnownServer whether it has to be ntfy, as for buttons. Another is asked only once it has answered as ntfy does */
    NtfyQuota(NtfyEndpoint topic, boolean isKnownServer) {
        this.topic = topic;
        this.isKnownServer = isKnownServer;
    }

    private static long steadyMs() {
        return System.nanoTime() / 1_000_000;
    }

    /** Judges the answer to a message, and counts it. */
    synchronized SendResult published(WebCall.Reply reply) {
        SendResult result = topic.judge(reply);
        offsetMs = reply.dateMs() - steadyMs();
        isKnownServer |= reply.json().containsKey("expires");
        used = usedToday() + (result.isSent() ? 1 : 0);
        return result;
    }

    /** Costs neither a message nor one of the limited requests. */
    void ask() {
        if (isKnownServer()) {
            topic.call(topic.uri.resolve("/v1/account"), null).send(this::learn);
        }
    }

    private synchronized boolean isKnownServer() {
        return isKnownServer;
    }

    private synchronized SendResult learn(WebCall.Reply reply) {
        Map<?, ?> json = reply.json();
        if (member(json, "limits", "messages") instanceof Double most && most > 0
                && member(json, "stats", "messages_remaining") instanceof Double remaining) {
            if (member(json, "stats", "reset_at") instanceof Double seconds && Math.abs(seconds * 1_000 - serverMs()) < 2 * DAY_MS) {
                dayEndsMs = (long) (seconds * 1_000);
            }
            beginNewDayIfDue();
            limit = most;
            used = most - remaining;
        }
        return SendResult.SENT;
    }

    /** A member of an inner object; null if there is none. */
    private static Object member(Map<?, ?> json, String object, String name) {
        return json.get(object) instanceof Map<?, ?> inner ? inner.get(name) : null;
    }

    synchronized long serverMs() {
        return steadyMs() + offsetMs;
    }

    private double usedToday() {
        beginNewDayIfDue();
        return used;
    }

    /** It also follows a clock that was set back, as when the first answer corrects that of this host. */
    private void beginNewDayIfDue() {
        long next = serverMs() + DAY_MS - Math.floorMod(serverMs() - dayEndsMs, DAY_MS);
        used = Math.abs(next - dayEndsMs) < DAY_MS / 2 ? used : 0;
        dayEndsMs = next;
    }

    synchronized ServiceAnswer.Quota left() {
        return new ServiceAnswer.Quota(Math.max(0, 1 - usedToday() / limit));
    }

    /** The shortest time between routine messages that leaves the reserve alone until the day ends; 0 while there is plenty. */
    synchronized long affordableMs() {
        double left = left().left();
        double spare = Math.max(1, (left - ServiceAnswer.Quota.RESERVE) * limit);
        return left >= ServiceAnswer.Quota.SCARCE ? 0 : (long) ((dayEndsMs - serverMs()) / spare);
    }
}
