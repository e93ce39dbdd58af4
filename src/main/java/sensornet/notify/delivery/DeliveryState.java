package sensornet.notify.delivery;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import sensornet.alarm.Notice;
import sensornet.logbook.Roster;
import sensornet.notify.ChannelHealth;
import sensornet.notify.Receipt;

/** Channels, messages and their records at one moment. Nothing changes it once it is made, so any thread may read it. */
public final class DeliveryState {
    final Roster roster;
    final List<Seen<ChannelOffer>> offers;
    final List<Seen<Turn>> turns;
    final List<Seen<SendRecord>> records;
    final List<AlarmMessages> alarms;
    final Map<String, ChannelState> channels = new TreeMap<>();

    DeliveryState(Roster roster, List<Seen<ChannelOffer>> offers, List<Seen<Turn>> turns, List<Seen<Notice>> messages,
            List<Seen<SendRecord>> records) {
        this.roster = roster;
        this.offers = offers;
        this.turns = turns;
        this.records = records;
        alarms = AlarmMessages.group(messages);
        // Where hosts differ on a channel's kind or delay, the latest start decides.
        for (Seen<ChannelOffer> offer : offers) {
            offer.value().channels().forEach((id, entry) -> channels.put(id, new ChannelState(entry.spec())));
        }
        for (Seen<ChannelOffer> offer : offers) {
            offer.value().channels().forEach((id, entry) -> {
                ChannelState channel = channels.get(id);
                channel.firstClock = Math.min(channel.firstClock, entry.firstClock());
                if (isRunning(offer.host())) {
                    channel.hosts.add(offer);
                }
            });
        }
        turns.stream().filter(turn -> channels.containsKey(turn.key())).forEach(turn -> channels.get(turn.key()).turn = turn);
        records.stream().filter(r -> channels.containsKey(r.value().channel())).forEach(r -> channels.get(r.value().channel()).add(r));
    }

    /** Before anything is known. */
    public static DeliveryState empty() {
        return new DeliveryState(Roster.outside(""), List.of(), List.of(), List.of(), List.of());
    }

    boolean isRunning(String host) {
        return host.equals(roster.self()) || roster.keepers().contains(host);
    }

    /** What a rule may say after {@code to}, also for hosts that are away. */
    public Set<String> channelNames() {
        Set<String> names = new TreeSet<>();
        channels.values().stream().map(channel -> channel.spec).filter(spec -> spec.kind() != ChannelSpec.Kind.PING)
                .forEach(spec -> Collections.addAll(names, spec.name(), spec.id()));
        return names;
    }

    /** Every channel and ping, by name. */
    public List<ChannelHealth> health(Predicate<String> hushed, long now) {
        return channels.values().stream()
                .map(channel -> channel.health((int) channel.unsent(alarms, hushed, now).stream().filter(due -> due.at() <= now).count()))
                .toList();
    }

    /** One for each channel that the message is for; none if there is no such message. */
    public List<Receipt> receipts(String key) {
        for (AlarmMessages alarm : alarms) {
            for (Seen<Notice> message : alarm.messages()) {
                if (message.key().equals(key)) {
                    return channels.values().stream().filter(c -> c.concerns(alarm)).map(c -> c.receipt(message.value())).toList();
                }
            }
        }
        return List.of();
    }
}
