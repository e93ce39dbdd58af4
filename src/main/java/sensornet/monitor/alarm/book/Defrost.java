package sensornet.monitor.alarm.book;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Selector;
import sensornet.monitor.alarm.rule.SensorNames;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookEvent;

/**
 * A maintenance window: a snooze of one sensor that {@code DefrostEnds} can end early.
 *
 * <p>Each suppressed alarm is stored in its own logbook entry, not in the snooze's, because rewriting the snooze could restore it just
 * after a user has ended it. A brief excursion, such as an opened door, gets no such entry.
 *
 * @param held the limit alarms that this defrost has suppressed, one per rule
 */
public record Defrost(LogbookEntry<Long> snooze, List<LogbookEntry<Alarm>> held) {
    /**
     * The snooze field that marks a snooze as a defrost. {@link #PATTERN} holds the sensor name or pattern that the user typed. If the
     * snooze extends an earlier defrost, {@link #IDENTITY} holds the id of that defrost.
     */
    public static final String UNTIL_RECOVERED = "until-recovered";
    public static final String PATTERN = "pattern";
    public static final String IDENTITY = "defrost";
    /** The snooze field that holds how many milliseconds the defrost had already run when it was extended. */
    public static final String ELAPSED = "elapsed";
    /** The field that marks a snooze's removal as an early end. It holds the time of the newest reading, on the sensor's clock. */
    public static final String RECOVERED_AT = "recovered-at";

    /** Returns all defrosts, including expired ones that have not been removed yet. */
    public static List<Defrost> all(AlarmBook book) {
        Map<String, List<LogbookEntry<Alarm>>> held = book.held.all().stream()
                .collect(Collectors.groupingBy(alarm -> alarm.event().field(IDENTITY)));
        return book.snoozes.all().stream().filter(snooze -> snooze.event().field(UNTIL_RECOVERED).equals("true"))
                .map(snooze -> new Defrost(snooze, held.getOrDefault(identity(snooze.event()), List.of()))).toList();
    }

    private static String identity(LogbookEvent snooze) {
        return snooze.field(IDENTITY).isEmpty() ? snooze.id().toString() : snooze.field(IDENTITY);
    }

    /** Returns the id that links this defrost to the alarms that it has suppressed. Extending the defrost does not change the id. */
    public String identity() {
        return identity(snooze.event());
    }

    /** Returns an id of the defrost's sensor, which is also the key of the snooze. */
    public String sensor() {
        return snooze.event().key();
    }

    /** Returns the steady time at which the defrost began. Extending the defrost does not change that time. */
    public long began(Now now) {
        return snooze.at(now) - Alarm.longField(snooze.event(), ELAPSED);
    }

    public static boolean isEarlyEnd(Edit edit) {
        return edit.kind().equals(AlarmBook.SNOOZE) && edit.fields().containsKey(RECOVERED_AT);
    }

    public boolean isRunning(Now now) {
        return snooze.at(now) + snooze.value() > now.steady();
    }

    /**
     * Returns whether the alarm is about this defrost's sensor, and so affects when the defrost ends. Battery and signal alarms are
     * excluded: a weak battery would otherwise keep a freezer snoozed after it is cold again.
     */
    public boolean concerns(Alarm.Source source, SensorNames names) {
        return !source.sensor().isEmpty() && !source.isBatteryOrSignal() && AlarmBook.concerns(new Selector(sensor()), source, names);
    }

    /** Returns the edit that records the alarm as held back by this defrost. Every member computes the same key for the edit. */
    public Edit hold(Alarm alarm, AlarmBook book) {
        Map<String, String> fields = new HashMap<>(alarm.withPrefix("Snoozed: ").fields());
        fields.put(IDENTITY, identity());
        return book.held.put(Notice.digest(identity() + "\n" + alarm.source().rule()), fields);
    }
}
