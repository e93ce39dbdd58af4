package sensornet.notify.delivery;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import sensornet.alarm.Notice;
import sensornet.logbook.Edit;
import sensornet.logbook.LogbookEvent;

/**
 * The channels of one host. Each start writes them anew, so the logical clock of the event names that start, and orders the hosts
 * by how long they have been running.
 *
 * @param channels by id
 */
record ChannelOffer(Map<String, Entry> channels) {
    static final String KIND = "channels";

    /** @param firstClock when the group first had the channel; it gets no alarm that had cleared before. 0 in an edit: now */
    record Entry(ChannelSpec spec, long firstClock) {
    }

    Edit edit(String host) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (Entry entry : channels.values()) {
            ChannelSpec spec = entry.spec();
            fields.put("c" + fields.size(),
                    spec.id() + " " + spec.name() + " " + spec.kind().word() + " " + spec.delayMs() + " " + entry.firstClock());
        }
        fields.put(Edit.SUMMARY, Notice.line(host + " has the channels " + String.join(", ", channels.keySet()), 500));
        return Edit.put(KIND, host, fields);
    }

    static Optional<ChannelOffer> of(LogbookEvent event) {
        Map<String, Entry> channels = new LinkedHashMap<>();
        for (int i = 0; !event.field("c" + i).isEmpty(); i++) {
            String[] words = Notice.line(event.field("c" + i), 200).split(" ");
            try {
                if (words.length >= 5) {
                    long first = Long.parseLong(words[4]);
                    ChannelSpec.Kind kind = ChannelSpec.Kind.valueOf(words[2].toUpperCase(Locale.ROOT));
                    ChannelSpec spec = new ChannelSpec(words[0], words[1], kind, Long.parseLong(words[3]));
                    channels.put(spec.id(), new Entry(spec, first == 0 ? event.clock() : first));
                }
            } catch (IllegalArgumentException e) {
                // A kind of a later release: the hosts that know it serve it.
            }
        }
        return Optional.of(new ChannelOffer(channels));
    }
}
