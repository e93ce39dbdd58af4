package sensornet.notify.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sensornet.base.Internal;
import sensornet.internal.health.Finding;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;

/**
 * Remembers the channels that a host had before it lost its data. For example, a host gets a new card, and the join line does not bring its
 * SMS channel. Its new {@link ChannelOffer} then replaces the old one, and the group could not tell that from a removal on purpose.
 *
 * <p>Only commands are remembered, since a join line brings all other channels back. The owner ends the finding with {@code peer retire}.
 */
@Internal
public final class LostChannels {
    /** The host that writes such a value is the one that has lost the channel. */
    public static final String KIND = "notify.lost";
    public static final String CHANNEL = "channel";

    private final KindReader<String> reader = new KindReader<>(KIND, event -> Optional.of(event.field(CHANNEL)));
    /** The clocks of the offers that this host had on its disk at the start. */
    private final List<Long> onDisk;

    /** Make it before the peer meets the others. */
    LostChannels(Logbook logbook) {
        onDisk = logbook.all(ChannelOffer.KIND).stream().map(LogbookEvent::clock).toList();
    }

    /** @param former the offer that the group has of this host, from an earlier start */
    List<Edit> missingSince(Seen<ChannelOffer> former, Set<String> present) {
        if (onDisk.contains(former.clock())) {
            return List.of();
        }
        List<ChannelSpec> commands = former.value().channels().values().stream().map(ChannelOffer.Entry::spec)
                .filter(spec -> spec.kind() == ChannelSpec.Kind.RUN).toList();
        return commands.stream().map(ChannelSpec::id).filter(id -> !present.contains(id))
                .map(id -> Edit.put(KIND, former.host() + " " + id, Map.of(CHANNEL, id,
                        Edit.SUMMARY, former.host() + " restarted without its data and lost channel " + id))).toList();
    }

    /** Forgets those that their host has again, and after seven days the others. */
    List<Edit> sweep(Logbook logbook, DeliveryState state, StepTimer timer) {
        List<Edit> edits = new ArrayList<>();
        for (Seen<String> lost : reader.read(logbook, timer.now, 0, false)) {
            // The former offer is in force for a moment longer, and is older.
            boolean isBack = state.offers.stream().anyMatch(offer -> offer.host().equals(lost.host()) && offer.clock() > lost.clock()
                    && offer.value().channels().containsKey(lost.value()));
            timer.whenDue(isBack ? timer.now : lost.at() + DeliveryCleanup.GIVE_UP_MS, () -> edits.add(Edit.remove(KIND, lost.key())));
        }
        return edits;
    }

    /** @param known the ids of the group's channels, which have findings of their own */
    public static List<Finding> findings(Logbook logbook, List<String> known) {
        return logbook.all(KIND).stream().filter(lost -> !known.contains(lost.field(CHANNEL)))
                .map(lost -> Finding.trouble("channel_gone", lost.field(CHANNEL), "no running host has channel " + lost.field(CHANNEL),
                        lost.host() + " restarted without its data and lost the channel. Add the channel there again with peer setup,"
                                + " or run peer retire " + lost.field(CHANNEL) + " if it was removed on purpose")
                        .meaning(ChannelSpec.spoken(lost.field(CHANNEL)) + " gets no alarms")).toList();
    }
}
