package sensornet.notify.delivery;

import java.util.List;
import java.util.function.Predicate;
import sensornet.alarm.Notice;
import sensornet.internal.duty.Overdue;
import sensornet.notify.delivery.ChannelState.Due;

/** Whether the group can deliver to anybody. If not, {@code --ping} and {@code dark=} stop, so that a service outside tells. */
final class Reach {
    /** Two further hosts have had their try by then. */
    private static final long WAIT_MS = Overdue.waitMs(3);

    private final Overdue overdue = new Overdue();
    private boolean isLost;

    /** A group without channels has promised no message. */
    void observe(DeliveryState state, Predicate<String> hushed, Wake wake) {
        List<ChannelState> channels = state.channels.values().stream().filter(c -> c.spec.kind() != ChannelSpec.Kind.PING).toList();
        boolean areStuck = !channels.isEmpty() && channels.stream().allMatch(channel -> isStuck(channel, state, hushed, wake));
        List<Long> progress = channels.stream().map(ChannelState::lastSent).toList();
        isLost = wake.hasCome(overdue.at(areStuck ? List.of(progress) : List.of(), WAIT_MS, wake.now));
    }

    /** A failure that passes by itself counts only while a message waits: nothing else would show its end. */
    private static boolean isStuck(ChannelState channel, DeliveryState state, Predicate<String> hushed, Wake wake) {
        if (!channel.isRunning() || channel.rota.failure().broken() && channel.rota.failure().holdMs() == 0) {
            return true;
        }
        List<Due> due = channel.unsent(state, hushed, wake.now).stream()
                .filter(message -> message.notice().state() != Notice.State.TEST && wake.hasCome(message.at())).toList();
        return channel.rota.isFailing() ? !due.isEmpty() : channel.isUrgent(due);
    }

    boolean isLost() {
        return isLost;
    }
}
