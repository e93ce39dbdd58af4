package sensornet.alarm;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import sensornet.base.Internal;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.logbook.Edit;
import sensornet.logbook.LogbookEvent;

/**
 * One alarm at one moment of its life, as the logbook keeps it.
 *
 * @param id follows from what began it, so every member that raises it finds the same one
 * @param since when the trouble began, in milliseconds since 1970
 * @param lastedMs how long it had lasted at that moment; no difference between the clocks of hosts spoils it
 * @param text the sentence for people
 * @param wording the same sentence with its past tense; null if only the text is known
 */
public record Alarm(String id, Source source, long since, long lastedMs, Evidence evidence, String text, @Internal Wording wording) {

    /** One rule gives one sensor at most one alarm and one all-clear in this time. */
    static final long FLAPPING_MS = 10 * Spans.MINUTE;

    /** What is wrong. The first four come from rules, the others are built in. */
    public enum Kind {
        LIMIT, UNCHANGED, SILENT, MISSING, QUIET, HOST, DISK, QUORUM, IDLE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        boolean hasRule() {
            return compareTo(MISSING) <= 0;
        }
    }

    /**
     * What an alarm is about. Each text is empty where it does not apply.
     *
     * @param rule for a built-in alarm, a description in the style of a rule
     * @param sensor an id
     * @param channel the only channel that is told
     */
    public record Source(Kind kind, String rule, String sensor, String quantity, String host, String channel) {
        static Source builtIn(Kind kind, String rule, String host) {
            return new Source(kind, rule, "", "", host, "");
        }

        boolean isBatteryOrSignal() {
            return kind == Kind.LIMIT && ColumnMeaning.of(quantity).isHousekeeping();
        }

        /** Whether it is about one sensor that has stopped. */
        boolean isSilence() {
            return (kind == Kind.QUIET || kind == Kind.SILENT) && !sensor.isEmpty();
        }
    }

    /** A reading's place: by the sensor's own clock, and by number among those of one time. */
    public record Mark(long time, long sequence) {
        static final Comparator<Mark> ORDER = Comparator.comparingLong(Mark::time).thenComparingLong(Mark::sequence);
    }

    /**
     * The readings behind a decision.
     *
     * @param value the newest; NaN if there is none
     * @param worst NaN if there is none
     * @param from the time of the first bad reading, on the sensor's clock
     */
    public record Evidence(double value, double worst, long from, Mark newest) {
        static final Evidence NONE = new Evidence(Double.NaN, Double.NaN, 0, new Mark(0, 0));
    }

    @Internal
    public Alarm {
    }

    public Alarm(String id, Source source, long since, long lastedMs, Evidence evidence, String text) {
        this(id, source, since, lastedMs, evidence, text, null);
    }

    Alarm(String id, Source source, long since, long lastedMs, Evidence evidence, Wording wording) {
        this(id, source, since, lastedMs, evidence, wording.text(), wording);
    }

    Wording sentence() {
        return wording == null ? Wording.parse(text, evidence.newest.time) : wording;
    }

    Alarm withId(String other) {
        return new Alarm(other, source, since, lastedMs, evidence, text, wording);
    }

    Alarm withText(Wording other) {
        return new Alarm(id, source, since, lastedMs, evidence, other);
    }

    Alarm withPrefix(String prefix) {
        return withText(Wording.of(prefix).then(sentence()));
    }

    Map<String, String> fields() {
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

    /** Empty for an event that this release cannot read, which is then left alone. */
    static Optional<Alarm> of(LogbookEvent event) {
        Evidence evidence = new Evidence(number(event, "value"), number(event, "worst"), whole(event, "from"),
                new Mark(whole(event, "time"), whole(event, "sequence")));
        Optional<Kind> known = Arrays.stream(Kind.values()).filter(kind -> kind.word().equals(event.field("type"))).findAny();
        Optional<Source> source = known.map(kind -> new Source(kind, event.field("rule"), event.field("sensor"), event.field("quantity"),
                event.field("host"), event.field("to")));
        return source.map(from -> new Alarm(event.field("alarm"), from, whole(event, "since"), whole(event, "lasted"), evidence,
                event.field(Edit.SUMMARY), Wording.storedIn(event)));
    }

    /** 0 if the field is no whole number. Fifteen digits leave room for sums. */
    static long whole(LogbookEvent event, String field) {
        return event.field(field).matches("-?\\d{1,15}") ? Long.parseLong(event.field(field)) : 0;
    }

    /** NaN if the field is no finite number. */
    static double number(LogbookEvent event, String field) {
        try {
            double number = Double.parseDouble(event.field(field));
            return Double.isFinite(number) ? number : Double.NaN;
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }
}
