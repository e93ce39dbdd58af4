package sensornet.alarm;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import sensornet.base.Internal;
import sensornet.internal.past.Past;
import sensornet.internal.past.Past.Entry;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;

/** Reads the history of rules and alarms from a logbook, for reports and lists. {@link AlarmBook} has only the present. Any thread. */
public final class AlarmRecords {
    private static final Comparator<PastAlarm> OLDEST_FIRST = Comparator.comparingLong(past -> past.alarm().since());

    /**
     * One alarm from its beginning to its end. Times are milliseconds since 1970.
     *
     * @param alarm as it was raised
     * @param raised 0 if its message was held back until it was over
     * @param ending as it cleared, with the worst value, and its whole length in {@code lastedMs}; null while it is open
     * @param outage the sentence about the outage of the network that caused it, or empty. An outline has none
     */
    public record PastAlarm(Alarm alarm, long raised, List<AlarmBoard.Acknowledgement> acknowledgements, Alarm ending,
            @Internal String outage) {
        @Internal
        public PastAlarm {
        }

        public PastAlarm(Alarm alarm, long raised, List<AlarmBoard.Acknowledgement> acknowledgements, Alarm ending) {
            this(alarm, raised, acknowledgements, ending, "");
        }
    }

    private AlarmRecords() {
    }

    /** The rules in force, in the order in which they were added. */
    public static List<Rule> rules(Logbook logbook) {
        return rules(logbook.all(AlarmBook.RULE));
    }

    static List<Rule> rules(List<LogbookEvent> events) {
        return events.stream().map(AlarmBook::rule).flatMap(Optional::stream).toList();
    }

    /** Those of the rules whose condition is {@link Condition.Limits} for that sensor id and quantity. */
    public static List<Rule> limits(List<Rule> rules, String sensor, String quantity, SensorNames names) {
        return rules.stream().filter(rule -> rule.condition() instanceof Condition.Limits && rule.quantity().equals(quantity)
                && names.selects(rule.subject(), sensor)).toList();
    }

    /** Returns those of a probe's columns on which one of the rules sets a limit. */
    @Internal
    public static List<String> limitedColumns(List<Rule> rules, String id, Collection<String> columns, SensorNames names) {
        return rules.stream().filter(rule -> rule.kind() == Alarm.Kind.LIMIT && names.selects(rule.subject(), id))
                .flatMap(rule -> Lookback.watched(names, id, names.column(id, rule.quantity()), columns).stream())
                .filter(columns::contains).distinct().toList();
    }

    /** The rule that an event puts or removes; empty if this release cannot read it. */
    public static Optional<Rule> rule(LogbookEvent event) {
        return AlarmBook.rule(event);
    }

    public static boolean isRetired(Logbook logbook, String host) {
        return logbook.get(AlarmBook.RETIRED, host).isPresent();
    }

    /**
     * Reads the logbook's file for the last alarms that are wanted, the oldest first.
     *
     * @throws java.io.UncheckedIOException the file cannot be read
     */
    public static List<PastAlarm> history(Logbook logbook, Predicate<Alarm> wanted, int most) {
        return Past.ask(logbook, past -> last(past, entry -> wanted.test(read(entry)), most).stream().map(AlarmRecords::whole)
                .sorted(OLDEST_FIRST).toList());
    }

    /**
     * As {@link #history}, but it chooses by outlines, and reads only the alarms that are needed. The others are returned as
     * outlines. An outline has the id, the source, the times and the number of acknowledgements, but no text and no value.
     */
    public static List<PastAlarm> outlines(Logbook logbook, Predicate<Alarm> wanted, int most, Predicate<PastAlarm> needed) {
        return Past.ask(logbook, past -> last(past, entry -> wanted.test(entry.outline().alarm()), most).stream().map(life -> {
            PastAlarm outline = outline(life);
            return needed.test(outline) ? whole(life) : outline;
        }).sorted(OLDEST_FIRST).toList());
    }

    /** The events of each of the last alarms. */
    private static Collection<List<Entry<AlarmOutline>>> last(Past past, Predicate<Entry<AlarmOutline>> wanted, int most) {
        Map<String, List<Entry<AlarmOutline>>> all = new LinkedHashMap<>();
        past.each(AlarmOutline.INDEX, entry -> {
            if (entry.outline().isPut() && !entry.outline().kind().equals(AlarmBook.SNOOZE) && wanted.test(entry)) {
                all.computeIfAbsent(entry.outline().id(), id -> new ArrayList<>(3)).add(entry);
                if (all.size() > most) {
                    all.remove(all.keySet().iterator().next());
                }
            }
        });
        return all.values();
    }

    /** Of these alarms, one for each outage of the network. */
    @Internal
    public static List<PastAlarm> outages(List<PastAlarm> all) {
        return NetworkOutage.oneOfEach(all.stream().filter(past -> past.ending() != null).toList(),
                past -> new NetworkOutage(past.alarm().since(), past.alarm().since() + past.ending().lastedMs(), past.outage()));
    }

    /** Whether the logbook has that alarm as raised and not ended. */
    @Internal
    public static boolean isOpen(Logbook logbook, String alarm) {
        return logbook.get(AlarmBook.RAISED, alarm).isPresent();
    }

    private static Alarm read(Entry<AlarmOutline> entry) {
        return Alarm.of(entry.event()).orElseThrow(); // or it would have no outline
    }

    private static PastAlarm whole(List<Entry<AlarmOutline>> life) {
        PastAlarm known = null;
        String outage = "";
        for (Entry<AlarmOutline> entry : life) {
            LogbookEvent event = entry.event();
            outage = outage.isEmpty() ? event.field(NoticeDetails.OUTAGE) : outage;
            known = with(known, Alarm.of(event).orElseThrow(), entry.outline(), event.author(), event.field("comment"));
        }
        return new PastAlarm(known.alarm(), known.raised(), known.acknowledgements(), known.ending(), outage);
    }

    private static PastAlarm outline(List<Entry<AlarmOutline>> life) {
        PastAlarm known = null;
        for (Entry<AlarmOutline> entry : life) {
            known = with(known, entry.outline().alarm(), entry.outline(), "", "");
        }
        return known;
    }

    /**
     * Both sides of a cut may have written the same: the first counts.
     *
     * @param before null for the first event of an alarm
     */
    private static PastAlarm with(PastAlarm before, Alarm alarm, AlarmOutline event, String author, String comment) {
        PastAlarm known = before != null ? before : new PastAlarm(alarm, 0, List.of(), null);
        if (event.kind().equals(AlarmBook.RAISED)) {
            return known.raised() != 0 ? known : new PastAlarm(alarm, event.timeMs(), known.acknowledgements(), known.ending());
        }
        if (event.kind().equals(AlarmBook.CLEARED)) {
            return known.ending() != null ? known : new PastAlarm(known.alarm(), known.raised(), known.acknowledgements(), alarm);
        }
        List<AlarmBoard.Acknowledgement> acks = new ArrayList<>(known.acknowledgements());
        acks.add(new AlarmBoard.Acknowledgement(author, event.timeMs(), comment));
        return new PastAlarm(known.alarm(), known.raised(), List.copyOf(acks), known.ending());
    }
}
