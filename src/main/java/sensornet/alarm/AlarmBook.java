package sensornet.alarm;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;
import sensornet.logbook.LostEvents;

/**
 * The logbook's present entries about rules, alarms and hosts, parsed and sorted into tables.
 *
 * <p>Two hosts may write at once: one sends a reminder while a person acknowledges on the other. So that neither overwrites the other, an
 * alarm, its reminder and its acknowledgement are entries in different tables.
 */
final class AlarmBook {
    static final String RULE = "rule";
    static final String RAISED = "alarm.raised";
    static final String CLEARED = "alarm.cleared";
    static final String REMINDER = "alarm.reminder";
    static final String ACK = "alarm.ack";
    static final String SNOOZE = "alarm.snooze";
    /** This field of a snooze keeps it from matching a host. Setup gives a host's first probe the id of the host. */
    static final String SENSOR_ONLY = "sensor-only";
    /** This field of an acknowledgement says whether its alarm was snoozed. Releases before 0.10.0 do not write it. */
    static final String WHILE_SNOOZED = "while-snoozed";
    static final String HELD = "alarm.held";
    static final String GONE = "host.gone";
    static final String RETIRED = "retire";
    /** Each host says under its id which channels it has. */
    static final String CHANNELS = "channels";
    /** A host that has started without its data notes each command channel that it no longer has. */
    static final String LOST_CHANNEL = "notify.lost";

    /** By their text. */
    final LogbookTable<Rule> rules = new LogbookTable<>(RULE, AlarmBook::rule);
    /** The open alarms, by id. */
    final LogbookTable<Alarm> raised = new LogbookTable<>(RAISED, Alarm::of);
    /** The alarms that have cleared lately, by id: they hold back a flapping sensor's next messages. */
    final LogbookTable<Alarm> cleared = new LogbookTable<>(CLEARED, Alarm::of);
    /**
     * The ids of ended alarms whose cause may be found again, when a name or a hiding is undone. With the same id, the new alarm's message
     * would count as sent.
     */
    final LogbookTable<String> spent = new LogbookTable<>("alarm.spent", e -> Optional.of(e.key()));
    /** The number of the last reminder, by alarm. */
    final LogbookTable<Long> reminders = new LogbookTable<>(REMINDER, e -> Optional.of(Alarm.whole(e, "number")));
    /** The alarm as the person saw it, by its id. */
    final LogbookTable<Alarm> acks = new LogbookTable<>(ACK, Alarm::of);
    /** The last daily line about an acknowledged alarm, by its id. It is no {@link Notice}, for programs must not get it. */
    final LogbookTable<String> lasting = new LogbookTable<>("alarm.lasting", e -> Optional.of(e.field("text")));
    /** By the id of a watched sensor. */
    final LogbookTable<SensorMetadata> metadata = new LogbookTable<>("alarm.sensor", SensorMetadata::of);
    /** By host. */
    final LogbookTable<HostStart> starts = new LogbookTable<>("alarm.start", HostStart::of);
    /** The outages whose message a host is holding back, by that host and the alarm's id. */
    final LogbookTable<Outage> outages = new LogbookTable<>("alarm.outage", Outage::of);
    /** One for each time that a sensor has lately got a {@link RestartWait}. */
    final LogbookTable<String> restartWaits = new LogbookTable<>("alarm.grace", e -> Optional.of(e.key()));
    /** The length, by the text of a selector or the id of an alarm. */
    final LogbookTable<Long> snoozes = new LogbookTable<>(SNOOZE, e -> Optional.of(Alarm.whole(e, "length")));
    /** The alarms that a {@link Defrost} has held back. */
    final LogbookTable<Alarm> held = new LogbookTable<>(HELD, Alarm::of);
    /** The hosts that run with {@code --keep-data}, and so are meant to stay. */
    final LogbookTable<String> permanent = hosts("host.permanent");
    /** For how long the host had been gone when this was written. */
    final LogbookTable<Long> gone = new LogbookTable<>(GONE, e -> Optional.of(Alarm.whole(e, "lasted")));
    /** By host: for how long it had recorded without a break when it learned that others had missed it. See {@link PartitionRecovery}. */
    final LogbookTable<Long> recorded = new LogbookTable<>("host.recorded", e -> Optional.of(Alarm.whole(e, "for")));
    final LogbookTable<String> retired = hosts(RETIRED);
    /** The warning, by host. */
    final LogbookTable<String> disks = new LogbookTable<>("host.disk", e -> Optional.of(e.field("warning")));
    /** The host, for each loss of events that nobody has acknowledged. */
    final LogbookTable<String> losses = new LogbookTable<>(LostEvents.KIND, e -> Optional.of(e.host()));

    private static LogbookTable<String> hosts(String kind) {
        return new LogbookTable<>(kind, e -> Optional.of(e.key()));
    }

    static Optional<Rule> rule(LogbookEvent event) {
        try {
            return Optional.of(RuleParser.parse(event.key())).filter(rule -> rule.text().equals(event.key()))
                    .map(rule -> rule.withBearer(event.field("bearer")));
        } catch (RuleException e) {
            return Optional.empty(); // of a later release
        }
    }

    void read(Logbook logbook, Now now, boolean isWitness) {
        for (LogbookTable<?> table : List.of(rules, raised, cleared, spent, reminders, acks, snoozes, permanent, gone, retired, disks,
                lasting, metadata, starts, restartWaits, losses, recorded, held, outages)) {
            table.read(logbook, now, isWitness);
        }
    }

    List<Rule> ruleList() {
        return rulesInOrder().map(LogbookEntry::value).toList();
    }

    /** As they are numbered. An edited rule keeps its place. */
    Stream<LogbookEntry<Rule>> rulesInOrder() {
        return rules.all().stream().sorted(Comparator.comparingLong(AlarmBook::place));
    }

    static long place(LogbookEntry<Rule> rule) {
        return rule.event().field("place").isEmpty() ? rule.event().clock() : Alarm.whole(rule.event(), "place");
    }

    boolean isDiscarded(String id, SensorNames names) {
        return metadata.has(id) && metadata.get(id).value().pairing().isDiscarded(names.isName(names.name(id)));
    }

    /** An expired snooze stays in the logbook until the watcher removes it. */
    List<LogbookEntry<Long>> runningSnoozes(Now now) {
        return snoozes.all().stream().filter(snooze -> snooze.at(now) + snooze.value() > now.steady()).toList();
    }

    /** Those of that alarm itself, and of its sensor or host. */
    Stream<LogbookEntry<Long>> snoozes(Alarm alarm, SensorNames names) {
        return snoozes.all().stream()
                .filter(snooze -> snooze.event().key().equals(alarm.id()) || covers(snooze.event(), alarm.source(), names));
    }

    /** The event of an open alarm's newest message. Its field {@code value} is what people know; release 0.4.0 gave a reminder none. */
    LogbookEntry<?> lastMessage(LogbookEntry<Alarm> open) {
        return reminders.has(open.value().id()) ? reminders.get(open.value().id()) : open;
    }

    /** An open alarm as people know it at least. The reminders of earlier releases do not say that. */
    LogbookEntry<Alarm> lastTold(LogbookEntry<Alarm> open) {
        LogbookEntry<?> last = lastMessage(open);
        return Alarm.of(last.event()).map(told -> new LogbookEntry<>(told, last.event(), last.seen(), last.wasWitnessed())).orElse(open);
    }

    /** Empty for a built-in alarm, and for one whose rule is gone. */
    Optional<Rule> ruleOf(Alarm.Source source) {
        return Optional.ofNullable(rules.get(source.rule())).filter(rule -> source.kind().hasRule()).map(LogbookEntry::value);
    }

    /** In steady time. */
    long addedAt(Rule rule, Now now) {
        return rules.get(rule.text()).at(now);
    }

    /** Differs when the same rule is added again, or in another group. */
    String identity(Rule rule) {
        return rules.get(rule.text()).event().id().toString();
    }

    /** The steady time at which the last snooze for that sensor or host ends; it may have passed. */
    long snoozedUntil(Alarm.Source source, SensorNames names, Now now) {
        return snoozes.all().stream().filter(snooze -> covers(snooze.event(), source, names))
                .mapToLong(snooze -> snooze.at(now) + snooze.value()).max().orElse(Now.LONG_AGO);
    }

    /** Returns whether the snooze applies to all alarms of that sensor or host. */
    static boolean covers(LogbookEvent snooze, Alarm.Source source, SensorNames names) {
        if (source.sensor().isEmpty() && isSensorOnly(snooze)) {
            return false;
        }
        return concerns(new Selector(snooze.key()), source, names);
    }

    /** A defrost is sensor-only without the field, so this also holds for the defrosts that release 0.9.0 stored. */
    static boolean isSensorOnly(LogbookEvent snooze) {
        return snooze.field(SENSOR_ONLY).equals("true") || snooze.field(Defrost.UNTIL_RECOVERED).equals("true");
    }

    /** An alarm about the whole group answers to the word {@code group}. */
    static boolean concerns(Selector selector, Alarm.Source source, SensorNames names) {
        if (source.sensor().isEmpty()) {
            return selector.matches(source.host().isEmpty() ? "group" : source.host());
        }
        return selector.matches(names.name(source.sensor())) || names.ids(source.sensor()).stream().anyMatch(selector::matches);
    }

    /** The word by which people name it. */
    static String subject(Alarm.Source source, SensorNames names) {
        if (!source.sensor().isEmpty()) {
            return names.name(source.sensor());
        }
        return source.host().isEmpty() ? "group" : source.host();
    }

    /** What a snooze is for, in words. */
    static String snoozed(LogbookEvent snooze, SensorNames names) {
        return Alarm.of(snooze).map(alarm -> "one alarm of " + subject(alarm.source(), names)).orElseGet(() -> names.name(snooze.key()));
    }
}
