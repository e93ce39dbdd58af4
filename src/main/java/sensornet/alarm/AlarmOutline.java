package sensornet.alarm;

import java.util.Optional;
import java.util.Set;
import sensornet.internal.past.Past;
import sensornet.logbook.Edit;
import sensornet.logbook.LogbookEvent;

/**
 * A small index entry for one event in the life of an alarm. A report uses it to choose the events that it has to read in full. Ten years
 * have some ten thousand events, so it has no nested objects, and equal texts are kept once.
 *
 * @param kind of the event, as are {@code isPut} and {@code timeMs}
 * @param source null for a snooze that is not about one alarm, or is removed
 * @param to the time of the newest reading, on the sensor's clock as {@code from} is
 */
record AlarmOutline(String kind, boolean isPut, long timeMs, String id, Alarm.Source source, long since, long lastedMs, long from, long to,
        double worst) {
    /** One for all questions about past alarms, so that each finds it made. */
    static final Past.Index<AlarmOutline> INDEX = new Past.Index<>(
            Set.of(AlarmBook.RAISED, AlarmBook.ACK, AlarmBook.CLEARED, AlarmBook.SNOOZE),
            event -> Alarm.of(event).map(alarm -> of(alarm, event)).or(() -> Optional.of(event)
                    .filter(other -> other.kind().equals(AlarmBook.SNOOZE)).map(AlarmOutline::ofSnooze)));

    static AlarmOutline of(Alarm alarm, LogbookEvent event) {
        Alarm.Source own = alarm.source();
        Alarm.Source shared = new Alarm.Source(own.kind(), own.rule().intern(), own.sensor().intern(), own.quantity().intern(),
                own.host().intern(), own.channel().intern());
        return new AlarmOutline(event.kind().intern(), event.action() == Edit.Action.PUT, event.timeMs(), alarm.id().intern(), shared,
                alarm.since(), alarm.lastedMs(), alarm.evidence().from(), alarm.evidence().newest().time(),
                alarm.evidence().worst());
    }

    private static AlarmOutline ofSnooze(LogbookEvent event) {
        return new AlarmOutline(AlarmBook.SNOOZE, event.action() == Edit.Action.PUT, event.timeMs(), "", null, 0, 0, 0, 0, Double.NaN);
    }

    /** With its id, its source and its times, but without text and values. */
    Alarm alarm() {
        return new Alarm(id, source, since, lastedMs, new Alarm.Evidence(Double.NaN, Double.NaN, from, new Alarm.Mark(to, 0)), "");
    }
}
