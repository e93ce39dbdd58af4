package sensornet.monitor.notify.delivery;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * Records that the server has accepted a drill's message for one phone. Times are milliseconds since 1970.
 *
 * @param target the hash of the channel's destination, so a new topic counts as not yet tested
 * @param drill the drill's key
 * @param at the time of the drill
 * @param acceptedAt when the server accepted the message, by the server's clock, which also timestamps button taps
 * @param unansweredSince the time of the first of the consecutive unanswered drills. Without it, daily drills would never become overdue
 */
public record DrillSent(String target, String drill, long at, long acceptedAt, long unansweredSince) {
    public static final String KIND = "notify.asked";

    public Edit edit() {
        return Edit.put(KIND, target, Map.of("drill", drill, "at", Long.toString(at), "taken", Long.toString(acceptedAt),
                "since", Long.toString(unansweredSince)));
    }

    /** Parses a logbook entry, or returns empty if this release cannot read it. */
    public static Optional<DrillSent> of(LogbookEvent event) {
        if (!Stream.of("at", "taken", "since").allMatch(name -> event.field(name).matches("\\d{1,15}"))) {
            return Optional.empty();
        }
        return Optional.of(new DrillSent(event.key(), event.field("drill"), Long.parseLong(event.field("at")),
                Long.parseLong(event.field("taken")), Long.parseLong(event.field("since"))));
    }

    public static Optional<DrillSent> last(Logbook logbook, String target) {
        return logbook.get(KIND, target).flatMap(DrillSent::of);
    }

    /**
     * Returns whether the answer came after this message, or names this drill. An answer can be older than the message if a host failed
     * before recording its send, and the next host sent the drill again.
     */
    public boolean isAnsweredBy(PhoneAnswer answer) {
        return answer.at() > acceptedAt || answer.messages().contains(drill);
    }
}
