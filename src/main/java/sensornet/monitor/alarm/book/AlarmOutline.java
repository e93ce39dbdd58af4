package sensornet.monitor.alarm.book;

import java.util.Optional;
import java.util.Set;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Past;

/**
 * A compact index entry for one logbook event of an alarm. Reports use it to choose the events to read in full. Ten years produce on the
 * order of ten thousand events, so the entry flattens the alarm's evidence and interns its strings.
 *
 * @param kind the kind of the logbook event; {@code isPut} and {@code timeMs} also describe the event
 * @param source null for the removal of a snooze, and for a snooze that is not about a single alarm
 * @param to the time of the newest reading; both this and {@code from} are on the sensor's clock
 */
public record AlarmOutline(String kind, boolean isPut, long timeMs, String id, Alarm.Source source, long since, long lastedMs, long from,
        long to, double worst) {
    /** The index that all queries for past alarms share, so that it is built only once. */
    public static final Past.Index<AlarmOutline> INDEX = new Past.Index<>(
            Set.of(AlarmBook.RAISED, AlarmBook.ACK, AlarmBook.CLEARED, AlarmBook.SNOOZE),
            event -> Alarm.of(event).map(alarm -> of(alarm, event)).or(() -> Optional.of(event)
                    .filter(other -> other.kind().equals(AlarmBook.SNOOZE)).map(AlarmOutline::ofSnooze)));

    public static AlarmOutline of(Alarm alarm, LogbookEvent event) {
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

    /** Returns a partial alarm that has the id, source and times, but no text or values. */
    Alarm alarm() {
        return new Alarm(id, source, since, lastedMs, new Alarm.Evidence(Double.NaN, Double.NaN, from, new Alarm.Mark(to, 0)), "");
    }
}
