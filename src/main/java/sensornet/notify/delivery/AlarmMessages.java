package sensornet.notify.delivery;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import sensornet.alarm.Notice;
import sensornet.alarm.Notice.State;

/**
 * The messages of one alarm or test: raised, the reminders, cleared.
 *
 * @param replaces the messages of the alarm that ended only because this worse one began, or none
 * @param isForgotten it has ended so long ago that its messages are gone. All that is left are reminders of a host that was cut off then
 * @param withCopies for an open alarm with a missing host or a twin, also the messages of the copies that other hosts have raised
 * @param twin the same silence of a sensor, as the other side of a network partition has raised it; null if there is none
 */
record AlarmMessages(List<Seen<Notice>> messages, List<Seen<Notice>> replaces, boolean isForgotten, List<Seen<Notice>> withCopies,
        AlarmMessages twin) {
    /** The end of the one and the beginning of the other are written together. */
    private static final long TOGETHER_MS = 5_000;
    private static final Comparator<Seen<Notice>> ORDER = Comparator.<Seen<Notice>, State>comparing(m -> m.value().state())
            .thenComparingLong(m -> m.value().number());

    /** Oldest first, but of one subject the open alarms last: after a merge an older alarm can be the one that is still true. */
    static List<AlarmMessages> group(List<Seen<Notice>> all, Predicate<String> isOpen) {
        Map<String, List<Seen<Notice>>> byAlarm = new LinkedHashMap<>();
        all.forEach(message -> byAlarm.computeIfAbsent(message.value().alarm(), id -> new ArrayList<>()).add(message));
        Map<String, List<AlarmMessages>> bySubject = new LinkedHashMap<>();
        for (List<Seen<Notice>> messages : byAlarm.values()) {
            messages.sort(ORDER);
            Seen<Notice> first = messages.get(0);
            Notice last = messages.get(messages.size() - 1).value();
            boolean hasOnlyReminders = first.value().state() == State.REMINDER && last.state() == State.REMINDER;
            List<AlarmMessages> ofSubject = bySubject.computeIfAbsent(last.subject(), subject -> new ArrayList<>());
            ofSubject.add(new AlarmMessages(messages, ofSubject.stream()
                    .filter(old -> old.last().value().unresolved() && Math.abs(first.since() - old.last().since()) < TOGETHER_MS)
                    .flatMap(old -> old.messages.stream()).toList(), hasOnlyReminders && !isOpen.test(last.alarm()), messages, null));
        }
        List<AlarmMessages> alarms = new ArrayList<>();
        for (List<AlarmMessages> ofSubject : bySubject.values()) {
            ofSubject.sort(Comparator.comparing(alarm -> !alarm.isOver()));
            List<Seen<Notice>> copies = ofSubject.stream().filter(one -> !one.isOver()).flatMap(one -> one.messages.stream()).toList();
            for (AlarmMessages one : ofSubject) {
                // An alarm that has ended cannot stand for an open one.
                AlarmMessages twin = ofSubject.stream().filter(other -> one.isOver() || !other.isOver())
                        .filter(other -> one.blamesHostFor(other) || other.blamesHostFor(one)).findAny().orElse(null);
                boolean hasCopies = one.missesHost() || (twin != null && !one.isOver());
                alarms.add(new AlarmMessages(one.messages, one.replaces, one.isForgotten, hasCopies ? copies : one.messages, twin));
            }
        }
        return alarms;
    }

    private boolean blamesHostFor(AlarmMessages other) {
        return namesMissingHost() && !other.namesMissingHost() && id().equals(Notice.idForAbsentHost(other.id()));
    }

    private boolean namesMissingHost() {
        return !last().value().details().missing().isEmpty();
    }

    String id() {
        return first().value().alarm();
    }

    Seen<Notice> first() {
        return messages.get(0);
    }

    /** An alarm that gets worse must not put its own escalation off. */
    long unansweredSince() {
        return first().since() - first().value().unansweredMs();
    }

    /** The present state. */
    Seen<Notice> last() {
        return messages.get(messages.size() - 1);
    }

    boolean isTest() {
        return last().value().state() == State.TEST;
    }

    /** Whether it is open, and its cause is that a host is absent. */
    boolean missesHost() {
        return !isOver() && namesMissingHost();
    }

    boolean isOver() {
        return isTest() || isForgotten || last().value().state() == State.CLEARED;
    }

    /** A reminder that a later message, or the end of its alarm, has made pointless. */
    boolean isStale(Seen<Notice> message) {
        return message.value().state() == State.REMINDER && (message != last() || isForgotten);
    }
}
