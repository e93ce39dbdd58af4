package sensornet.monitor.alarm.book;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import sensornet.base.BoundedMap;
import sensornet.monitor.alarm.notice.AlarmBoard;
import sensornet.monitor.alarm.notice.NetworkOutage;
import sensornet.monitor.alarm.notice.NoticeDetails;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Lookback;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.SensorNames;
import sensornet.monitor.alarm.rule.Wording;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Past;
import sensornet.replication.logbook.Past.Entry;

/** Reads rules and past alarms from a logbook, for reports and lists. {@link AlarmBook} holds only the current state. Thread-safe. */
public final class AlarmRecords {
    private static final Comparator<PastAlarm> OLDEST_FIRST = Comparator.comparingLong(past -> past.alarm().since());

    /**
     * One alarm from its beginning to its end. Times are milliseconds since 1970.
     *
     * @param alarm the alarm as it was raised
     * @param raised when the alarm was raised, or 0 if it was not, as for an alarm that was acknowledged while a snooze held it back
     * @param ending the alarm as it cleared, with its worst value and its total duration in {@code lastedMs}; null if it has not cleared
     * @param outage a description of the network outage that caused the alarm; empty if there was none, or if {@link AlarmRecords#outlines}
     *     did not read the alarm in full
     * @param hasRecovered whether the alarm is known to have ended with an ordinary all-clear
     * @param zone the time zone of the times in {@code ending} and {@code outage}, or empty if it is unknown
     */
    public record PastAlarm(Alarm alarm, long raised, List<AlarmBoard.Acknowledgement> acknowledgements, Alarm ending,
            String outage, boolean hasRecovered, String zone) {
        public PastAlarm(Alarm alarm, long raised, List<AlarmBoard.Acknowledgement> acknowledgements, Alarm ending) {
            this(alarm, raised, acknowledgements, ending, "", false, "");
        }

        /**
         * Adds an ending to an alarm that was acknowledged while its message was held back, if that alarm is over. The logbook has no event
         * for such an end, so the alarm counts as having lasted until its last acknowledgement.
         *
         * @param isCurrent see {@code AlarmWatcher.isCurrent}
         */
        public PastAlarm endedUnless(Predicate<String> isCurrent) {
            if (raised != 0 || ending != null || isCurrent.test(alarm.id())) {
                return this;
            }
            long firstToLastMs = acknowledgements.getLast().time() - acknowledgements.get(0).time();
            Wording text = alarm.sentence().inThePast().then(". The alarm has ended");
            return new PastAlarm(alarm, raised, acknowledgements, new Alarm(alarm.id(), alarm.source(), alarm.since(),
                    alarm.lastedMs() + Math.max(0, firstToLastMs), alarm.evidence(), text), outage, false, zone);
        }
    }

    private AlarmRecords() {
    }

    /** Returns the current rules, in the order in which they were added or last edited. */
    public static List<Rule> rules(Logbook logbook) {
        return rules(logbook.all(AlarmBook.RULE));
    }

    static List<Rule> rules(List<LogbookEvent> events) {
        return events.stream().map(AlarmBook::rule).flatMap(Optional::stream).toList();
    }

    /** Returns the probe's columns on which at least one rule sets a limit. */
    public static List<String> limitedColumns(List<Rule> rules, String id, Collection<String> columns, SensorNames names) {
        return rules.stream().filter(rule -> rule.kind() == Alarm.Kind.LIMIT && names.selects(rule.subject(), id))
                .flatMap(rule -> Lookback.monitoredColumns(names, id, names.column(id, rule.quantity()), columns).stream())
                .filter(columns::contains).distinct().toList();
    }

    /** Returns the rule that the event adds or removes, or empty if this release cannot parse it. */
    public static Optional<Rule> rule(LogbookEvent event) {
        return AlarmBook.rule(event);
    }

    /** Orders hosts by their last startup. A group without a channel logs no startups, so its hosts are ordered by id. */
    public static Comparator<String> byStartup(Logbook logbook) {
        ToLongFunction<String> clock = host -> logbook.get(HostStart.KIND, host).flatMap(HostStart::of).map(HostStart::firstClock)
                .orElse(0L);
        return Comparator.comparingLong(clock).thenComparing(Comparator.naturalOrder());
    }

    public static boolean isRetired(Logbook logbook, String host) {
        return logbook.get(AlarmBook.RETIRED, host).isPresent();
    }

    /** Returns whether the host is expected to stay in the group, and is not retired. */
    public static boolean isExpectedBack(Logbook logbook, String host) {
        return logbook.get(AlarmBook.PERMANENT, host).isPresent() && !isRetired(logbook, host);
    }

    /**
     * Returns the most recent matching alarms, oldest first. It selects them from the index, and reads in full only those that
     * {@code needed} accepts. The others are returned as outlines, which have the id, source, times and number of acknowledgements, but no
     * text or values.
     *
     * @throws java.io.UncheckedIOException if the logbook file cannot be read
     */
    public static List<PastAlarm> outlines(Logbook logbook, Predicate<Alarm> wanted, int most, Predicate<PastAlarm> needed) {
        return Past.ask(logbook, past -> recentEvents(past, entry -> wanted.test(entry.outline().alarm()), most).stream().map(events -> {
            PastAlarm outline = outline(events);
            return needed.test(outline) ? readInFull(events) : outline;
        }).sorted(OLDEST_FIRST).toList());
    }

    /** Returns the events of the most recent matching alarms, as one list per alarm. */
    private static Collection<List<Entry<AlarmOutline>>> recentEvents(Past past, Predicate<Entry<AlarmOutline>> wanted, int max) {
        Map<String, List<Entry<AlarmOutline>>> all = BoundedMap.of(max);
        past.each(AlarmOutline.INDEX, entry -> {
            if (entry.outline().isPut() && !entry.outline().kind().equals(AlarmBook.SNOOZE) && wanted.test(entry)) {
                all.computeIfAbsent(entry.outline().id(), id -> new ArrayList<>(3)).add(entry);
            }
        });
        return all.values();
    }

    /** Picks one ended alarm to represent each network outage. */
    public static List<PastAlarm> outages(List<PastAlarm> all) {
        return NetworkOutage.oneOfEach(all.stream().filter(past -> past.ending() != null).toList(),
                past -> new NetworkOutage(past.alarm().since(), past.alarm().since() + past.ending().lastedMs(), past.outage()));
    }

    /** Returns whether the alarm with this id has been raised and has not ended. */
    public static boolean isOpen(Logbook logbook, String alarm) {
        return logbook.get(AlarmBook.RAISED, alarm).isPresent();
    }

    /** Returns the ids of the alarms that have been raised and have not ended. */
    public static Set<String> openIds(Logbook logbook) {
        return logbook.all(AlarmBook.RAISED).stream().map(LogbookEvent::key).collect(Collectors.toSet());
    }

    private static PastAlarm readInFull(List<Entry<AlarmOutline>> events) {
        PastAlarm known = null;
        String outage = "";
        boolean hasRecovered = false;
        String zone = "";
        for (Entry<AlarmOutline> entry : events) {
            LogbookEvent event = entry.event();
            outage = outage.isEmpty() ? event.field(NoticeDetails.OUTAGE) : outage;
            boolean hasEnded = known != null && known.ending() != null;
            if (event.kind().equals(AlarmBook.CLEARED) && !hasEnded) {
                hasRecovered = event.field("recovered").equals("true");
            }
            zone = hasEnded ? zone : event.field(NoticeDetails.ZONE);
            known = apply(known, alarmIn(event), entry.outline(), event.author(), event.field("comment"));
        }
        return new PastAlarm(known.alarm(), known.raised(), known.acknowledgements(), known.ending(), outage, hasRecovered, zone);
    }

    /** An acknowledgement's summary includes the comment, so such an event has the alarm's own sentence in a separate field. */
    private static Alarm alarmIn(LogbookEvent event) {
        Alarm alarm = Alarm.of(event).orElseThrow();
        String text = event.field("text");
        return text.isEmpty() ? alarm : new Alarm(alarm.id(), alarm.source(), alarm.since(), alarm.lastedMs(), alarm.evidence(), text);
    }

    private static PastAlarm outline(List<Entry<AlarmOutline>> events) {
        PastAlarm known = null;
        for (Entry<AlarmOutline> entry : events) {
            known = apply(known, entry.outline().alarm(), entry.outline(), "", "");
        }
        return known;
    }

    /**
     * Applies one event to an alarm's history. If both sides of a network partition raised or cleared the alarm, the first event counts.
     *
     * @param before the history so far, or null for the alarm's first event
     */
    private static PastAlarm apply(PastAlarm before, Alarm alarm, AlarmOutline event, String author, String comment) {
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
