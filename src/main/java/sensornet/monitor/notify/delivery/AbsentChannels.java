package sensornet.monitor.notify.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sensornet.monitor.alarm.book.AlarmRecords;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * Remembers the channels of an absent host with {@code --keep-data} for seven days after its {@link ChannelOffer} is removed. In a network
 * partition each side removes the other's offers, so the merged group would otherwise forget its channels and their queued messages. The
 * absent host may also be the only one with {@code dark=}.
 *
 * <p>The offer itself cannot stay. A channel that the owner removes meanwhile would then count as lost.
 */
final class AbsentChannels {
    /** The logbook kind of one channel of one host. The key is the host id and the channel id, separated by a space. */
    private static final String KIND = "notify.absent";
    private static final String DROPPED = "dropped";

    /** @param isDropped whether the owner has since removed the channel from another host. It then counts only while an offer has it */
    private record Remembered(ChannelOffer.Entry entry, boolean isDropped) {
        String id() {
            return entry.spec().id();
        }

        Edit edit(String host) {
            return Edit.put(KIND, key(host, entry), Map.of("c0", entry.encoded(), DROPPED, Boolean.toString(isDropped)));
        }
    }

    private final Logbook logbook;
    private final KindReader<Remembered> reader = new KindReader<>(KIND, event -> ChannelOffer.entries(event).findFirst()
            .map(entry -> new Remembered(entry, Boolean.parseBoolean(event.field(DROPPED)))));
    private List<Seen<Remembered>> remembered = List.of();

    AbsentChannels(Logbook logbook) {
        this.logbook = logbook;
    }

    /** Reads the remembered channels. Call this after reading the offers, because an offer is removed after its channels are remembered. */
    List<ChannelOffer.Entry> read(List<Seen<ChannelOffer>> offers, long now) {
        remembered = reader.read(logbook, now, 0, false);
        return remembered.stream().filter(channel -> logbook.get(ChannelOffer.KIND, hostOf(channel)).isEmpty()).map(Seen::value)
                .filter(channel -> !channel.isDropped() || offers.stream().anyMatch(offer -> has(offer, channel.id())))
                .map(Remembered::entry).toList();
    }

    /** Returns the edits that remember an absent host's channels, except those that {@link #followChanges} has written since its offer. */
    List<Edit> remember(Seen<ChannelOffer> offer) {
        String host = offer.host();
        if (!AlarmRecords.isExpectedBack(logbook, host)) {
            return List.of();
        }
        return logbook.get(ChannelOffer.KIND, host).stream().flatMap(ChannelOffer::entries)
                .filter(entry -> logbook.get(KIND, key(host, entry)).map(LogbookEvent::clock).orElse(0L) < offer.clock())
                .map(entry -> new Remembered(entry, false).edit(host)).toList();
    }

    /** Returns the edits that apply to absent hosts what the owner has removed from this host: a channel, or its {@code dark=}. */
    List<Edit> followChanges(ChannelOffer former, Map<String, ChannelOffer.Entry> current, DeliveryState state) {
        List<Edit> edits = new ArrayList<>();
        former.channels().forEach((id, before) -> {
            ChannelOffer.Entry after = current.get(id);
            Stream<Seen<Remembered>> copies = remembered.stream().filter(channel -> channel.value().id().equals(id));
            if (after == null) {
                copies.forEach(copy -> edits.add(new Remembered(copy.value().entry(), true).edit(hostOf(copy))));
            } else if (before.traits().darkMs() > 0 && after.traits().darkMs() == 0) {
                copies.forEach(copy -> edits.add(Edit.remove(KIND, copy.key())));
                // A host that has only just left still has its offer, which would be remembered with the option.
                state.offers.stream().filter(offer -> !state.isRunning(offer.host()) && has(offer, id))
                        .forEach(offer -> edits.add(new Remembered(after, false).edit(offer.host())));
            }
        });
        return edits;
    }

    /** Returns the edits that forget the channels of a host that is back. Call this only once its offer is up to date. */
    List<Edit> forgetHost(String host) {
        return remembered.stream().filter(channel -> hostOf(channel).equals(host))
                .map(channel -> Edit.remove(KIND, channel.key())).toList();
    }

    /** Returns the edits that forget a channel after seven days, or as soon as its host is retired. */
    List<Edit> sweep(StepTimer timer) {
        return timer.takeDue(remembered, this::expiresAt).stream().map(channel -> Edit.remove(KIND, channel.key())).toList();
    }

    private long expiresAt(Seen<Remembered> channel) {
        return AlarmRecords.isExpectedBack(logbook, hostOf(channel)) ? channel.at() + DeliveryCleanup.GIVE_UP_MS : StepTimer.AT_ONCE;
    }

    private static boolean has(Seen<ChannelOffer> offer, String id) {
        return offer.value().channels().containsKey(id);
    }

    private static String key(String host, ChannelOffer.Entry entry) {
        return host + " " + entry.spec().id();
    }

    private static String hostOf(Seen<Remembered> channel) {
        return channel.key().split(" ")[0];
    }
}
