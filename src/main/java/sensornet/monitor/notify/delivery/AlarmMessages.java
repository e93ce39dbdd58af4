package sensornet.monitor.notify.delivery;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.notice.Notice.State;

/**
 * The messages of one alarm or test, in order: raised, reminders, cleared.
 *
 * @param replaces the messages of the alarm that this one replaced, for example because the value got worse; empty if there is none
 * @param isForgotten whether the alarm is not open, although no message says that it has ended
 * @param withCopies this alarm's messages. For an open alarm that has a twin or is caused by a missing host, the list also has the messages
 *     of the other open alarms on the same subject, which are duplicates raised by other hosts
 * @param twin the alarm that the other side of a network partition raised for the same silent sensor, or null
 */
record AlarmMessages(List<Seen<Notice>> messages, List<Seen<Notice>> replaces, boolean isForgotten, List<Seen<Notice>> withCopies,
        AlarmMessages twin) {
    /** The maximum time between an alarm's unresolved end and the start of its replacement. Both events are written together. */
    private static final long REPLACE_WINDOW_MS = 5_000;
    /** How long the logbook entry of an alarm may take to follow its first message. */
    private static final long ENTRY_WAIT_MS = 60_000;
    private static final Comparator<Seen<Notice>> ORDER = Comparator.<Seen<Notice>, State>comparing(m -> m.value().state())
            .thenComparingLong(m -> m.value().number());

    /**
     * Groups messages by alarm, oldest subject first. Within a subject the open alarms come last, because after a merge an older alarm can
     * be the one that still applies.
     *
     * @param open the ids of the alarms that the logbook lists as open
     * @param isOpenComplete false if this host may not know of every open alarm
     */
    static List<AlarmMessages> group(List<Seen<Notice>> all, Set<String> open, boolean isOpenComplete, StepTimer timer) {
        Map<String, List<Seen<Notice>>> byAlarm = new LinkedHashMap<>();
        all.forEach(message -> byAlarm.computeIfAbsent(message.value().alarm(), id -> new ArrayList<>()).add(message));
        Map<String, List<AlarmMessages>> bySubject = new LinkedHashMap<>();
        for (List<Seen<Notice>> messages : byAlarm.values()) {
            messages.sort(ORDER);
            Seen<Notice> first = messages.get(0);
            Notice last = messages.getLast().value();
            long forgottenAt = open.contains(last.alarm()) ? StepTimer.NEVER : forgottenAt(first, last, isOpenComplete);
            timer.lookAgainAt(forgottenAt);
            List<AlarmMessages> ofSubject = bySubject.computeIfAbsent(last.subject(), subject -> new ArrayList<>());
            ofSubject.add(new AlarmMessages(messages, ofSubject.stream()
                    .filter(old -> old.last().value().unresolved() && Math.abs(first.since() - old.last().since()) < REPLACE_WINDOW_MS)
                    .flatMap(old -> old.messages.stream()).toList(), timer.isDue(forgottenAt), messages, null));
        }
        List<AlarmMessages> alarms = new ArrayList<>();
        for (List<AlarmMessages> ofSubject : bySubject.values()) {
            ofSubject.sort(Comparator.comparing(alarm -> !alarm.isOver()));
            List<Seen<Notice>> copies = ofSubject.stream().filter(one -> !one.isOver()).flatMap(one -> one.messages.stream()).toList();
            for (AlarmMessages one : ofSubject) {
                // An alarm that has ended cannot be the twin of an open alarm.
                AlarmMessages twin = ofSubject.stream().filter(other -> one.isOver() || !other.isOver())
                        .filter(other -> one.blamesHostFor(other) || other.blamesHostFor(one)).findAny().orElse(null);
                boolean hasCopies = one.isForMissingHost() || (twin != null && !one.isOver());
                alarms.add(new AlarmMessages(one.messages, one.replaces, one.isForgotten, hasCopies ? copies : one.messages, twin));
            }
        }
        return alarms;
    }

    /** Returns the steady time from which the messages of an alarm that is not open count as forgotten. */
    private static long forgottenAt(Seen<Notice> first, Notice last, boolean isOpenComplete) {
        if (last.state() == State.CLEARED || last.state() == State.TEST) {
            return StepTimer.NEVER;
        }
        if (first.value().state() == State.REMINDER) {
            return StepTimer.AT_ONCE; // A partitioned host has written reminders of an alarm that ended long ago.
        }
        // The power may have failed between writing the first message and the alarm.
        return isOpenComplete ? first.at() + ENTRY_WAIT_MS : StepTimer.NEVER;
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

    /**
     * Returns the steady time from which escalation delays count. It includes the wait of any unacknowledged alarm that this one replaced,
     * so that an alarm does not postpone its escalation by getting worse.
     */
    long unansweredSince() {
        return first().since() - first().value().unansweredMs();
    }

    /** Returns the latest message, which gives the alarm's current state. */
    Seen<Notice> last() {
        return messages.getLast();
    }

    boolean isTest() {
        return last().value().state() == State.TEST;
    }

    /** Returns whether the alarm is open and is caused by a missing host. */
    boolean isForMissingHost() {
        return !isOver() && namesMissingHost();
    }

    boolean isOver() {
        return isTest() || isForgotten || last().value().state() == State.CLEARED;
    }

    /** Returns whether the message is a reminder that a later message, or the end of the alarm, has made obsolete. */
    boolean isStale(Seen<Notice> message) {
        return message.value().state() == State.REMINDER && (message != last() || isForgotten);
    }
}
