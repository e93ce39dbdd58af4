package sensornet.notify.delivery;

import static sensornet.internal.message.ServiceAnswer.Quota.RESERVE;
import static sensornet.internal.message.ServiceAnswer.Quota.SCARCE;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sensornet.alarm.Notice;
import sensornet.alarm.Notice.State;
import sensornet.alarm.Reminders;
import sensornet.base.BoundedMap;
import sensornet.notify.delivery.ChannelState.Due;

/**
 * Holds back messages to people that can wait, so that the daily quota of the service has room for a new alarm. The reminders of all alarms
 * go out together in one round an hour, and less often once nobody has answered for long. Once half of the quota is used, an all-clear
 * waits until its sensor has been calm for a while. A sensor that hovers around its limit then stays in alarm for the reader, and its next
 * alarm needs no message of its own.
 */
final class MessageThrottle {
    /** Just under an hour, so that the hourly reminder of a single alarm does not wait. */
    private static final long ROUND_MS = Reminders.EVERY_MS - 30_000;
    private static final int SLOWER_IN_RESERVE = 4;
    private static final int MAX_SUBJECTS = 1_000;

    /** The share of today's quota that is left; 1 for a service without one. */
    double quotaLeft = 1;
    private long lastRound = Long.MIN_VALUE;
    /** When each open alarm was last seen hushed, until its next reminder. */
    private Map<String, Long> hushedAt = Map.of();
    /** When people last heard of each subject. */
    private final Map<String, Long> toldAt = BoundedMap.of(MAX_SUBJECTS);

    /** The last bad value that people heard of each subject. The logbook forgets a reminder when its alarm ends. */
    private final Map<String, Notice> lastHeard = BoundedMap.of(MAX_SUBJECTS);
    private Set<String> subjectsInAlarm = Set.of();

    /** Every host follows what was sent, since the turn may come to it. */
    void observe(DeliveryState state, ChannelState channel, Predicate<String> hushed, long now) {
        Map<String, Long> stillHushed = new HashMap<>();
        for (AlarmMessages alarm : state.alarms) {
            long sentAt = channel.sentAt(alarm.last());
            alarm.messages().stream().filter(message -> channel.sentAt(message) != Long.MIN_VALUE)
                    .forEach(message -> noteHeard(message.value(), channel.sentAt(message)));
            if (alarm.last().value().state() == State.REMINDER) {
                lastRound = Math.max(lastRound, sentAt);
            }
            long lastHushed = hushed.test(alarm.id()) ? now : hushedAt.getOrDefault(alarm.id(), Long.MIN_VALUE);
            if (lastHushed > Long.MIN_VALUE && lastHushed >= sentAt) {
                stillHushed.put(alarm.id(), lastHushed);
            }
        }
        hushedAt = stillHushed;
        subjectsInAlarm = state.subjectsInAlarm;
    }

    /** Returns whether the alarm was acknowledged or snoozed since its last message. The end of a snooze has a reminder of its own. */
    boolean wasHushed(String alarm) {
        return hushedAt.containsKey(alarm);
    }

    private void noteHeard(Notice notice, long sentAt) {
        String subject = notice.subject();
        boolean isNewest = toldAt.merge(subject, sentAt, Math::max) == sentAt;
        if (isNewest && notice.state() != State.CLEARED) {
            lastHeard.put(subject, notice);
        }
    }

    /** Those that may go now. The messages of one subject go together, so that the last word is its present state. */
    List<Due> admit(List<Due> due, StepTimer timer) {
        Map<String, List<Due>> bySubject = new LinkedHashMap<>();
        due.forEach(message -> bySubject.computeIfAbsent(message.notice().subject(), subject -> new ArrayList<>()).add(message));
        // The ends of a network outage wait for each other, since they are one message.
        long outageAt = bySubject.values().stream().filter(MessageThrottle::endsOutage)
                .mapToLong(this::earliest).max().orElse(Long.MIN_VALUE);
        return timer.takeDue(bySubject.values(), ofSubject -> endsOutage(ofSubject) ? outageAt : earliest(ofSubject)).stream()
                .flatMap(List::stream).toList();
    }

    private static boolean endsOutage(List<Due> ofSubject) {
        return !ofSubject.get(ofSubject.size() - 1).notice().details().outage().isEmpty();
    }

    /** Whether they put a subject in alarm that was not. That never waits. */
    static boolean hasNewAlarm(List<Due> due) {
        return due.stream().map(Due::notice).collect(Collectors.groupingBy(Notice::subject)).values().stream()
                .anyMatch(notices -> notices.get(0).state() == State.RAISED && notices.get(notices.size() - 1).state() != State.CLEARED);
    }

    private long earliest(List<Due> ofSubject) {
        long pause = quotaLeft < RESERVE ? SLOWER_IN_RESERVE * ROUND_MS : ROUND_MS;
        List<Notice> notices = ofSubject.stream().map(Due::notice).toList();
        // What follows a snooze or an acknowledgement is always news.
        if (notices.stream().anyMatch(notice -> notice.unresolved() || wasHushed(notice.alarm()))) {
            return Long.MIN_VALUE;
        }
        if (notices.stream().allMatch(this::isOvertakenAllClear)) {
            return Long.MAX_VALUE;
        }
        if (quotaLeft < SCARCE && notices.stream().anyMatch(this::isWorseThanLastHeard)) {
            return Long.MIN_VALUE;
        }
        if (notices.stream().allMatch(notice -> notice.state() == State.REMINDER)) {
            return ofSubject.stream().anyMatch(this::beginsRound) ? lastRound + pause : Long.MAX_VALUE;
        }
        if (quotaLeft >= SCARCE) {
            return Long.MIN_VALUE;
        }
        Due last = ofSubject.get(ofSubject.size() - 1);
        boolean isOver = last.notice().state() == State.CLEARED;
        long again = toldAt.getOrDefault(last.notice().subject(), Long.MIN_VALUE) + pause;
        if (notices.get(0).state() == State.CLEARED) { // the reader takes it to be in alarm
            return isOver ? last.at() + pause : Math.max(again, lastRound + pause);
        }
        return isOver ? again : Long.MIN_VALUE;
    }

    /** A deputy hears of the next alarm only after her delay, or never. Until that has ended too, "All clear" would be untrue. */
    private boolean isOvertakenAllClear(Notice notice) {
        return notice.state() == State.CLEARED && subjectsInAlarm.contains(notice.subject());
    }

    private boolean isWorseThanLastHeard(Notice notice) {
        Notice heard = lastHeard.get(notice.subject());
        return heard != null && notice.state() != State.CLEARED && notice.isStepWorseThan(heard);
    }

    /**
     * A slow round waits for a fresh reminder, so that its value is the present one. A host that has started since the last round does not
     * know when that was, and goes by the number.
     */
    private boolean beginsRound(Due reminder) {
        long number = reminder.notice().number();
        long oneIn = Reminders.oneIn(number);
        if (oneIn == 1 || lastRound == Long.MIN_VALUE) {
            return number % oneIn == 0;
        }
        return reminder.at() >= lastRound + (oneIn - 1) * Reminders.EVERY_MS + ROUND_MS;
    }

    /** The news of hovering sensors counts as a round too. */
    void sent(List<Notice> notices, long now) {
        if (quotaLeft < SCARCE && notices.stream().anyMatch(notice -> notice.state() == State.CLEARED)
                && notices.stream().anyMatch(notice -> notice.state() == State.RAISED) && now >= lastRound + ROUND_MS) {
            lastRound = now;
        }
    }
}
