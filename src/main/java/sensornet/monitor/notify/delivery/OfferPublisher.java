package sensornet.monitor.notify.delivery;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookFullException;

/** Publishes this host's {@link ChannelOffer} in the logbook at startup, and again if the offer is removed. */
final class OfferPublisher {
    private final Logbook logbook;
    private final Map<String, LocalChannel> options;
    private final LostChannels lost;
    private final AbsentChannels absent;
    /**
     * The logical clock at which the group first had each channel, by id. In a long network partition each side removes the other's offers,
     * so none is left afterwards. If the channel then counted as new, it would miss the alarms that ended during the partition.
     */
    private final Map<String, Long> firstClocks = new HashMap<>();
    private long clock;
    private long nextOfferAt = Long.MIN_VALUE;

    OfferPublisher(Logbook logbook, Map<String, LocalChannel> options, LostChannels lost, AbsentChannels absent) {
        this.logbook = logbook;
        this.options = options;
        this.lost = lost;
        this.absent = absent;
    }

    /** Returns the logical clock of this host's offer, or 0 before it is written. */
    long clock() {
        return clock;
    }

    /** Writes this host's offer to the logbook, unless the logbook is up to date. Returns whether it wrote. */
    boolean write(DeliveryState state, DeliveryWriter writer, StepTimer timer) {
        String self = state.roster.self();
        options.keySet().stream().filter(state.channels::containsKey).forEach(id -> firstClocks.put(id, state.channels.get(id).firstClock));
        Optional<Seen<ChannelOffer>> known = state.offers.stream().filter(o -> o.key().equals(self)).findFirst();
        boolean current = options.isEmpty() ? known.isEmpty() : known.isPresent() && known.get().clock() == clock;
        if (current) {
            writer.append(absent.forgetHost(self), timer);
            return false;
        }
        if (!timer.isDue(nextOfferAt)) {
            timer.lookAgainAt(nextOfferAt);
            return false;
        }
        nextOfferAt = timer.now + Delivery.FULL_RETRY_MS;
        Map<String, ChannelOffer.Entry> entries = new LinkedHashMap<>();
        options.forEach((id, local) -> entries.put(id, new ChannelOffer.Entry(local.spec, firstClocks.getOrDefault(id, 0L), local.traits)));
        try {
            known.ifPresent(former -> lost.missingSince(former, options.keySet()).forEach(note -> logbook.append("", note)));
            known.ifPresent(former -> absent.followChanges(former.value(), entries, state).forEach(edit -> logbook.append("", edit)));
            Edit edit = options.isEmpty() ? Edit.remove(ChannelOffer.KIND, self) : new ChannelOffer(entries).edit(self);
            clock = logbook.append("", edit).clock();
            return true;
        } catch (LogbookFullException e) {
            timer.lookAgainAt(nextOfferAt);
            return false;
        }
    }
}
