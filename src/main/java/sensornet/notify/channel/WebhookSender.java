package sensornet.notify.channel;

import java.net.URI;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.alarm.Notice;
import sensornet.notify.delivery.ChannelSpec.Kind;
import sensornet.notify.delivery.SendResult;

/** A plain URL: a webhook gets a POST with JSON, and a ping a GET. A login in the URL becomes basic authentication. */
public final class WebhookSender implements Sender {
    private static final Pattern FORM = Pattern.compile("((?i:https?)://)(?:([^:/?#]*)(?::([^/?#]*))?@)?(.*)");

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

    /** @throws IllegalArgumentException with one line that quotes nothing of the URL */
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
        WebCall call = kind == Kind.PING ? new WebCall(uri, "", null)
                : new WebCall(uri, "application/json", NoticeJson.of(notices.get(0), link)).header("Idempotency-Key", notices.get(0).key());
        // The body of an error page often repeats the path, which is the secret of a webhook.
        return call.header("Authorization", authorization).send(reply -> reply.result(""));
    }
}
