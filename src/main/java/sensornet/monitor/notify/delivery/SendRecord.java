package sensornet.monitor.notify.delivery;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.SendResult.Verdict;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookEvent;

/**
 * A logbook entry that says that a host sent messages to a channel, or that the service refused them.
 *
 * @param shownAs the channel's name in the entry's summary, which omits a person's target. It is not stored as a field
 * @param keys the keys of the messages, at most {@link #MAX_KEYS}
 * @param offer the logical clock of the host's {@link ChannelOffer}. A new offer ends a refusal, since a restart may have fixed the URL
 */
record SendRecord(String channel, String shownAs, List<String> keys, Verdict verdict, SendProblem problem, long offer) {
    static final String KIND = "delivery";
    /** The number of message keys that fit in one logbook field. */
    static final int MAX_KEYS = 100;

    Edit edit(String host) {
        String joined = String.join(" ", keys);
        String what = (keys.size() == 1 ? "a message" : keys.size() + " messages") + " to " + shownAs;
        return Edit.put(KIND, channel + " " + Notice.digest(joined) + (verdict == Verdict.SENT ? "" : " " + host),
                problem.addTo(Map.of("channel", channel, "keys", joined, "verdict", verdict.name().toLowerCase(Locale.ROOT),
                        "offer", Long.toString(offer),
                        Edit.SUMMARY, verdict == Verdict.SENT ? "sent " + what : "could not send " + what + ": " + problem)));
    }

    static Optional<SendRecord> of(LogbookEvent event) {
        return Optional.of(new SendRecord(event.field("channel"), event.field("channel"), List.of(event.field("keys").split(" ")),
                Verdict.valueOf(event.field("verdict").toUpperCase(Locale.ROOT)), SendProblem.read(event::field),
                Long.parseLong(event.field("offer"))));
    }
}
