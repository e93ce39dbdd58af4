package sensornet.monitor.notify.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.domain.health.StallDetector;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.ChannelState.Due;

/**
 * Detects that the group cannot notify its owner: either all channels are stuck, or all channels of an open alarm that nobody has been
 * notified of. The group cannot report that itself. Instead it stops the {@code --ping} requests and the {@code dark=} renewals, so that
 * the external service alerts the owner.
 *
 * <p>For example, the only channel is mail, and the mail server refuses the password. After a minute and a half the pings stop, and the
 * ping service reports the site as down.
 */
final class Reachability {
    /** How long channels must be stuck before the owner counts as unreachable. It lets two other hosts take over and try first. */
    private static final long WAIT_MS = StallDetector.waitMs(3);

    private final StallDetector overdue = new StallDetector();
    private boolean isUnreachable;

    /** Updates whether the owner is unreachable. That is never the case without channels, since no message is then expected. */
    void observe(DeliveryState state, Predicate<String> silenced, StepTimer timer) {
        List<ChannelState> channels = state.channels.values().stream().filter(c -> c.spec.kind() != ChannelSpec.Kind.PING).toList();
        List<ChannelState> stuck = collectStuck(channels, state, silenced, timer);
        Stream<List<ChannelState>> audiences = stuck.isEmpty() ? Stream.empty()
                : Stream.concat(Stream.of(channels), ofUnsentAlarms(channels, state, silenced));
        List<List<Long>> progress = audiences.filter(audience -> !audience.isEmpty() && stuck.containsAll(audience)).distinct()
                .map(audience -> audience.stream().map(ChannelState::lastSentClock).toList()).toList();
        long unreachableAt = overdue.overdueAt(progress, WAIT_MS, timer.now);
        timer.lookAgainAt(unreachableAt);
        isUnreachable = timer.isDue(unreachableAt);
    }

    /** Returns the channels of each open, unreported alarm. Working channels that the alarm's rule excludes do not help. */
    private static Stream<List<ChannelState>> ofUnsentAlarms(List<ChannelState> channels, DeliveryState state, Predicate<String> silenced) {
        return state.alarms.stream().filter(alarm -> !alarm.isTest() && !alarm.isOver() && !silenced.test(alarm.id()))
                .filter(alarm -> channels.stream().noneMatch(channel -> channel.wasNotified(alarm)))
                .map(alarm -> channels.stream().filter(channel -> channel.concerns(alarm, state.route(alarm))).toList());
    }

    private static List<ChannelState> collectStuck(List<ChannelState> channels, DeliveryState state, Predicate<String> silenced,
            StepTimer timer) {
        List<ChannelState> stuck = new ArrayList<>();
        for (ChannelState channel : channels) {
            if (channel.failsEverywhere(fault -> fault.isRefusal() || fault.isFoundByCheck())) {
                stuck.add(channel);
                continue;
            }
            List<Due> unsent = channel.unsent(state, silenced, timer.now).stream()
                    .filter(message -> message.notice().state() != Notice.State.TEST).toList();
            List<Due> due = timer.takeDue(unsent, Due::at);
            if (isStuckWith(due, channel)) {
                stuck.add(channel);
            }
        }
        return stuck;
    }

    /** A transient fault that no check has confirmed counts only while a message waits, since only a send can show its end. */
    private static boolean isStuckWith(List<Due> due, ChannelState channel) {
        return channel.rotation.isFailing() ? !due.isEmpty() : channel.isUrgent(due);
    }

    boolean isUnreachable() {
        return isUnreachable;
    }
}
