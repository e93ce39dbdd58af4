package sensornet.monitor.notify.channel;

import static sensornet.monitor.notify.channel.ChannelUrl.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import sensornet.base.json.JsonWriter;
import sensornet.base.text.UserText;
import sensornet.monitor.notify.delivery.SendResult;

/** Posts messages to a Microsoft Teams workflow. Teams answers HTTP 202 to any body, but displays only Adaptive Cards. */
final class TeamsSender extends ChatSender {
    static final String WEB_URL = "(?i)https?://[^@?]+/workflows/[\\w-]+/triggers/manual/paths/invoke/?\\?.*";
    /** The text's size limit. It keeps a card, including the JSON around each line, below the 28 KB that Teams allows. */
    private static final int MAX_BYTES = 4_000;

    TeamsSender(String url) {
        super("workflows", url);
    }

    static List<Sender> of(ChannelUrl url) {
        List<String> parts = new ArrayList<>(UserText.list(url.parameter("id", "workflow")));
        parts.addAll(url.targets());
        parts.addAll(UserText.list(url.parameter("sig", "signature")));
        require(parts.size() == 2 && parts.stream().allMatch(part -> part.matches("[\\w-]{1,200}")),
                "must be workflows://HOST[:PORT]/WORKFLOW/SIGNATURE, or the https:// URL that Teams provides");
        String route = url.parameter("route");
        require(route.matches("[\\w-]{0,40}"), "route= must be what follows /cu/ in the URL that Teams provides");
        boolean isPowerAutomate = url.readFlag("pa") || url.readFlag("powerautomate") || !route.isEmpty();
        String version = url.parameter("ver", "api-version");
        require(version.matches("[\\w.-]{0,40}"), "ver= must be a version such as 2016-06-01");
        if (version.isEmpty()) {
            version = isPowerAutomate ? "2022-03-01-preview" : "2016-06-01";
        }
        return List.of(new TeamsSender(url.api("https://" + ChannelUrl.Server.of(url.authority))
                + (isPowerAutomate ? "/powerautomate/automations/direct" : "") + (route.isEmpty() ? "" : "/cu/" + route)
                + "/workflows/" + parts.get(0) + "/triggers/manual/paths/invoke?api-version=" + version
                + "&sp=%2Ftriggers%2Fmanual%2Frun&sv=1.0&sig=" + parts.get(1)));
    }

    @Override
    SendResult post(ReadableMessage message, String link) {
        JsonWriter json = new JsonWriter().beginObject().member("type", "message").name("attachments").beginArray().beginObject()
                .member("contentType", "application/vnd.microsoft.card.adaptive").name("content").beginObject()
                .member("type", "AdaptiveCard").member("version", "1.4").name("body").beginArray();
        line(json, message.title(), "Bolder");
        message.text(MAX_BYTES).lines().forEach(line -> line(json, line, "Default"));
        json.endArray();
        if (!link.isEmpty()) {
            json.name("actions").beginArray().beginObject().member("type", "Action.OpenUrl").member("title", "Open dashboard")
                    .member("url", link).endObject().endArray();
        }
        return new WebCall(uri, "application/json", json.endObject().endObject().endArray().endObject().toString())
                .send(reply -> resultOf(reply, reply.json().get("error") instanceof Map<?, ?> error ? error.get("code") : ""));
    }

    /** Adds one line to the card. It uses a TextRun, because Teams would interpret a TextBlock as Markdown. */
    private static void line(JsonWriter json, String text, String weight) {
        json.beginObject().member("type", "RichTextBlock").name("inlines").beginArray().beginObject().member("type", "TextRun")
                .member("text", text).member("weight", weight).endObject().endArray().endObject();
    }
}
