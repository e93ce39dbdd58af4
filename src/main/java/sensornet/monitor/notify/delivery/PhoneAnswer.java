package sensornet.monitor.notify.delivery;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * The latest button tap that confirms that a phone receives its channel's alarms. Taps on Status and Checked do not count.
 *
 * @param target the hash of the channel's destination, so a new topic starts unconfirmed
 * @param at the time of the tap in milliseconds since 1970, by the server's clock
 * @param messages the ids of the most recently answered tests, drills and alarms, newest first
 */
public record PhoneAnswer(String target, long at, List<String> messages) {
    public static final String KIND = "notify.answer";
    private static final int MAX_MESSAGES = 12;

    public PhoneAnswer {
        messages = List.copyOf(messages);
    }

    /** Returns the answer to record for a tap, or empty if the server replayed an old tap or the message is already answered. */
    public static Optional<PhoneAnswer> ofTap(Logbook logbook, String target, String message, long at) {
        PhoneAnswer before = last(logbook, target).orElse(new PhoneAnswer(target, 0, List.of()));
        if (at < before.at || before.messages.contains(message)) {
            return Optional.empty();
        }
        return Optional.of(new PhoneAnswer(target, at,
                Stream.concat(Stream.of(message), before.messages.stream()).limit(MAX_MESSAGES).toList()));
    }

    public Edit edit() {
        return Edit.put(KIND, target, Map.of("at", Long.toString(at), "messages", String.join(" ", messages)));
    }

    /** Parses a logbook entry, or returns empty if this release cannot read it. */
    public static Optional<PhoneAnswer> of(LogbookEvent event) {
        return Optional.of(event.field("at")).filter(at -> at.matches("\\d{1,15}"))
                .map(at -> new PhoneAnswer(event.key(), Long.parseLong(at), List.of(event.field("messages").split(" "))));
    }

    public static Optional<PhoneAnswer> last(Logbook logbook, String target) {
        return logbook.get(KIND, target).flatMap(PhoneAnswer::of);
    }
}
