package sensornet.monitor.notify.channel;

import static sensornet.monitor.notify.channel.ChannelUrl.require;

import java.net.URI;
import java.util.List;
import sensornet.base.json.JsonWriter;
import sensornet.monitor.notify.delivery.SendResult;

/** Posts messages to a Discord webhook. */
final class DiscordSender extends ChatSender {
    static final String WEB_URL = "(?i)https?://(\\w+\\.)?discord(app)?\\.com(:\\d+)?/api(/v\\d+)?/webhooks/[^/]+/[^/?]+/?(\\?.*)?";
    private static final int MAX_CONTENT = 2_000;
    private static final int NO_PREVIEWS = 1 << 2;
    private static final int NO_SOUND = 1 << 12;

    private final String name;

    DiscordSender(String url, String name) {
        super("discord", url);
        this.name = name;
    }

    static List<Sender> of(ChannelUrl url) {
        String path = url.authority + "/" + String.join("/", url.targets());
        require(path.matches("[\\w-]{1,100}/[\\w-]{1,200}"), "must be discord://WEBHOOK_ID/WEBHOOK_TOKEN");
        String thread = url.parameter("thread");
        require(thread.matches("\\d{0,30}"), "thread= must be a number");
        String name = url.parameter("botname");
        String address = url.api("https://discord.com") + "/api/webhooks/" + path + (thread.isEmpty() ? "" : "?thread_id=" + thread);
        return List.of(new DiscordSender(address, name.isEmpty() ? url.user : name));
    }

    @Override
    SendResult post(ReadableMessage message, String link) {
        String title = "**" + escaped(message.title()) + "**\n";
        String end = link.isEmpty() ? "" : "\n" + link;
        int room = MAX_CONTENT - title.length() - end.length();
        String text = escaped(message.excerpt(shown -> escaped(shown.text()).length() <= room).text());
        JsonWriter json = new JsonWriter().beginObject()
                .member("content", title + text + end)
                .member("flags", message.isQuiet() ? NO_PREVIEWS | NO_SOUND : NO_PREVIEWS);
        json.name("allowed_mentions").beginObject().name("parse").beginArray().endArray().endObject();
        if (!name.isEmpty()) {
            json.member("username", name);
        }
        return new WebCall(confirmingUri(), "application/json", json.endObject().toString()).send(reply -> {
            SendResult result = resultOf(reply, reply.json().get("message"));
            return !result.isSent() && reply.json().get("retry_after") instanceof Double seconds
                    ? SendResult.failed(result.problem(), (long) Math.ceil(seconds * 1_000)) : result;
        });
    }

    /** Returns the URL with {@code wait=true} as a default. Without it, Discord reports success even for a message that it drops. */
    private URI confirmingUri() {
        String query = uri.getRawQuery();
        if (query == null) {
            return URI.create(uri + "?wait=true");
        }
        return query.contains("wait=") ? uri : URI.create(uri + "&wait=true");
    }

    /**
     * Checks the webhook with a GET, which posts nothing. Discord's own errors have a {@code code} member, so a refusal without it is taken
     * to come from a relay that accepts only messages, and is not a failure.
     */
    @Override
    SendResult checkConnection() {
        return new WebCall(uri, "", null).send(reply -> {
            boolean isFromRelay = reply.status() < 500 && !reply.json().containsKey("code");
            return reply.declinesCheck() || isFromRelay ? SendResult.SENT : resultOf(reply, reply.json().get("message"));
        });
    }

    /** Escapes Markdown characters, because Discord has no option to turn Markdown off. */
    private static String escaped(String text) {
        return text.replaceAll("(?m)[\\\\*_~`|\\[<]|^[>#-]", "\\\\$0");
    }
}
