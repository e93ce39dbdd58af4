package sensornet.monitor.alarm.rule;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookEvent;

/**
 * A snapshot of an alarm, as stored in the logbook.
 *
 * @param id derived from the alarm's cause, so that every member computes the same id
 * @param since when the problem began, in milliseconds since 1970
 * @param lastedMs how long the problem had lasted at the time of the snapshot; unaffected by clock differences between hosts
 * @param text the sentence that users see
 * @param wording the same sentence together with its past-tense form, or null if only the text is known
 */
public record Alarm(String id, Source source, long since, long lastedMs, Evidence evidence, String text, Wording wording) {

    /** The flapping window, in which a rule normally sends at most one alarm and one all-clear per sensor. */
    public static final long FLAPPING_MS = 10 * Spans.MINUTE;

    /** The kind of problem. The first four kinds come from rules, and the others are built in. */
    public enum Kind {
        LIMIT, UNCHANGED, SILENT, MISSING, QUIET, HOST, DISK, QUORUM, IDLE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public boolean hasRule() {
            return compareTo(MISSING) <= 0;
        }
    }

    /**
     * What an alarm is about. Strings that do not apply are empty.
     *
     * @param rule the rule's text or, for a built-in alarm, a description in the style of a rule
     * @param sensor the sensor's id, not its name
     * @param channel the comma-separated names of the channels to notify, or empty for all channels
     */
    public record Source(Kind kind, String rule, String sensor, String quantity, String host, String channel) {
        public static Source builtIn(Kind kind, String rule, String host) {
            return new Source(kind, rule, "", "", host, "");
        }

        public boolean isBatteryOrSignal() {
            return kind == Kind.LIMIT && ColumnMeaning.of(quantity).isHousekeeping();
        }

        /** Returns whether the alarm is about a single sensor that has stopped reporting. */
        public boolean isSilence() {
            return (kind == Kind.QUIET || kind == Kind.SILENT) && !sensor.isEmpty();
        }
    }

    /** A reading's position in its series: its time on the sensor's clock, with its sequence number to break ties. */
    public record Mark(long time, long sequence) {
        public static final Comparator<Mark> ORDER = Comparator.comparingLong(Mark::time).thenComparingLong(Mark::sequence);
    }

    /**
     * The readings on which an alarm is based.
     *
     * @param value the newest value, or NaN if there is none
     * @param worst the worst value, or NaN if there is none
     * @param from the time of the first bad reading, on the sensor's clock
     */
    public record Evidence(double value, double worst, long from, Mark newest) {
        public static final Evidence NONE = new Evidence(Double.NaN, Double.NaN, 0, new Mark(0, 0));
    }

    public Alarm(String id, Source source, long since, long lastedMs, Evidence evidence, String text) {
        this(id, source, since, lastedMs, evidence, text, null);
    }

    public Alarm(String id, Source source, long since, long lastedMs, Evidence evidence, Wording wording) {
        this(id, source, since, lastedMs, evidence, wording.text(), wording);
    }

    public Wording sentence() {
        return wording == null ? Wording.parse(text, evidence.newest.time) : wording;
    }

    public Alarm withId(String other) {
        return new Alarm(other, source, since, lastedMs, evidence, text, wording);
    }

    public Alarm withText(Wording other) {
        return new Alarm(id, source, since, lastedMs, evidence, other);
    }

    public Alarm withPrefix(String prefix) {
        return withText(Wording.of(prefix).then(sentence()));
    }

    public Map<String, String> fields() {
        Map<String, String> fields = new HashMap<>(Map.of("alarm", id, "type", source.kind.word(), "rule", source.rule,
                "sensor", source.sensor, "quantity", source.quantity, "host", source.host, "to", source.channel, Edit.SUMMARY, text));
        fields.putAll(Map.of("since", Long.toString(since), "lasted", Long.toString(lastedMs)));
        if (!source.sensor.isEmpty()) {
            fields.putAll(Map.of("value", Double.toString(evidence.value), "worst", Double.toString(evidence.worst),
                    "from", Long.toString(evidence.from), "time", Long.toString(evidence.newest.time),
                    "sequence", Long.toString(evidence.newest.sequence)));
        }
        fields.values().removeIf(String::isEmpty);
        return fields;
    }

    /** Parses the alarm in an event. Returns empty if the event has no alarm type that this release knows. */
    public static Optional<Alarm> of(LogbookEvent event) {
        Evidence evidence = new Evidence(number(event, "value"), number(event, "worst"), longField(event, "from"),
                new Mark(longField(event, "time"), longField(event, "sequence")));
        Optional<Kind> known = Arrays.stream(Kind.values()).filter(kind -> kind.word().equals(event.field("type"))).findAny();
        Optional<Source> source = known.map(kind -> new Source(kind, event.field("rule"), event.field("sensor"), event.field("quantity"),
                event.field("host"), event.field("to")));
        return source.map(from -> new Alarm(event.field("alarm"), from, longField(event, "since"), longField(event, "lasted"), evidence,
                event.field(Edit.SUMMARY), Wording.storedIn(event)));
    }

    /** Returns the field as an integer, or 0 if it is invalid. At most 15 digits are accepted, so that sums cannot overflow. */
    public static long longField(LogbookEvent event, String field) {
        return event.field(field).matches("-?\\d{1,15}") ? Long.parseLong(event.field(field)) : 0;
    }

    /** Returns the field as a number, or NaN if it is not a finite number. */
    public static double number(LogbookEvent event, String field) {
        try {
            double number = Double.parseDouble(event.field(field));
            return Double.isFinite(number) ? number : Double.NaN;
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }
}
