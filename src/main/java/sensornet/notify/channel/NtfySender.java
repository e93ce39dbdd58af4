package sensornet.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static sensornet.notify.channel.ChannelUrl.require;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import sensornet.alarm.Notice;
import sensornet.internal.health.Finding;
import sensornet.internal.message.ButtonTap;
import sensornet.internal.message.ChannelTraits;
import sensornet.internal.message.Errand;
import sensornet.internal.message.ServiceAnswer;
import sensornet.json.JsonWriter;
import sensornet.notify.delivery.ChannelSpec;
import sensornet.notify.delivery.ChannelSpec.Kind;
import sensornet.notify.delivery.Person;
import sensornet.notify.delivery.SendResult;

/** Sends to one topic of ntfy. */
final class NtfySender extends ReadableSender {
    /** At 4,096 bytes ntfy turns the text into an attachment, or refuses it. */
    private static final int MAX_BYTES = 4_000;
    /**
     * For all that we put into a message. A push has 4,000 bytes of JSON, and holds each field twice, for Android and for iOS. The server
     * cuts only Android's text, and if that is not enough, no push comes.
     */
    private static final int PUSH_BYTES = 1_500;
    /** What the server adds to three buttons. */
    private static final int BUTTON_IDS_BYTES = 120;
    /** With a shorter {@code dark=}, its renewals take more than half of the 250 messages a day of ntfy.sh. */
    private static final long HOSTED_DARK_MS = 35 * 60_000;

    private final NtfyEndpoint topic;
    private final NtfyQuota quota;
    private final NtfySchedule schedule;
    private final NtfyConnectionCheck check;
    private final ChannelTraits traits;
    private final String priority;
    private final String tags;
    private final String click;

    private NtfySender(ChannelUrl url, String base, String name) {
        topic = new NtfyEndpoint(url, base, name);
        boolean hasButtons = url.readFlag("reply");
        quota = new NtfyQuota(topic, hasButtons);
        String level = url.choice("priority", "min", "low", "default", "high", "max", "urgent", "1", "2", "3", "4", "5");
        priority = level.isEmpty() ? "high" : level;
        schedule = new NtfySchedule(topic, quota, priority);
        tags = url.parameter("tags", "xtags");
        click = url.parameter("click");
        traits = new ChannelTraits(Kind.NTFY.word(), ChannelUrl.fingerprint(topic.uri.toString()), hasButtons,
                NtfySchedule.parse(url.parameter("dark")));
        check = new NtfyConnectionCheck(topic, traits);
        require((tags + click).matches("[ -~]{0,400}"), "tags= and click= must be ASCII, and at most 400 characters in total");
    }

    /** She gets only the server and the login of the base. Its {@code click=} may be the owner's link, which changes things. */
    private NtfySender(NtfySender base, Person person) {
        topic = new NtfyEndpoint(base.topic, NtfyTopic.of(base).derive(person.salt()));
        quota = new NtfyQuota(topic, true);
        priority = "5";
        schedule = new NtfySchedule(topic, quota, priority);
        tags = "";
        click = "";
        traits = person.traits();
        check = new NtfyConnectionCheck(topic, traits);
    }

    @Override
    public Optional<Sender> forPerson(Person person) {
        return traits.target().equals(person.base()) ? Optional.of(new NtfySender(this, person)) : Optional.empty();
    }

    static List<Sender> of(ChannelUrl url) {
        String mode = url.choice("mode", "cloud", "private");
        // Also with a port or a login: what is meant for a server of one's own must never go to the public one.
        boolean named = url.hasPath() || url.authority.contains(":") || !(url.user + url.password).isEmpty();
        boolean hosted = url.authority.equalsIgnoreCase(NtfyEndpoint.HOSTED);
        List<String> topics = new ArrayList<>(url.targets());
        String base = "https://" + NtfyEndpoint.HOSTED;
        if (!hosted && (mode.isEmpty() ? named : mode.equals("private"))) {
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

    WebCall request(List<Notice> notices, String link) {
        return request(new ReadableMessage(notices), link);
    }

    private WebCall request(ReadableMessage message, String link) {
        String title = message.title();
        boolean isPlain = title.matches("[ -~]*") && !title.contains("=?");
        boolean isAnyRinging = traits.hasButtons() && message.isAnyRinging();
        ReadableMessage.Excerpt shown = message.excerpt(MAX_BYTES);
        if (message.news() != ReadableMessage.News.SUMMARY || !shown.alarms().isEmpty()) { // a calm summary is a record, and so stays whole
            int room = PUSH_BYTES - jsonBytes(title + tags) - (traits.hasButtons() ? BUTTON_IDS_BYTES : 0);
            shown = message.excerpt(
                    excerpt -> jsonBytes(excerpt.text() + click(excerpt, link) + buttons(message, excerpt, link, isAnyRinging)) <= room);
        }
        String asciiTitle = isPlain ? title : "=?UTF-8?B?" + Base64.getEncoder().encodeToString(title.getBytes(UTF_8)) + "?=";
        return topic.call(topic.uri, shown.text())
                .header("X-Title", asciiTitle)
                .header("X-Priority", priorityOf(message))
                .header("X-Tags", tags.isEmpty() ? icon(message) : tags)
                .header("X-Click", click(shown, link))
                .header("X-Actions", buttons(message, shown, link, isAnyRinging))
                // A copy replaces the first on the phone. With the id of the alarm, the all-clear would erase the alarm.
                .header("X-Sequence-ID", message.key());
    }

    /** Whether the message has a button by which its reader is to answer it. */
    private boolean hasAnsweringButton(ReadableMessage.Excerpt shown) {
        return traits.hasButtons() && !shown.alarms().isEmpty();
    }

    /**
     * What a tap on the message itself opens. The page does not answer at home, and Android removes the tapped notification with its
     * buttons. Without a link, the tap opens the app, which has the buttons too.
     */
    private String click(ReadableMessage.Excerpt shown, String link) {
        if (!click.isEmpty()) {
            return click;
        }
        return hasAnsweringButton(shown) ? "" : link;
    }

    /** Only an alarm gets the priority of the URL. Other messages get less, but never more than the URL gives. */
    private String priorityOf(ReadableMessage message) {
        if (message.isUrgent() || priority.matches("min|low|1|2")) {
            return priority;
        }
        return message.isQuiet() ? "low" : "default";
    }

    /** The size of the text as the server writes it into JSON. */
    private static int jsonBytes(String text) {
        return text.getBytes(UTF_8).length + text.chars().map(NtfySender::escapeBytes).sum();
    }

    /** What the server's escape adds to a character: a backslash and a code of five characters, or only the backslash. */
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
     * They carry no login, since everybody who reads the topic would see it. iOS gives all notifications the buttons of the last message
     * that had any: so while an alarm waits, a message that cannot acknowledge has none.
     */
    private String buttons(ReadableMessage message, ReadableMessage.Excerpt shown, String link, boolean isAnyRinging) {
        List<String> alarms = shown.alarms();
        if (!traits.hasButtons() || (alarms.isEmpty() && isAnyRinging)) {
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
        // ntfy refuses a message with more than three buttons, and such a summary has three already.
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
            quota.ask();
            return new SendResult(quota.left());
        } else if (errand instanceof Errand.Tell tell && tell.memo().isDrill()) {
            SendResult result = super.perform(errand, context);
            long wholeSeconds = quota.serverMs() / 1_000; // as the server gives the time of a tap
            return result.isSent() ? new SendResult(new ServiceAnswer.Taken(wholeSeconds * 1_000)) : result;
        }
        return super.perform(errand, context);
    }
}
