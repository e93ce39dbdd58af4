package sensornet.monitor.notify.channel;

import java.util.Map;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.ServiceAnswer;

/**
 * Tracks an ntfy server's remaining daily message quota, and its clock. Counting locally is not enough, because all hosts and topics behind
 * one IP address share the quota. If the server reports no quota, the limit of ntfy.sh is assumed. Thread-safe.
 */
final class NtfyQuota {
    private static final long DAY_MS = 86_400_000;
    private static final int HOSTED_LIMIT = 250;

    private final NtfyEndpoint topic;
    private double limit = HOSTED_LIMIT;
    private double used;
    /** The server time at which the quota resets: midnight UTC, unless the server reports another time. */
    private long dayEndsMs;
    /** The server's clock minus this host's monotonic clock. */
    private long offsetMs = System.currentTimeMillis() - steadyMs();
    private boolean isKnownServer;

    /**
     * @param isKnownServer whether the server must be a real ntfy server, as it must for buttons. If false, the quota is not queried until
     *     a reply has identified the server as ntfy
     */
    NtfyQuota(NtfyEndpoint topic, boolean isKnownServer) {
        this.topic = topic;
        this.isKnownServer = isKnownServer;
    }

    private static long steadyMs() {
        return System.nanoTime() / 1_000_000;
    }

    /** Converts the reply to a publish request into a result. Also counts a sent message, and notes the server's time. */
    synchronized SendResult published(WebCall.Reply reply) {
        SendResult result = topic.resultOf(reply);
        offsetMs = reply.dateMs() - steadyMs();
        isKnownServer |= reply.json().containsKey("expires");
        used = usedToday() + (result.isSent() ? 1 : 0);
        return result;
    }

    /** Fetches the quota, if the server is known to be ntfy. This counts against neither the message quota nor the request limit. */
    void refresh() {
        if (isKnownServer()) {
            topic.call(topic.uri.resolve("/v1/account"), null).send(this::learn);
        }
    }

    private synchronized boolean isKnownServer() {
        return isKnownServer;
    }

    private synchronized SendResult learn(WebCall.Reply reply) {
        Map<?, ?> json = reply.json();
        if (member(json, "limits", "messages") instanceof Double dailyLimit && dailyLimit > 0
                && member(json, "stats", "messages_remaining") instanceof Double remaining) {
            if (member(json, "stats", "reset_at") instanceof Double seconds && Math.abs(seconds * 1_000 - serverMs()) < 2 * DAY_MS) {
                dayEndsMs = (long) (seconds * 1_000);
            }
            beginNewDayIfDue();
            limit = dailyLimit;
            used = dailyLimit - remaining;
        }
        return SendResult.SENT;
    }

    /** Returns {@code json[object][name]}, or null if it is absent. */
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

    /** Resets the count when the quota day changes. The day can also move back, as when the first reply corrects this host's clock. */
    private void beginNewDayIfDue() {
        long next = serverMs() + DAY_MS - Math.floorMod(serverMs() - dayEndsMs, DAY_MS);
        used = Math.abs(next - dayEndsMs) < DAY_MS / 2 ? used : 0;
        dayEndsMs = next;
    }

    synchronized ServiceAnswer.Quota left() {
        return new ServiceAnswer.Quota(Math.max(0, 1 - usedToday() / limit));
    }

    /** Returns the shortest interval for routine messages that keeps today's quota reserve intact, or 0 if plenty of quota is left. */
    synchronized long minIntervalMs() {
        double left = left().left();
        double spare = Math.max(1, (left - ServiceAnswer.Quota.RESERVE) * limit);
        return left >= ServiceAnswer.Quota.SCARCE ? 0 : (long) ((dayEndsMs - serverMs()) / spare);
    }
}
