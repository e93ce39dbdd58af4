package sensornet.alarm;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import sensornet.base.Internal;
import sensornet.base.text.MessageText;
import sensornet.logbook.Edit;
import sensornet.logbook.LogbookEvent;

/**
 * One message that is due. Two members that decide on the same message make the same {@link #key}, so it counts once.
 *
 * @param alarm the id of the alarm, from raised to cleared; an alarm that comes back has a new id
 * @param number counts the reminders of an alarm from 1; 0 for the other states
 * @param sensor empty if the alarm is not about a sensor
 * @param host empty if the alarm is not about a host
 * @param value null if there is none
 * @param since when the trouble began, in milliseconds since 1970
 * @param text the sentence for people, without a link
 * @param to the names of the only channels that are told, with commas between them, or empty for all
 * @param late the trouble was over when it was found: it is raised and cleared at once
 * @param unresolved it clears although the sensor is not known to be alive and within its limits, so it must not look like an all-clear
 * @param waitMs for so long a message to people may wait for further ones of the same trouble
 * @param unansweredMs for how long nobody had acknowledged the alarms whose place this one takes. An escalation does not wait anew
 * @param details for the timing and the words of a message to people
 */
public record Notice(String alarm, State state, long number, String rule, String sensor, String host, BigDecimal value, long since,
        String text, String to, boolean late, boolean unresolved, long waitMs, @Internal long unansweredMs,
        @Internal NoticeDetails details) {
    /** Its kind in the logbook. */
    public static final String KIND = "message";
    /** Longer sentences are cut, so that no message is too large for the logbook. */
    public static final int MAX_TEXT = 900;
    /** Kept for programs of earlier releases. {@link Reminders} decides. */
    @Internal
    public static final long HOURLY_REMINDERS = Reminders.ALL_UP_TO;
    static final String UNANSWERED = "unanswered";
    /** People read an older value in the past tense. */
    private static final long PRESENT_MS = 5 * Spans.MINUTE;

    /** In the order in which the messages of one alarm follow each other. */
    public enum State {
        RAISED, REMINDER, CLEARED, TEST;

        /** As the webhook spells it. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Internal
    public Notice {
        Objects.requireNonNull(alarm);
        Objects.requireNonNull(state);
        text = line(text, MAX_TEXT);
        rule = line(Objects.requireNonNullElse(rule, ""), Edit.MAX_KEY);
        sensor = Objects.requireNonNullElse(sensor, "");
        host = Objects.requireNonNullElse(host, "");
        to = Objects.requireNonNullElse(to, "");
    }

    public Notice(String alarm, State state, long number, String rule, String sensor, String host, BigDecimal value, long since,
            String text, String to) {
        this(alarm, state, number, rule, sensor, host, value, since, text, to, false, false);
    }

    public Notice(String alarm, State state, long number, String rule, String sensor, String host, BigDecimal value, long since,
            String text, String to, boolean late, boolean unresolved) {
        this(alarm, state, number, rule, sensor, host, value, since, text, to, late, unresolved, 0);
    }

    public Notice(String alarm, State state, long number, String rule, String sensor, String host, BigDecimal value, long since,
            String text, String to, boolean late, boolean unresolved, long waitMs) {
        this(alarm, state, number, rule, sensor, host, value, since, text, to, late, unresolved, waitMs, 0);
    }

    @Internal
    public Notice(String alarm, State state, long number, String rule, String sensor, String host, BigDecimal value, long since,
            String text, String to, boolean late, boolean unresolved, long waitMs, long unansweredMs) {
        this(alarm, state, number, rule, sensor, host, value, since, text, to, late, unresolved, waitMs, unansweredMs, NoticeDetails.NONE);
    }

    /** The message of {@code alarm test}. Every channel gets it at once, escalations too. Each test needs a new {@code id}. */
    public static Notice test(String id, long now, String text) {
        return new Notice(id, State.TEST, 0, "", "", "", null, now, text, "");
    }

    /** Appending this hands the message over. One member does it, best in one append with the event that causes it. */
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

    /** Reads {@link #edit} back; empty for an event that this release does not understand. */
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
                    Alarm.whole(event, "wait"), Alarm.whole(event, UNANSWERED), NoticeDetails.of(event)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The text as one line of valid Unicode with at most {@code limit} chars, so that it is safe in a header or a log. */
    public static String line(String text, int limit) {
        return MessageText.line(text, limit);
    }

    @Internal
    public Notice withText(String other) {
        return with(Wording.of(other));
    }

    private Notice with(Wording other) {
        return new Notice(alarm, state, number, rule, sensor, host, value, since, other.text(), to, late, unresolved, waitMs, unansweredMs,
                details.with(other));
    }

    @Internal
    public Wording sentence() {
        return details.wording() == null ? Wording.parse(text, details.measured()) : details.wording();
    }

    /** Appends the note, and shortens the sentence if both do not fit. */
    @Internal
    public Notice withNote(String note) {
        return with(sentence().cutTo(MAX_TEXT - note.length()).then(note));
    }

    /** Returns a reminder that repeats this message of an open alarm. It is only sent, and never written to the logbook. */
    @Internal
    public Notice asReminder(long otherNumber) {
        return new Notice(alarm, State.REMINDER, otherNumber, rule, sensor, host, value, since, text, to, false, false, 0, 0, details)
                .with(Wording.of(state == State.RAISED ? "Still open: " : "").then(sentence()));
    }

    /** As people are to read it at that time of day. A message may have waited for a delay, a round of reminders or the uplink. */
    @Internal
    public Notice asReadAt(long wallMs) {
        Wording sentence = sentence();
        if (!sentence.hasValue() || sentence.measured() == 0 || wallMs - sentence.measured() <= PRESENT_MS) {
            return this;
        }
        // After the last value of a failed probe, that of the other probe may still be current.
        Wording dated = sentence.dated(Sentences.clock(sentence.measured(), wallMs, details.zone()));
        return with(wallMs - details.measured() > PRESENT_MS ? dated.inThePast() : dated);
    }

    /** Whether its value is a step further beyond its limit than that of an earlier message with the same subject. */
    @Internal
    public boolean isStepWorseThan(Notice earlier) {
        try {
            return value != null && earlier.value != null
                    && RuleParser.parse(rule).isWorseBy(1, value.doubleValue(), earlier.value.doubleValue());
        } catch (RuleException e) {
            return false; // a built-in alarm has no limit
        }
    }

    /**
     * What it is about. Of two messages with the same subject, the later one tells the present state. A thaw has one subject, whichever
     * probe of a pair speaks.
     */
    public String subject() {
        String about = details.wholeSensor().isEmpty() ? sensor : details.wholeSensor();
        return (rule + about + host).isEmpty() ? alarm : rule + "\n" + about + "\n" + host;
    }

    /** Sixteen hexadecimal digits that follow from the alarm, the state and the number. */
    public String key() {
        return digest(alarm + "\n" + state + "\n" + number);
    }

    /** Returns the id under which the other hosts raise that silence alarm while they cannot reach the sensor's host. */
    @Internal
    public static String idForAbsentHost(String alarm) {
        return digest(alarm + " absent");
    }

    /** Sixteen hexadecimal digits that are the same on every host. They tell texts apart, and protect nothing. */
    public static String digest(String text) {
        UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits(hash.getMostSignificantBits() ^ hash.getLeastSignificantBits());
    }
}
