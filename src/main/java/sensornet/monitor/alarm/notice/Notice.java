package sensornet.monitor.alarm.notice;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import sensornet.base.text.MessageText;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;
import sensornet.monitor.alarm.rule.Sentences;
import sensornet.monitor.alarm.rule.Spans;
import sensornet.monitor.alarm.rule.Wording;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookEvent;

/**
 * An alarm message that is due to be sent. Members that decide on the same message compute the same {@link #key}, so it counts once.
 *
 * @param alarm the id of the alarm, from raised to cleared; an alarm that recurs has a new id
 * @param number the reminder's number, starting at 1; 0 for the other states
 * @param sensor the sensor's id, or empty if the alarm is not about a sensor
 * @param host the host's id, or empty if the alarm is not about a host
 * @param value the measured value, or null if there is none
 * @param since when the problem began, in milliseconds since 1970
 * @param text the human-readable sentence, without a link
 * @param to the comma-separated names of the channels to notify, or empty for all channels
 * @param late whether the problem was already over when it was found, so that the alarm is raised and cleared at once
 * @param unresolved whether the alarm ends although the sensor is not known to be reporting and in range, so this is not an all-clear
 * @param waitMs how long a message to people may wait to be batched with others about the same problem
 * @param unansweredMs how long the alarms that this one replaces went unacknowledged; this time counts towards an escalation delay.
 *     In the last message of an alarm that nobody answered, it also includes that alarm's own time
 * @param details extra data for timing and wording a message to people
 */
public record Notice(String alarm, State state, long number, String rule, String sensor, String host, BigDecimal value, long since,
        String text, String to, boolean late, boolean unresolved, long waitMs, long unansweredMs,
        NoticeDetails details) {
    /** The logbook kind under which notices are stored. */
    public static final String KIND = "message";
    /** Longer texts are truncated, so that no message is too large for the logbook. */
    public static final int MAX_TEXT = 900;
    public static final String UNANSWERED = "unanswered";
    /** A value that is older than this is described in the past tense. */
    private static final long FRESH_MS = 5 * Spans.MINUTE;

    /** The types of message, in the order in which one alarm sends them. */
    public enum State {
        RAISED, REMINDER, CLEARED, TEST;

        /** Returns the name that webhooks use for this state. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Notice {
        Objects.requireNonNull(alarm);
        Objects.requireNonNull(state);
        text = MessageText.line(text, MAX_TEXT);
        rule = MessageText.line(Objects.requireNonNullElse(rule, ""), Edit.MAX_KEY);
        sensor = Objects.requireNonNullElse(sensor, "");
        host = Objects.requireNonNullElse(host, "");
        to = Objects.requireNonNullElse(to, "");
    }

    public Notice(String alarm, State state, long number, String rule, String sensor, String host, BigDecimal value, long since,
            String text, String to) {
        this(alarm, state, number, rule, sensor, host, value, since, text, to, false, false, 0, 0, NoticeDetails.NONE);
    }

    /** Returns the logbook edit that queues this message. One member appends it, preferably together with the event that caused it. */
    public Edit edit() {
        Map<String, String> fields = new HashMap<>(Map.of("alarm", alarm, "state", state.word(), "number", Long.toString(number),
                "rule", rule, "sensor", sensor, "host", host, "value", value == null ? "" : value.toString(), "since", Long.toString(since),
                Edit.SUMMARY, text, "to", to));
        if (late) {
            fields.put("late", "true");
        }
        if (unresolved) {
            fields.put("unresolved", "true");
        }
        if (waitMs > 0) {
            fields.put("wait", Long.toString(waitMs));
        }
        if (unansweredMs > 0) {
            fields.put(UNANSWERED, Long.toString(unansweredMs));
        }
        fields.putAll(details.fields());
        return Edit.put(KIND, key(), fields);
    }

    /** Parses an event written by {@link #edit}. Returns empty if this release does not understand the event. */
    public static Optional<Notice> of(LogbookEvent event) {
        try {
            State state = State.valueOf(event.field("state").toUpperCase(Locale.ROOT));
            long number = Long.parseLong(event.field("number"));
            BigDecimal value = event.field("value").isEmpty() ? null : new BigDecimal(event.field("value"));
            long since = Long.parseLong(event.field("since"));
            boolean late = !event.field("late").isEmpty();
            boolean unresolved = !event.field("unresolved").isEmpty();
            return Optional.of(new Notice(event.field("alarm"), state, number, event.field("rule"), event.field("sensor"),
                    event.field("host"), value, since, event.field(Edit.SUMMARY), event.field("to"), late, unresolved,
                    Alarm.longField(event, "wait"), Alarm.longField(event, UNANSWERED), NoticeDetails.of(event)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Notice with(Wording other) {
        return new Notice(alarm, state, number, rule, sensor, host, value, since, other.text(), to, late, unresolved, waitMs, unansweredMs,
                details.with(other));
    }

    public Wording sentence() {
        return details.wording() == null ? Wording.parse(text, details.measured()) : details.wording();
    }

    /** Appends the note, and shortens the sentence if both do not fit. */
    public Notice withNote(String note) {
        return with(sentence().cutTo(MAX_TEXT - note.length()).then(note));
    }

    /** Returns a reminder that repeats this message of an open alarm. It is only sent, and never written to the logbook. */
    public Notice asReminder(long otherNumber) {
        return new Notice(alarm, State.REMINDER, otherNumber, rule, sensor, host, value, since, text, to, false, false, 0, 0, details)
                .with(Wording.of(state == State.RAISED ? "Still open: " : "").then(sentence()));
    }

    /**
     * Returns this notice reworded for sending at the given time. If its value is stale by then, "is at 8 °C" becomes "was at 8 °C at
     * 03:12". Sending can be late because of a channel's delay, the reminder schedule or an Internet outage.
     */
    public Notice asReadAt(long wallMs) {
        Wording sentence = sentence();
        if (!sentence.hasValue() || sentence.measured() == 0 || wallMs - sentence.measured() <= FRESH_MS) {
            return this;
        }
        // The stale value may be a failed probe's last reading, quoted next to another probe's current value. So put the whole sentence in
        // the past tense only if the rest of it is stale too.
        Wording dated = sentence.dated(Sentences.clock(sentence.measured(), wallMs, details.zone()));
        return with(wallMs - details.measured() > FRESH_MS ? dated.inThePast() : dated);
    }

    /** Returns whether the value is clearly worse, by at least {@code Rule.step}, than in an earlier message with the same subject. */
    public boolean isStepWorseThan(Notice earlier) {
        try {
            return value != null && earlier.value != null
                    && RuleParser.parse(rule).isWorseBy(1, value.doubleValue(), earlier.value.doubleValue());
        } catch (RuleException e) {
            return false; // A built-in alarm has no limit.
        }
    }

    /**
     * Returns a key for what this message is about. Of two messages with the same subject, the later one gives the current state. A limit
     * alarm has the same subject whichever probe of a pair reports it.
     */
    public String subject() {
        String about = details.wholeSensor().isEmpty() ? sensor : details.wholeSensor();
        return (rule + about + host).isEmpty() ? alarm : rule + "\n" + about + "\n" + host;
    }

    /** Returns this message's logbook key: 16 hexadecimal digits derived from the alarm id, the state and the number. */
    public String key() {
        return digest(alarm + "\n" + state + "\n" + number);
    }

    /** Returns the id under which other hosts raise the given silence alarm while they cannot reach the sensor's host. */
    public static String idForAbsentHost(String alarm) {
        return digest(alarm + " absent");
    }

    /** Returns a hash of the text as 16 hexadecimal digits, the same on every host. The hash is not cryptographically secure. */
    public static String digest(String text) {
        UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits(hash.getMostSignificantBits() ^ hash.getLeastSignificantBits());
    }
}
