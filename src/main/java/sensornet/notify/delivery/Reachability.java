package sensornet.notify.delivery;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.alarm.Notice;
import sensornet.internal.health.Overdue;
import sensornet.notify.delivery.ChannelState.Due;

/** Whether the group can deliver to anybody. If not, {@code --ping} and {@code dark=} stop, so that a service outside tells. */
final class Reachability {
    /** Two further hosts have had their try by then. */
    private static final long WAIT_MS = Overdue.waitMs(3);

    private final Overdue overdue = new Overdue();
    private boolean isLost;

    /** A group without channels has promised no message. */
    void observe(DeliveryState state, Predicate<String> hushed, StepTimer timer) {
        List<ChannelState> channels = state.channels.values().stream().filter(c -> c.spec.kind() != ChannelSpec.Kind.PING).toList();
        List<ChannelState> stuck = channels.stream().filter(channel -> isStuck(channel, state, hushed, timer)).toList();
        Stream<List<ChannelState>> audiences = stuck.isEmpty() ? Stream.empty()
                : Stream.concat(Stream.of(channels), ofUntoldAlarms(channels, state, hushed));
        List<List<Long>> progress = audiences.filter(audience -> !audience.isEmpty() && stuck.containsAll(audience)).distinct()
                .map(audience -> audience.stream().map(ChannelState::lastSent).toList()).toList();
        isLost = timer.dueOrSchedule(overdue.at(progress, WAIT_MS, timer.now));
    }

    /** The channels of each open alarm that nobody knows of. A channel that its rule leaves out is no help, however well it works. */
    private static Stream<List<ChannelState>> ofUntoldAlarms(List<ChannelState> channels, DeliveryState state, Predicate<String> hushed) {
        return state.alarms.stream().filter(alarm -> !alarm.isTest() && !alarm.isOver() && !hushed.test(alarm.id()))
                .filter(alarm -> channels.stream().noneMatch(channel -> channel.wasTold(alarm)))
                .map(alarm -> channels.stream().filter(channel -> channel.concerns(alarm, state.route(alarm))).toList());
    }

    /** A passing fault that no connection check finds counts only while a message waits: nothing else would show its end. */
    private static boolean isStuck(ChannelState channel, DeliveryState state, Predicate<String> hushed, StepTimer timer) {
        if (channel.failsEverywhere(fault -> fault.isRefusal() || fault.isFoundByCheck())) {
            return true;
        }
        List<Due> due = channel.unsent(state, hushed, timer.now).stream()
                .filter(message -> message.notice().state() != Notice.State.TEST && timer.dueOrSchedule(message.at())).toList();
        return channel.rotation.isFailing() ? !due.isEmpty() : channel.isUrgent(due);
    }

    boolean isLost() {
        return isLost;
    }
}
