package sensornet.notify.delivery;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.alarm.Notice;
import sensornet.alarm.Notice.State;

/** The messages of one alarm or test: raised, the reminders, cleared. */
record AlarmMessages(List<Seen<Notice>> messages) {
    private static final Comparator<Seen<Notice>> ORDER = Comparator.<Seen<Notice>, State>comparing(m -> m.value().state())
            .thenComparingLong(m -> m.value().number());

    /** Oldest first, but of one subject the open alarms last: after a merge an older alarm can be the one that is still true. */
    static List<AlarmMessages> group(List<Seen<Notice>> all) {
        Map<String, List<Seen<Notice>>> byAlarm = new LinkedHashMap<>();
        all.forEach(message -> byAlarm.computeIfAbsent(message.value().alarm(), id -> new ArrayList<>()).add(message));
        Map<String, List<AlarmMessages>> bySubject = new LinkedHashMap<>();
        for (List<Seen<Notice>> messages : byAlarm.values()) {
            messages.sort(ORDER);
            bySubject.computeIfAbsent(messages.get(0).value().subject(), subject -> new ArrayList<>()).add(new AlarmMessages(messages));
        }
        List<AlarmMessages> alarms = new ArrayList<>();
        for (List<AlarmMessages> ofSubject : bySubject.values()) {
            ofSubject.sort(Comparator.comparing(alarm -> !alarm.isOver()));
            alarms.addAll(ofSubject);
        }
        return alarms;
    }

    Seen<Notice> first() {
        return messages.get(0);
    }

    /** The present state. */
    Seen<Notice> last() {
        return messages.get(messages.size() - 1);
    }

    boolean isTest() {
        return last().value().state() == State.TEST;
    }

    boolean isOver() {
        return isTest() || last().value().state() == State.CLEARED;
    }

    /** A reminder that a later message has made pointless. */
    boolean isStale(Seen<Notice> message) {
        return message.value().state() == State.REMINDER && message != last();
    }
}
