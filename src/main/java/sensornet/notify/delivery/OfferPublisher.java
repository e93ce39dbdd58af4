package sensornet.notify.delivery;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookFullException;

/** Keeps the {@link ChannelOffer} of this start in the logbook. */
final class OfferPublisher {
    private final Logbook logbook;
    private final Map<String, LocalChannel> options;
    private final boolean checksConnections;
    private final LostChannels lost;
    /**
     * By channel, when the group first had it. After a long cut each side has swept the offers of the other, so that none is left. If the
     * channel then counted as new, it would not get the alarms that ended during the cut.
     */
    private final Map<String, Long> firstClocks = new HashMap<>();
    private long clock;
    private long nextOfferAt = Long.MIN_VALUE;

    OfferPublisher(Logbook logbook, Map<String, LocalChannel> options, boolean checksConnections, LostChannels lost) {
        this.logbook = logbook;
        this.options = options;
        this.checksConnections = checksConnections;
        this.lost = lost;
    }

    /** The logical clock of its event; 0 before it is made. */
    long clock() {
        return clock;
    }

    /** Tells the group of this host's options, unless it knows them. Returns whether it wrote. */
    boolean write(DeliveryState state, StepTimer timer) {
        String self = state.roster.self();
        options.keySet().stream().filter(state.channels::containsKey).forEach(id -> firstClocks.put(id, state.channels.get(id).firstClock));
        Optional<Seen<ChannelOffer>> known = state.offers.stream().filter(o -> o.key().equals(self)).findFirst();
        boolean current = options.isEmpty() ? known.isEmpty() : known.isPresent() && known.get().clock() == clock;
        if (current) {
            return false;
        }
        if (!timer.isDue(nextOfferAt)) {
            timer.lookAgainAt(nextOfferAt);
            return false;
        }
        nextOfferAt = timer.now + Delivery.FULL_MS;
        Map<String, ChannelOffer.Entry> entries = new LinkedHashMap<>();
        options.forEach((id, local) -> entries.put(id, new ChannelOffer.Entry(local.spec, firstClocks.getOrDefault(id, 0L), local.traits)));
        try {
            known.ifPresent(former -> lost.missingSince(former, options.keySet()).forEach(note -> logbook.append("", note)));
            Edit edit = options.isEmpty() ? Edit.remove(ChannelOffer.KIND, self)
                    : new ChannelOffer(entries, checksConnections, checksConnections).edit(self);
            clock = logbook.append("", edit).clock();
            return true;
        } catch (LogbookFullException e) {
            timer.lookAgainAt(nextOfferAt);
            return false;
        }
    }
}
