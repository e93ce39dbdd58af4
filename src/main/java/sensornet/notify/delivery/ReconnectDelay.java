package sensornet.notify.delivery;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import sensornet.alarm.Notice;
import sensornet.alarm.Notice.State;
import sensornet.notify.delivery.ChannelState.Due;

/**
 * Holds back what a host believes only because it was cut off: that the others are missing, and that an old alarm still needs its
 * reminder, repeat or escalation. When its network returns, the channel may answer a moment before the other hosts do. A sensor's alarm
 * never waits here until a person has been notified of it.
 *
 * <p>A host learns that its network is back only by trying. So once a message of a lone host has failed, connection checks do the trying,
 * and each one that fails prolongs the wait.
 */
final class ReconnectDelay {
    private static final long AFTER_FAILURE_MS = 30_000;
    /** With a check that takes 10 s to time out, this still leaves the hosts 10 s to meet. */
    private static final long CHECK_MS = 10_000;
    /** Then a message is tried again, since a relay may fail the check and still take messages. */
    private static final long LONGEST_MS = 300_000;
    /** Longer than the watcher takes to end the alarms of hosts that have met. */
    private static final long AFTER_MEETING_MS = 25_000;

    private DeliveryState state = DeliveryState.empty();
    private long metAt = StepTimer.AT_ONCE;
    private long triedAt;
    private long cutOffUntil = StepTimer.AT_ONCE;
    private long checkAt = StepTimer.NEVER;

    void observe(DeliveryState next, long now) {
        if (!state.roster.members().containsAll(next.roster.members())) {
            metAt = now;
        }
        state = next;
    }

    void messageEnded(SendResult result, long now) {
        triedAt = now;
        noteResult(result, now);
    }

    void checkEnded(SendResult result, long now) {
        if (checkAt == StepTimer.NEVER) {
            return;
        }
        noteResult(result, now);
        if (!result.isSent() && now >= triedAt + LONGEST_MS) {
            // Right after a failed check, the network is least likely to have just returned.
            cutOffUntil = now;
            checkAt = StepTimer.NEVER;
        }
    }

    private void noteResult(SendResult result, long now) {
        boolean isAlone = state.roster.members().size() == 1 && state.missesHosts();
        checkAt = StepTimer.NEVER;
        if (isAlone && result.verdict() == SendResult.Verdict.FAILED && !result.isTooMany()) {
            cutOffUntil = now + AFTER_FAILURE_MS;
            checkAt = now + CHECK_MS;
        }
    }

    /** When the connection has to be checked for the sake of this wait. */
    long checkAt() {
        return checkAt;
    }

    /** Returns those that need not wait, and asks for a step for the rest. */
    List<Due> admit(List<Due> due, ChannelSpec channel, StepTimer timer) {
        Set<String> newAlarms = due.stream().map(Due::notice).filter(notice -> notice.state() == State.RAISED).map(Notice::alarm)
                .collect(Collectors.toCollection(HashSet::new));
        if (channel.delayMs() > 0 && !newAlarms.isEmpty()) {
            state.alarms.stream().filter(alarm -> !alarm.isOver() && wasPersonNotified(alarm)).map(AlarmMessages::id)
                    .forEach(newAlarms::remove);
        }
        return timer.takeDue(due, message -> endsAt(message.notice(), newAlarms));
    }

    private boolean wasPersonNotified(AlarmMessages alarm) {
        return state.channels.values().stream().anyMatch(channel -> channel.traits.isReadByPeople() && channel.wasTold(alarm));
    }

    private long endsAt(Notice notice, Set<String> newAlarms) {
        long ofCutOff = state.missesHosts() ? cutOffUntil : StepTimer.AT_ONCE;
        if (!notice.details().missing().isEmpty()) {
            // After a meeting they wait for each other, so that one message tells of the whole outage.
            return Math.max(ofCutOff, state.callsAMemberMissing() ? metAt + AFTER_MEETING_MS : StepTimer.AT_ONCE);
        }
        boolean isOfOpenAlarm = notice.state() == State.RAISED || notice.state() == State.REMINDER;
        return isOfOpenAlarm && !newAlarms.contains(notice.alarm()) ? ofCutOff : StepTimer.AT_ONCE;
    }
}
