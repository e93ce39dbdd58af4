package sensornet.notify.delivery;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.alarm.Notice;
import sensornet.base.Internal;
import sensornet.internal.message.ChannelTraits;
import sensornet.logbook.Edit;
import sensornet.logbook.LogbookEvent;

/**
 * The channels that one host can send on, as it tells the group in the logbook.
 *
 * <p>A host writes a new offer each time it starts. The logical clock of that event, a number that grows with each event of the logbook,
 * therefore tells one run of the host from the next. For example, a refusal that was recorded under the offer 17 no longer counts once the
 * host has restarted and written the offer 42. The clocks also order the hosts: the one with the lowest has been running longest.
 *
 * @param channels by id
 * @param checksConnections whether it answers a test with a {@link ConnectionCheck}; releases before 0.5.0 do not
 * @param tellsFaults whether it writes its {@link SendFault}s; releases before 0.6.0 do not
 */
@Internal
public record ChannelOffer(Map<String, Entry> channels, boolean checksConnections, boolean tellsFaults) {
    public static final String KIND = "channels";

    /**
     * @param firstClock when the group first had the channel; it gets no alarm that had cleared before. 0 in an edit: now
     * @param traits without a target from a member of release 0.3.0
     */
    public record Entry(ChannelSpec spec, long firstClock, ChannelTraits traits) {
        boolean isOfEarlierRelease() {
            return traits.target().isEmpty();
        }
    }

    Edit edit(String host) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (Entry entry : channels.values()) {
            ChannelSpec spec = entry.spec();
            ChannelTraits traits = entry.traits();
            fields.put("c" + fields.size(), Stream.of(spec.id(), spec.name(), spec.kind().word(), spec.delayMs(), entry.firstClock(),
                    traits.service(), traits.target(), traits.hasButtons(), traits.darkMs())
                    .map(String::valueOf).collect(Collectors.joining(" ")));
        }
        fields.put("proves", Boolean.toString(checksConnections));
        fields.put("faults", Boolean.toString(tellsFaults));
        fields.put(Edit.SUMMARY, Notice.line(host + " has the channels " + String.join(", ", channels.keySet()), 500));
        return Edit.put(KIND, host, fields);
    }

    public static Stream<Entry> entries(LogbookEvent offer) {
        return of(offer).stream().flatMap(each -> each.channels().values().stream());
    }

    public static Optional<ChannelOffer> of(LogbookEvent event) {
        Map<String, Entry> channels = new LinkedHashMap<>();
        for (int i = 0; !event.field("c" + i).isEmpty(); i++) {
            String[] words = Notice.line(event.field("c" + i), 300).split(" ");
            try {
                if (words.length >= 5) {
                    long first = Long.parseLong(words[4]);
                    ChannelSpec.Kind kind = ChannelSpec.Kind.valueOf(words[2].toUpperCase(Locale.ROOT));
                    ChannelSpec spec = new ChannelSpec(words[0], words[1], kind, Long.parseLong(words[3]));
                    ChannelTraits traits = words.length < 9 ? new ChannelTraits(kind.word(), "", false, 0)
                            : new ChannelTraits(words[5], words[6], Boolean.parseBoolean(words[7]), Long.parseLong(words[8]));
                    channels.put(spec.id(), new Entry(spec, first == 0 ? event.clock() : first, traits));
                }
            } catch (IllegalArgumentException e) {
                // A kind of a later release: the hosts that know it serve it.
            }
        }
        return Optional.of(new ChannelOffer(channels, Boolean.parseBoolean(event.field("proves")),
                Boolean.parseBoolean(event.field("faults"))));
    }
}
