package sensornet.alarm;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import sensornet.logbook.Edit;
import sensornet.logbook.LogbookEvent;

/**
 * A maintenance window: a snooze of one sensor that {@link DefrostEnds} can end early. Releases before 0.9.0 take it for a plain snooze.
 *
 * <p>Each alarm that it holds back is a separate logbook entry, since a watcher that rewrote the snooze could bring back one that a person
 * has just ended. A brief excursion must not get such an entry, or release 0.9.0 would end the snooze when the door closes.
 *
 * @param held the alarms for a limit that it has held back, one for each rule
 */
record Defrost(LogbookEntry<Long> snooze, List<LogbookEntry<Alarm>> held) {
    /** Fields of the snooze. The pattern is what the person has typed, and the identity is that of a defrost which this one prolongs. */
    static final String UNTIL_RECOVERED = "until-recovered";
    static final String PATTERN = "pattern";
    static final String IDENTITY = "defrost";
    /** This field of the snooze says for how many milliseconds the defrost had run when it was prolonged. */
    static final String ELAPSED = "elapsed";
    /** This field of its removal marks an early end. It holds the time of the newest reading, on the sensor's clock. */
    static final String RECOVERED_AT = "recovered-at";

    /** Also those whose time is over, until they are removed. */
    static List<Defrost> all(AlarmBook book) {
        Map<String, List<LogbookEntry<Alarm>>> held = book.held.all().stream()
                .collect(Collectors.groupingBy(alarm -> alarm.event().field(IDENTITY)));
        return book.snoozes.all().stream().filter(snooze -> snooze.event().field(UNTIL_RECOVERED).equals("true"))
                .map(snooze -> new Defrost(snooze, held.getOrDefault(identity(snooze.event()), List.of()))).toList();
    }

    private static String identity(LogbookEvent snooze) {
        return snooze.field(IDENTITY).isEmpty() ? snooze.id().toString() : snooze.field(IDENTITY);
    }

    /** Differs from that of the sensor's next defrost, which has not been warm yet. */
    String identity() {
        return identity(snooze.event());
    }

    /** An id of its sensor, and the key of its snooze. */
    String sensor() {
        return snooze.event().key();
    }

    /** Returns the steady time at which it began. Prolonging it does not change that time. */
    long began(Now now) {
        return snooze.at(now) - Alarm.whole(snooze.event(), ELAPSED);
    }

    static boolean isEarlyEnd(Edit edit) {
        return edit.kind().equals(AlarmBook.SNOOZE) && edit.fields().containsKey(RECOVERED_AT);
    }

    boolean isRunning(Now now) {
        return snooze.at(now) + snooze.value() > now.steady();
    }

    /** A weak battery says nothing about a defrost, and would keep the refilled freezer unwatched. */
    boolean concerns(Alarm.Source source, SensorNames names) {
        return !source.sensor().isEmpty() && !source.isBatteryOrSignal() && AlarmBook.concerns(new Selector(sensor()), source, names);
    }

    /** Notes that it holds that alarm back. Every member finds the same key. */
    Edit hold(Alarm alarm, AlarmBook book) {
        Map<String, String> fields = new HashMap<>(alarm.withPrefix("Snoozed: ").fields());
        fields.put(IDENTITY, identity());
        return book.held.put(Notice.digest(identity() + "\n" + alarm.source().rule()), fields);
    }
}
