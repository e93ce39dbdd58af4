package sensornet.monitor.notify.channel;

import static sensornet.monitor.notify.channel.ChannelUrl.require;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.base.json.JsonWriter;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.ChannelTraits;

/** Sends notifications to one chat through a Telegram bot. */
final class TelegramSender extends ReadableSender {
    private static final Pattern TOKEN = Pattern.compile("(?:bot)?(\\d{1,20}):([A-Za-z0-9_-]{1,100})");
    private static final Pattern CHAT = Pattern.compile("(?:(-?\\d{1,20})|@?([A-Za-z_][A-Za-z0-9_-]{0,63}))(?::(\\d{1,9}))?");
    /** The text's size limit. Telegram allows 4,096 characters, and the rest is reserved for the title and the link. */
    private static final int MAX_BYTES = 3_600;

    private final URI uri;
    private final String bot;
    private final String secret;
    private final String chat;
    private final String thread;
    private final boolean silent;

    private TelegramSender(ChannelUrl url, String target) {
        Matcher token = TOKEN.matcher(url.authority);
        require(token.matches(), "must be tgram://BOT_TOKEN/CHAT_ID, with a token such as 123456789:AbC-dEf");
        Matcher to = CHAT.matcher(target);
        require(to.matches(), "a chat must be a number or @name, and may end with :TOPIC");
        bot = token.group(1);
        secret = token.group(2);
        uri = ChannelUrl.web(url.api("https://api.telegram.org") + "/bot" + bot + ":" + secret + "/sendMessage");
        chat = to.group(1) != null ? to.group(1) : "@" + to.group(2);
        String topic = url.parameter("topic", "thread");
        require(topic.matches("\\d{0,9}"), "topic= must be a number");
        thread = to.group(3) != null ? to.group(3) : topic;
        silent = url.readFlag("silent");
    }

    static List<Sender> of(ChannelUrl url) {
        // Without a chat id, Apprise sends to whoever has written to the bot. That is unsafe, because anybody can write to it.
        require(!url.targets().isEmpty(), "has no chat id: write tgram://BOT_TOKEN/CHAT_ID");
        return url.targets().stream().<Sender>map(target -> new TelegramSender(url, target)).toList();
    }

    @Override
    public Kind kind() {
        return Kind.TELEGRAM;
    }

    @Override
    public String destination() {
        return bot + " " + chat + " " + thread;
    }

    @Override
    public ChannelTraits traits() {
        return new ChannelTraits(kind().word(), ChannelUrl.fingerprint(destination() + " " + uri.getRawAuthority()), false, 0);
    }

    /** Builds the request. It sets no {@code parse_mode}, so a {@code *} or {@code <} in a name is not read as markup. */
    WebCall request(ReadableMessage message, String link) {
        JsonWriter json = new JsonWriter().beginObject().member("chat_id", chat)
                .member("text", message.title() + "\n" + message.text(MAX_BYTES) + (link.isEmpty() ? "" : "\n" + link))
                .member("disable_notification", silent || message.isQuiet());
        json.name("link_preview_options").beginObject().member("is_disabled", true).endObject();
        if (!thread.isEmpty()) {
            json.member("message_thread_id", Long.parseLong(thread));
        }
        return new WebCall(uri, "application/json", json.endObject().toString());
    }

    @Override
    SendResult post(ReadableMessage message, String link) {
        return request(message, link).send(this::resultOf);
    }

    /** Sends a "typing" action, which needs write permission. {@code getChat} would succeed even for a bot removed from the chat. */
    @Override
    SendResult checkConnection() {
        String topic = thread.isEmpty() ? "" : "&message_thread_id=" + thread;
        return new WebCall(uri.resolve("sendChatAction?chat_id=" + chat + "&action=typing" + topic), "", null)
                .send(this::checkResult);
    }

    private SendResult checkResult(WebCall.Reply reply) {
        if (reply.status() == 400) {
            return askWhetherBroadcast() ? SendResult.SENT : resultOf(reply);
        }
        return reply.declinesCheck() ? SendResult.SENT : resultOf(reply);
    }

    /** Asks Telegram whether the chat is a broadcast channel, which accepts messages but rejects the "typing" action. */
    private boolean askWhetherBroadcast() {
        return new WebCall(uri.resolve("getChat?chat_id=" + chat), "", null).send(reply -> reply.json().get("result")
                instanceof Map<?, ?> about && "channel".equals(about.get("type")) ? SendResult.SENT : SendResult.failed("none")).isSent();
    }

    private SendResult resultOf(WebCall.Reply reply) {
        Map<?, ?> json = reply.json();
        if (reply.status() == 200 && Boolean.TRUE.equals(json.get("ok"))) {
            return SendResult.SENT;
        }
        String errorText = Problems.quote(json.get("description"), secret);
        if (json.get("parameters") instanceof Map<?, ?> parameters && parameters.get("retry_after") instanceof Double seconds) {
            return SendResult.failed(reply.problem(errorText), (long) (seconds * 1_000));
        }
        if (json.get("parameters") instanceof Map<?, ?> parameters && parameters.get("migrate_to_chat_id") instanceof Double id) {
            return SendResult.refused(reply.problem(errorText + ": write the new chat id " + id.longValue() + " into the URL"));
        }
        if (reply.status() / 100 == 2) {
            return SendResult.failed(reply.problem(errorText.isEmpty() ? "but not from Telegram" : errorText));
        }
        return reply.result(errorText);
    }
}
