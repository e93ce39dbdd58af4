package sensornet.monitor.notify.channel;

import static sensornet.monitor.notify.channel.ChannelUrl.require;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import sensornet.base.json.JsonWriter;
import sensornet.base.text.UserText;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.SendResult;

/** Posts messages to Slack, through an incoming webhook or as a bot in one channel. */
final class SlackSender extends ChatSender {
    static final String WEB_URL = "(?i)https?://hooks\\.slack(-gov)?\\.com(:\\d+)?/services/.+";
    private static final int MAX_BYTES = 3_600;
    private static final String FORM = "must be slack://TOKEN_A/TOKEN_B/TOKEN_C[/#CHANNEL], or slack://BOT_TOKEN/#CHANNEL";
    /** Matches Slack's error codes for a bad URL, token or channel, as opposed to a bad message. */
    private static final Pattern REVOKED = Pattern.compile("\\b(invalid_token|no_service|no_team|team_disabled|no_active_hooks"
            + "|channel_is_archived|channel_not_found|invalid_auth|token_revoked|token_expired|account_inactive)\\b");

    private final String botToken;
    /** The Slack channel, as {@code CHANNEL} or {@code CHANNEL:THREAD}; empty for the webhook's default channel. */
    private final String target;
    private final String name;

    SlackSender(String url, String botToken, String target, String name) {
        super("slack", url);
        this.botToken = botToken;
        this.target = target;
        this.name = name;
    }

    static List<Sender> of(ChannelUrl url) {
        String token = url.parameter("token");
        List<String> parts = new ArrayList<>(UserText.list((token.isEmpty() ? url.authority : token).replace('/', ',')));
        parts.addAll(url.targets());
        boolean isBot = !parts.isEmpty() && parts.get(0).startsWith("xox");
        int tokens = isBot ? 1 : 3;
        require(parts.size() >= tokens && parts.stream().limit(tokens).allMatch(part -> part.matches("\\w[\\w.-]{0,400}")), FORM);
        String domain = url.choice("mode", "hook", "gov-hook", "bot").equals("gov-hook") ? "slack-gov.com" : "slack.com";
        String address = isBot ? url.api("https://" + domain) + "/api/chat.postMessage"
                : url.api("https://hooks." + domain) + "/services/" + String.join("/", parts.subList(0, tokens));
        String defaultTarget = isBot ? "#general" : "";
        List<String> targets = parts.size() > tokens ? parts.subList(tokens, parts.size()) : List.of(defaultTarget);
        require(targets.stream().allMatch(target -> target.matches("([#@+]?[\\p{L}\\p{N}._-]{1,80}(:[0-9.]{1,30})?)?")), FORM);
        return targets.stream().<Sender>map(target -> new SlackSender(address, isBot ? parts.get(0) : "", target, url.user)).toList();
    }

    @Override
    public String destination() {
        return (uri + " " + target + " " + (botToken.isEmpty() ? "" : Notice.digest(botToken))).strip();
    }

    @Override
    SendResult post(ReadableMessage message, String link) {
        String text = message.title() + "\n" + message.text(MAX_BYTES) + (link.isEmpty() ? "" : "\n" + link);
        // Escape angle brackets, because Slack reads them as mentions and links even with Markdown off.
        JsonWriter json = new JsonWriter().beginObject()
                .member("text", text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"))
                .member("mrkdwn", false).member("link_names", false).member("unfurl_links", false);
        if (!target.isEmpty()) {
            json.member("channel", channel());
        }
        if (target.contains(":")) {
            json.member("thread_ts", target.substring(target.indexOf(':') + 1));
        }
        if (!name.isEmpty()) {
            json.member("username", name);
        }
        return new WebCall(uri, "application/json; charset=utf-8", json.endObject().toString())
                .header("Authorization", botToken.isEmpty() ? "" : "Bearer " + botToken).send(this::resultOf);
    }

    /** Converts the target from Apprise's notation to Slack's: {@code +ID} becomes {@code ID}, and a bare name gets a {@code #}. */
    private String channel() {
        String channel = target.replaceFirst(":.*", "");
        if (channel.startsWith("+")) {
            return channel.substring(1);
        }
        return channel.matches("[#@].*") ? channel : "#" + channel;
    }

    /** Checks with a GET, which posts nothing. Even a working webhook rejects a GET, so the error code decides the result. */
    @Override
    SendResult checkConnection() {
        return new WebCall(botToken.isEmpty() ? uri : uri.resolve("auth.test"), "", null)
                .header("Authorization", botToken.isEmpty() ? "" : "Bearer " + botToken)
                .send(reply -> {
                    boolean isRevoked = REVOKED.matcher(reply.body()).find();
                    boolean isDown = reply.status() >= 500 && !reply.declinesCheck();
                    return isRevoked || isDown ? resultOf(reply) : SendResult.SENT;
                });
    }

    /** Converts the reply to a result. A webhook's error is a one-word body; the bot API reports errors in JSON with HTTP 200. */
    private SendResult resultOf(WebCall.Reply reply) {
        if (reply.status() == 200 && Boolean.FALSE.equals(reply.json().get("ok"))) {
            return SendResult.refused(reply.problem(Problems.quote(reply.json().get("error"), botToken)));
        }
        return resultOf(reply, reply.body().matches("[a-z_]{1,60}") ? reply.body() : "");
    }
}
