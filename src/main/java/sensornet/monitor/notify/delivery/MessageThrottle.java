package sensornet.monitor.notify.delivery;

import static sensornet.monitor.notify.message.ServiceAnswer.Quota.RESERVE;
import static sensornet.monitor.notify.message.ServiceAnswer.Quota.SCARCE;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sensornet.base.BoundedMap;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.notice.Notice.State;
import sensornet.monitor.alarm.notice.Reminders;
import sensornet.monitor.notify.delivery.ChannelState.Due;

/**
 * Delays non-urgent messages to people, so that the service's daily quota has room for a new alarm. The reminders of all alarms go out in
 * one batch (a <i>round</i>) per hour, and less often if nobody responds for a long time. Once half of the quota is used, an all-clear
 * waits until its sensor has been in range for a while. A sensor that hovers around its limit then appears to stay in alarm, and its next
 * alarm needs no message of its own.
 */
final class MessageThrottle {
    /** The minimum time between reminder rounds. It is just under an hour, so that a single alarm's hourly reminder is on time. */
    private static final long ROUND_MS = Reminders.EVERY_MS - 30_000;
    private static final int SLOWER_IN_RESERVE = 4;
    private static final int MAX_SUBJECTS = 1_000;

    /** The fraction of today's ntfy quota that is left. It is 1 before the first query, and for other services. */
    double quotaLeft = 1;
    private long lastRound = Long.MIN_VALUE;
    /** The steady time at which each alarm was last seen acknowledged or snoozed, by id. Kept until its next message is sent. */
    private Map<String, Long> silencedAt = Map.of();
    /** The steady time at which people were last notified, by alarm subject. */
    private final Map<String, Long> notifiedAt = BoundedMap.of(MAX_SUBJECTS);

    /** The last alarm or reminder sent, by subject. It is kept here because the logbook drops a reminder when its alarm ends. */
    private final Map<String, Notice> lastSent = BoundedMap.of(MAX_SUBJECTS);
    private Set<String> subjectsInAlarm = Set.of();

    /** Updates the throttle from the messages that any host has sent. Every host does this, since it may get the turn later. */
    void observe(DeliveryState state, ChannelState channel, Predicate<String> silenced, long now) {
        Map<String, Long> stillSilenced = new HashMap<>();
        for (AlarmMessages alarm : state.alarms) {
            long sentAt = channel.sentAt(alarm.last());
            alarm.messages().stream().filter(message -> channel.sentAt(message) != Long.MIN_VALUE)
                    .forEach(message -> noteSent(message.value(), channel.sentAt(message)));
            if (alarm.last().value().state() == State.REMINDER) {
                lastRound = Math.max(lastRound, sentAt);
            }
            long lastSilenced = silenced.test(alarm.id()) ? now : silencedAt.getOrDefault(alarm.id(), Long.MIN_VALUE);
            if (lastSilenced > Long.MIN_VALUE && lastSilenced >= sentAt) {
                stillSilenced.put(alarm.id(), lastSilenced);
            }
        }
        silencedAt = stillSilenced;
        subjectsInAlarm = state.subjectsInAlarm;
    }

    /** Returns whether the alarm was acknowledged or snoozed since its last message. The end of a snooze has a reminder of its own. */
    boolean wasSilenced(String alarm) {
        return silencedAt.containsKey(alarm);
    }

    private void noteSent(Notice notice, long sentAt) {
        String subject = notice.subject();
        boolean isNewest = notifiedAt.merge(subject, sentAt, Math::max) == sentAt;
        if (isNewest && notice.state() != State.CLEARED) {
            lastSent.put(subject, notice);
        }
    }

    /** Returns the messages that may be sent now. A subject's messages go together, so that the last shows its current state. */
    List<Due> admit(List<Due> due, StepTimer timer) {
        Map<String, List<Due>> bySubject = new LinkedHashMap<>();
        due.forEach(message -> bySubject.computeIfAbsent(message.notice().subject(), subject -> new ArrayList<>()).add(message));
        // All messages about the end of a network outage wait for each other, since they are sent as one notification.
        long outageAt = bySubject.values().stream().filter(MessageThrottle::endsOutage)
                .mapToLong(this::earliest).max().orElse(Long.MIN_VALUE);
        return timer.takeDue(bySubject.values(), ofSubject -> endsOutage(ofSubject) ? outageAt : earliest(ofSubject)).stream()
                .flatMap(List::stream).toList();
    }

    private static boolean endsOutage(List<Due> ofSubject) {
        return !ofSubject.getLast().notice().details().outage().isEmpty();
    }

    /** Returns whether the messages raise a new alarm on some subject and leave it open. Such messages are never throttled. */
    static boolean hasNewAlarm(List<Due> due) {
        return due.stream().map(Due::notice).collect(Collectors.groupingBy(Notice::subject)).values().stream()
                .anyMatch(notices -> notices.get(0).state() == State.RAISED && notices.getLast().state() != State.CLEARED);
    }

    private long earliest(List<Due> ofSubject) {
        long pause = quotaLeft < RESERVE ? SLOWER_IN_RESERVE * ROUND_MS : ROUND_MS;
        List<Notice> notices = ofSubject.stream().map(Due::notice).toList();
        // Never delay a message that follows a snooze or an acknowledgement, or that ends an alarm unresolved.
        if (notices.stream().anyMatch(notice -> notice.unresolved() || wasSilenced(notice.alarm()))) {
            return Long.MIN_VALUE;
        }
        if (notices.stream().allMatch(this::isOutdatedAllClear)) {
            return Long.MAX_VALUE;
        }
        if (quotaLeft < SCARCE && notices.stream().anyMatch(this::isWorseThanLastSent)) {
            return Long.MIN_VALUE;
        }
        if (notices.stream().allMatch(notice -> notice.state() == State.REMINDER)) {
            return ofSubject.stream().anyMatch(this::beginsRound) ? lastRound + pause : Long.MAX_VALUE;
        }
        if (quotaLeft >= SCARCE) {
            return Long.MIN_VALUE;
        }
        Due last = ofSubject.getLast();
        boolean isOver = last.notice().state() == State.CLEARED;
        long again = notifiedAt.getOrDefault(last.notice().subject(), Long.MIN_VALUE) + pause;
        if (notices.get(0).state() == State.CLEARED) { // The recipient still believes that the alarm is open.
            return isOver ? last.at() + pause : Math.max(again, lastRound + pause);
        }
        return isOver ? again : Long.MIN_VALUE;
    }

    /**
     * Returns whether the notice is an all-clear for a subject that is in alarm again. It would be misleading, because an escalation
     * channel learns of the new alarm only after its delay, or never.
     */
    private boolean isOutdatedAllClear(Notice notice) {
        return notice.state() == State.CLEARED && subjectsInAlarm.contains(notice.subject());
    }

    private boolean isWorseThanLastSent(Notice notice) {
        Notice previous = lastSent.get(notice.subject());
        return previous != null && notice.state() != State.CLEARED && notice.isStepWorseThan(previous);
    }

    /**
     * Returns whether the reminder may start a round. When rounds are several hours apart, they wait for a fresh reminder so that its value
     * is current. A host that started after the last round does not know its time, and uses the reminder's number instead.
     */
    private boolean beginsRound(Due reminder) {
        long number = reminder.notice().number();
        long oneIn = Reminders.oneIn(number);
        if (oneIn == 1 || lastRound == Long.MIN_VALUE) {
            return number % oneIn == 0;
        }
        return reminder.at() >= lastRound + (oneIn - 1) * Reminders.EVERY_MS + ROUND_MS;
    }

    /** On a low quota, counts a batch with both an all-clear and a new alarm (a flapping sensor) as a reminder round. */
    void sent(List<Notice> notices, long now) {
        if (quotaLeft < SCARCE && notices.stream().anyMatch(notice -> notice.state() == State.CLEARED)
                && notices.stream().anyMatch(notice -> notice.state() == State.RAISED) && now >= lastRound + ROUND_MS) {
            lastRound = now;
        }
    }
}
