package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static sensornet.monitor.notify.channel.ChannelUrl.require;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import sensornet.base.json.JsonWriter;
import sensornet.domain.health.Finding;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.delivery.Person;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.ButtonTap;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;

/** Sends notifications to one ntfy topic. */
final class NtfySender extends ReadableSender {
    /** The text's size limit. At 4,096 bytes ntfy turns the text into an attachment, or refuses it. */
    private static final int MAX_BYTES = 4_000;
    /**
     * The combined size limit of a message's fields. A push notification allows 4,000 bytes of JSON, and contains each field twice, for
     * Android and for iOS. The server truncates only the Android text, and if that is not enough, the push is lost.
     */
    private static final int PUSH_BYTES = 1_500;
    /** The size of the ids that the server adds to three buttons. */
    private static final int BUTTON_IDS_BYTES = 120;
    /** The shortest advisable {@code dark=} on ntfy.sh. Below it, renewals use about half or more of the 250 messages a day. */
    private static final long HOSTED_DARK_MS = 35 * 60_000;

    private final NtfyEndpoint topic;
    private final NtfyQuota quota;
    private final NtfySchedule schedule;
    private final NtfyConnectionCheck check;
    private final ChannelTraits traits;
    private final String priority;
    private final String tags;
    private final String click;
    /** Whether the URL has {@code tls=no}. */
    private final boolean declinesTls;

    private NtfySender(ChannelUrl url, String base, String name) {
        topic = new NtfyEndpoint(url, base, name);
        boolean hasButtons = url.readFlag("reply");
        quota = new NtfyQuota(topic, hasButtons);
        String level = url.choice("priority", "min", "low", "default", "high", "max", "urgent", "1", "2", "3", "4", "5");
        priority = level.isEmpty() ? "5" : level; // Do Not Disturb mutes every lower priority.
        schedule = new NtfySchedule(topic, quota, priority);
        tags = url.parameter("tags", "xtags");
        click = url.parameter("click");
        traits = new ChannelTraits(Kind.NTFY.word(), ChannelUrl.fingerprint(topic.uri.toString()), hasButtons,
                NtfySchedule.parse(url.parameter("dark")), topic.withOtherScheme().map(ChannelUrl::fingerprint).toList());
        declinesTls = !url.parameter("tls").isEmpty();
        require(!declinesTls || !url.readFlag("tls"), "tls= can only be no: for TLS, write ntfys://");
        require(!declinesTls || url.scheme.equals("ntfy"), "ntfys:// always uses TLS: leave tls=no out, or write ntfy://");
        check = new NtfyConnectionCheck(topic, traits);
        require((tags + click).matches("[ -~]{0,400}"), "tags= and click= must be ASCII, and at most 400 characters in total");
    }

    /**
     * Creates a person's sender, which inherits only the server and login of {@code base}. In particular, {@code click=} is not copied,
     * because it may be the owner's dashboard link with write access.
     */
    private NtfySender(NtfySender base, Person person) {
        topic = new NtfyEndpoint(base.topic, NtfyTopic.of(base).derive(person.salt()));
        quota = new NtfyQuota(topic, true);
        priority = "5";
        schedule = new NtfySchedule(topic, quota, priority);
        tags = "";
        click = "";
        declinesTls = base.declinesTls;
        traits = person.traits();
        check = new NtfyConnectionCheck(topic, traits);
    }

    @Override
    public Optional<Sender> forPerson(Person person) {
        return traits.hasTarget(person.base()) ? Optional.of(new NtfySender(this, person)) : Optional.empty();
    }

    static List<Sender> of(ChannelUrl url) {
        String mode = url.choice("mode", "cloud", "private");
        // A port or a login also implies a private server, whose messages must never go to the public ntfy.sh.
        boolean namesServer = url.hasPath() || url.authority.contains(":") || !(url.user + url.password).isEmpty();
        boolean hosted = url.authority.equalsIgnoreCase(NtfyEndpoint.HOSTED);
        List<String> topics = new ArrayList<>(url.targets());
        String base = "https://" + NtfyEndpoint.HOSTED;
        if (!hosted && (mode.isEmpty() ? namesServer : mode.equals("private"))) {
            base = (url.scheme.equals("ntfys") ? "https://" : "http://") + ChannelUrl.Server.of(url.authority);
        } else if (!hosted) {
            topics.add(0, url.authority);
        }
        require(!topics.isEmpty(), "has no topic: write ntfy://TOPIC, or ntfy://HOST/TOPIC");
        List<Sender> senders = new ArrayList<>();
        for (String topic : topics) {
            senders.add(new NtfySender(url, base, topic));
        }
        return senders;
    }

    @Override
    public Kind kind() {
        return Kind.NTFY;
    }

    @Override
    public String destination() {
        return topic.uri.toString();
    }

    @Override
    public String server() {
        return topic.uri.getRawAuthority();
    }

    @Override
    public ChannelTraits traits() {
        return traits;
    }

    @Override
    public String refusal() {
        if (declinesTls || !topic.exposesLogin()) {
            return "";
        }
        return "the password or token would travel unencrypted: write ntfys:// if the server has TLS, or else add tls=no to the URL";
    }

    @Override
    public String advice() {
        boolean costly = server().equals(NtfyEndpoint.HOSTED) && traits.darkMs() > 0 && traits.darkMs() < HOSTED_DARK_MS;
        return costly ? "so short a dark= uses up the free daily quota of ntfy.sh, and is then stretched: choose dark=45m" : "";
    }

    @Override
    SendResult checkConnection() {
        return check.checkConnection();
    }

    @Override
    public List<Finding> findings(String channel) {
        List<Finding> found = new ArrayList<>(check.findings(channel));
        if (!priority.matches("max|urgent|5")) {
            found.add(Finding.advice("low_priority", channel, "alarms on channel " + channel + " have a priority below 5",
                    "set priority=5 in its URL, and let the ntfy app override Do Not Disturb")
                    .meaning("alarms to " + ChannelSpec.spoken(channel) + " do not ring during Do Not Disturb"));
        }
        return found;
    }

    WebCall request(ReadableMessage message, String link) {
        String title = message.title();
        boolean isPlain = title.matches("[ -~]*") && !title.contains("=?");
        boolean anyUnacked = traits.hasButtons() && message.hasUnacknowledged();
        ReadableMessage.Excerpt shown = message.excerpt(MAX_BYTES);
        // A summary without alarms is kept for reference, so it is not shortened to fit into a push.
        if (message.news() != ReadableMessage.News.SUMMARY || !shown.alarms().isEmpty()) {
            int room = PUSH_BYTES - jsonBytes(title + tags) - (traits.hasButtons() ? BUTTON_IDS_BYTES : 0);
            shown = message.excerpt(
                    excerpt -> jsonBytes(excerpt.text() + click(excerpt, link) + buttons(message, excerpt, link, anyUnacked)) <= room);
        }
        String asciiTitle = isPlain ? title : "=?UTF-8?B?" + Base64.getEncoder().encodeToString(title.getBytes(UTF_8)) + "?=";
        return topic.call(topic.uri, shown.text())
                .header("X-Title", asciiTitle)
                .header("X-Priority", priorityOf(message))
                .header("X-Tags", tags.isEmpty() ? icon(message) : tags)
                .header("X-Click", click(shown, link))
                .header("X-Actions", buttons(message, shown, link, anyUnacked))
                // A resent message replaces its original on the phone. The alarm's id is not used, or the all-clear would replace the
                // alarm.
                .header("X-Sequence-ID", message.key());
    }

    /** Returns whether the message gets an "Acknowledge" or "I hear it" button. */
    private boolean hasAnsweringButton(ReadableMessage.Excerpt shown) {
        return traits.hasButtons() && !shown.alarms().isEmpty();
    }

    /**
     * Returns the URL that a tap on the notification opens. By default, a message that needs an answer has none, so a tap opens the ntfy
     * app with the buttons. With a link, Android would dismiss the buttons and open the dashboard, which is unreachable from home.
     */
    private String click(ReadableMessage.Excerpt shown, String link) {
        if (!click.isEmpty()) {
            return click;
        }
        return hasAnsweringButton(shown) ? "" : link;
    }

    /** Returns the configured priority for an urgent message. Other messages are capped at "default", or "low" if they are quiet. */
    private String priorityOf(ReadableMessage message) {
        if (message.isUrgent() || priority.matches("min|low|1|2")) {
            return priority;
        }
        return message.isQuiet() ? "low" : "default";
    }

    /** Returns the text's size after the server has escaped it for JSON. */
    private static int jsonBytes(String text) {
        return text.getBytes(UTF_8).length + text.chars().map(NtfySender::escapeBytes).sum();
    }

    /** Returns the number of extra bytes that the server's JSON escaping needs for the character. */
    private static int escapeBytes(int character) {
        return switch (character) {
            case '<', '>', '&' -> 5;
            case '"', '\\', '\n' -> 1;
            default -> 0;
        };
    }

    private static String icon(ReadableMessage message) {
        return switch (message.news()) {
            case RAISED, PAST, REMINDER, TEST -> "rotating_light";
            case UNRESOLVED -> "warning";
            case CLEARED -> "white_check_mark";
            case OUTAGE, MEMO, SUMMARY -> "";
        };
    }

    /**
     * Returns the buttons as JSON, or "" for none. They contain no login, which every subscriber could read. While an alarm is
     * unacknowledged, a message without alarms gets no buttons, because on iOS they would replace that alarm's Acknowledge button.
     */
    private String buttons(ReadableMessage message, ReadableMessage.Excerpt shown, String link, boolean anyUnacked) {
        List<String> alarms = shown.alarms();
        if (!traits.hasButtons() || (alarms.isEmpty() && anyUnacked)) {
            return "";
        }
        JsonWriter json = new JsonWriter().beginArray();
        if (message.news() == ReadableMessage.News.TEST) {
            button(json, "I hear it", ButtonTap.Button.HEARD.body(alarms));
        } else if (!alarms.isEmpty()) {
            button(json, "Acknowledge", ButtonTap.Button.ACKNOWLEDGE.body(alarms));
        }
        boolean isSummary = message.news() == ReadableMessage.News.SUMMARY;
        if (isSummary) {
            button(json, "Checked", ButtonTap.Button.CHECKED.body(List.of(message.key())));
        }
        button(json, "Status", ButtonTap.Button.STATUS.body(List.of()));
        // ntfy refuses more than three buttons, and a summary with alarms already has three.
        if (hasAnsweringButton(shown) && !isSummary && !link.isEmpty()) {
            json.beginObject().member("action", "view").member("label", "Dashboard").member("url", link).endObject();
        }
        return json.endArray().toString();
    }

    private void button(JsonWriter json, String label, String body) {
        json.beginObject().member("action", "http").member("label", label).member("url", topic.replies().toString())
                .member("method", "POST").member("body", body).endObject();
    }

    @Override
    SendResult post(ReadableMessage message, String link) {
        return request(message, link).send(quota::published);
    }

    @Override
    public SendResult perform(Errand errand, Errand.Context context) {
        if (errand instanceof Errand.Listen) {
            return NtfyReplies.listen(topic, context);
        } else if (errand instanceof Errand.Renew renew) {
            return schedule.renew(renew, context.group(), context.title(), context.lastValues());
        } else if (errand instanceof Errand.Unschedule cancel) {
            return schedule.cancel(cancel.message());
        } else if (errand instanceof Errand.AskQuota) {
            quota.refresh();
            return new SendResult(quota.left());
        } else if (errand instanceof Errand.Tell tell && tell.memo().isDrill()) {
            SendResult result = super.perform(errand, context);
            long wholeSeconds = quota.serverMs() / 1_000; // Rounded down, because the server timestamps taps in whole seconds.
            return result.isSent() ? new SendResult(new ServiceAnswer.Taken(wholeSeconds * 1_000)) : result;
        }
        return super.perform(errand, context);
    }
}
