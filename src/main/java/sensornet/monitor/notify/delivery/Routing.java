package sensornet.monitor.notify.delivery;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import sensornet.base.text.MessageText;
import sensornet.base.text.UserText;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.delivery.SendResult.Verdict;

/**
 * Decides which channels get a message. A rule may name its channels; if it names none, the message is for all of them.
 *
 * <p>If no running host has a channel that the rule names, other channels get the message in its place, with a note that says why. For
 * example, a rule names only {@code boss}, and the one host with that channel is switched off. Then the lab's ntfy topic gets the alarm.
 * {@link Rank} says which channels are chosen to stand in.
 */
final class Routing {
    /** How long stand-in channels wait, so that a host that is only restarting can still send its own messages. */
    private static final long RESTART_MS = 10_000;

    private final Collection<ChannelState> channels;
    private final List<Seen<SendRecord>> records;
    private final Set<String> sentAnywhere = new HashSet<>();

    /**
     * @param named the channels that the message is addressed to, whether or not a running host has them
     * @param lost the addressed names that no running host has. The {@code standIns} are notified instead, after {@code graceMs}
     * @param delivered the keys of the messages that the lost channels had already received
     */
    record Route(List<ChannelState> named, List<String> lost, List<ChannelState> standIns, long graceMs, Set<String> delivered) {

        /**
         * Returns the channel's effective delay in milliseconds. A {@link Person}'s delay lets the owner respond first. So if the alarm
         * goes only to people's channels, the one with the shortest delay is notified at once. A {@code --notify} channel keeps its
         * {@code after=}, since it may be a siren.
         */
        long delayOf(ChannelState channel) {
            boolean isFirst = named.stream().allMatch(other -> other.isPerson
                    && (other.spec.delayMs() >= channel.spec.delayMs() || !other.isRunning()));
            return isFirst ? 0 : channel.spec.delayMs();
        }

        /** Returns the message with a note that explains why a stand-in channel gets it. */
        Notice explained(Notice n) {
            String note = MessageText.line(" (The rule has lost its channel " + String.join(", ", lost) + ": no running host has it.)",
                    300);
            return n.withNote(note);
        }
    }

    /** The order of preference for channels that replace a lost channel. People come before programs, which may be sirens. */
    private enum Rank {
        PEOPLE, ESCALATION_TO_PEOPLE, PROGRAM, ESCALATION_TO_PROGRAM
    }

    Routing(Collection<ChannelState> channels, List<Seen<SendRecord>> records) {
        this.channels = channels.stream().filter(channel -> channel.spec.kind() != Kind.PING).toList();
        this.records = records;
        records.stream().map(Seen::value).filter(record -> record.verdict() == Verdict.SENT)
                .forEach(record -> sentAnywhere.addAll(record.keys()));
    }

    /** Returns whether any channel has received the message. */
    boolean isSentAnywhere(Seen<Notice> message) {
        return sentAnywhere.contains(message.key());
    }

    /** @param to comma-separated channel names, or empty for all channels */
    Route route(String to) {
        List<String> names = UserText.list(to);
        List<ChannelState> named = channels.stream().filter(c -> names.isEmpty() || c.names().stream().anyMatch(names::contains)).toList();
        List<String> lost = names.stream().filter(n -> named.stream().noneMatch(c -> c.isRunning() && c.names().contains(n))).toList();
        if (lost.isEmpty()) {
            return new Route(named, lost, List.of(), 0, Set.of());
        }
        Set<String> delivered = new HashSet<>();
        records.stream().map(Seen::value).filter(record -> record.verdict() == Verdict.SENT && (lost.contains(record.channel())
                || lost.contains(record.channel().replaceFirst("(#\\d+|-[0-9a-f]{6})$", "")))).forEach(r -> delivered.addAll(r.keys()));
        return new Route(named, lost, standIns(named), named.stream().allMatch(ChannelState::isRunning) ? 0 : RESTART_MS, delivered);
    }

    /** Returns the running channels of the best rank, or none if the message is already addressed to one of them. */
    private List<ChannelState> standIns(List<ChannelState> named) {
        Rank best = channels.stream().filter(ChannelState::isRunning).map(Routing::rank).min(Comparator.naturalOrder()).orElse(Rank.PEOPLE);
        List<ChannelState> fittest = channels.stream().filter(channel -> channel.isRunning() && rank(channel) == best).toList();
        return fittest.stream().anyMatch(named::contains) ? List.of() : fittest;
    }

    private static Rank rank(ChannelState channel) {
        boolean isEscalation = channel.spec.delayMs() > 0;
        if (channel.traits.isReadByPeople()) {
            return isEscalation ? Rank.ESCALATION_TO_PEOPLE : Rank.PEOPLE;
        }
        return isEscalation ? Rank.ESCALATION_TO_PROGRAM : Rank.PROGRAM;
    }
}
