package sensornet.monitor.notify.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sensornet.domain.health.Finding;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * Remembers the channels that a host had before it lost its data. For example, a host gets a new SD card, and the join line does not
 * restore its SMS channel. Its new {@link ChannelOffer} then replaces the old one, which would look like a deliberate removal.
 *
 * <p>Only command channels are remembered, since a join line restores all others. The owner clears the finding with {@code peer retire}.
 */
public final class LostChannels {
    /** The logbook kind of a lost channel. The entry is written by the host that lost the channel. */
    public static final String KIND = "notify.lost";
    public static final String CHANNEL = "channel";

    private final KindReader<String> reader = new KindReader<>(KIND, event -> Optional.of(event.field(CHANNEL)));
    /** The logical clocks of the offers that were on this host's disk at startup. */
    private final List<Long> onDisk;

    /** Must be called before the peer connects to the group, while the logbook holds only what was on disk. */
    LostChannels(Logbook logbook) {
        onDisk = logbook.all(ChannelOffer.KIND).stream().map(LogbookEvent::clock).toList();
    }

    /** Returns an edit for each command channel of this host's previous offer that is missing because the host lost its data. */
    List<Edit> missingSince(Seen<ChannelOffer> former, Set<String> current) {
        if (onDisk.contains(former.clock())) {
            return List.of();
        }
        List<ChannelSpec> commands = former.value().channels().values().stream().map(ChannelOffer.Entry::spec)
                .filter(spec -> spec.kind() == ChannelSpec.Kind.RUN).toList();
        return commands.stream().map(ChannelSpec::id).filter(id -> !current.contains(id))
                .map(id -> Edit.put(KIND, former.host() + " " + id, Map.of(CHANNEL, id,
                        Edit.SUMMARY, former.host() + " restarted without its data and lost channel " + id))).toList();
    }

    /** Returns edits that forget a lost channel once its host offers it again, or after seven days. */
    List<Edit> sweep(Logbook logbook, DeliveryState state, StepTimer timer) {
        List<Edit> edits = new ArrayList<>();
        for (Seen<String> lost : reader.read(logbook, timer.now, 0, false)) {
            // Only a newer offer counts, because the previous offer is replaced just after the loss is recorded.
            boolean isBack = state.offers.stream().anyMatch(offer -> offer.host().equals(lost.host()) && offer.clock() > lost.clock()
                    && offer.value().channels().containsKey(lost.value()));
            timer.whenDue(isBack ? timer.now : lost.at() + DeliveryCleanup.GIVE_UP_MS, () -> edits.add(Edit.remove(KIND, lost.key())));
        }
        return edits;
    }

    /** @param known the ids of the group's current channels, which are skipped because they have their own findings */
    public static List<Finding> findings(Logbook logbook, List<String> known) {
        return logbook.all(KIND).stream().filter(lost -> !known.contains(lost.field(CHANNEL)))
                .map(lost -> Finding.trouble("channel_gone", lost.field(CHANNEL), "no running host has channel " + lost.field(CHANNEL),
                        lost.host() + " restarted without its data and lost the channel. Add the channel there again with peer setup,"
                                + " or run peer retire " + lost.field(CHANNEL) + " if it was removed on purpose")
                        .meaning(ChannelSpec.spoken(lost.field(CHANNEL)) + " gets no alarms")).toList();
    }
}
