package sensornet.monitor.notify.channel;

import java.net.URI;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.Errand;

/** Calls an HTTP URL: a JSON POST for a webhook, or a GET for a ping. A login in the URL becomes basic authentication. */
public final class WebhookSender implements Sender {
    private static final Pattern FORM = Pattern.compile("((?i:https?)://)(?:([^:/?#]*)(?::([^/?#]*))?@)?(.*)");
    /** The pause after a rate-limited ping. healthchecks.io accepts five pings a minute. */
    private static final long RATE_LIMIT_PAUSE_MS = 12_000;

    private final Kind kind;
    private final URI uri;
    private final String authorization;

    private WebhookSender(Kind kind, String url) {
        Matcher form = FORM.matcher(url);
        ChannelUrl.require(url.length() <= ChannelOption.MAX_LENGTH && form.matches(), "must begin with http:// or https://");
        this.kind = kind;
        uri = ChannelUrl.web(form.group(1) + form.group(4));
        authorization = WebCall.basic(decode(form.group(2)), decode(form.group(3)));
    }

    static Sender webhook(String url) {
        return new WebhookSender(Kind.WEBHOOK, url);
    }

    /** @throws IllegalArgumentException if the URL is invalid; the message is one line and does not quote the URL */
    public static Sender ping(String url) {
        return new WebhookSender(Kind.PING, url.strip());
    }

    private static String decode(String part) {
        return part == null ? "" : ChannelUrl.decode(part);
    }

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public String destination() {
        return uri.toString();
    }

    @Override
    public String server() {
        return uri.getRawAuthority();
    }

    @Override
    public SendResult send(List<Notice> notices, String link) {
        return kind == Kind.PING ? new WebCall(uri, "", null).header("Authorization", authorization).send(WebhookSender::pingResult)
                : post(notices.get(0).key(), NoticeJson.of(notices.get(0), link));
    }

    @Override
    public SendResult perform(Errand errand, Errand.Context context) {
        if (errand instanceof Errand.Prove) {
            return new WebCall(uri, "", null).testConnection();
        }
        return errand instanceof Errand.Tell tell && tell.memo().isSummary() ? post(tell.memo().key(), NoticeJson.of(tell.memo()))
                : SendResult.SENT;
    }

    private SendResult post(String key, String json) {
        // The reply's body is not quoted, because error pages often repeat the path, which is a webhook's secret.
        return new WebCall(uri, "application/json", json).header("Idempotency-Key", key).header("Authorization", authorization)
                .send(reply -> reply.result(""));
    }

    /** Converts a ping's reply to a result. It checks the body, because healthchecks.io answers 200 even to a ping that it drops. */
    private static SendResult pingResult(WebCall.Reply reply) {
        return switch (reply.body().strip()) {
            case "OK (not found)" -> SendResult.refused(reply.problem("but the check was not found: copy its URL again"));
            case "OK (rate limited)" -> SendResult.failed(reply.problem("but rate limited: choose a longer --ping-interval"),
                    RATE_LIMIT_PAUSE_MS);
            default -> reply.result("");
        };
    }

    @Override
    public String advice() {
        boolean raw = kind == Kind.WEBHOOK && NtfyEndpoint.HOSTED.equalsIgnoreCase(uri.getHost());
        return raw ? "--notify https://ntfy.sh/TOPIC is a webhook, and arrives as raw JSON: write ntfy://TOPIC" : "";
    }
}
