package sensornet.notify.delivery;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import sensornet.alarm.Notice;
import sensornet.logbook.Edit;
import sensornet.logbook.LogbookEvent;
import sensornet.notify.delivery.SendResult.Verdict;

/**
 * A host has sent these messages to a channel, or was refused.
 *
 * @param shownAs the channel in the entry's sentence: a person's name without her target. It has no field, and is not read back
 * @param keys at most {@link #MAX_KEYS}
 * @param offer the clock of that host's {@link ChannelOffer}. A refusal ends with it, since a restart may have mended the URL
 */
record SendRecord(String channel, String shownAs, List<String> keys, Verdict verdict, String problem, long offer) {
    static final String KIND = "delivery";
    /** What fits into one field. */
    static final int MAX_KEYS = 100;

    Edit edit(String host) {
        String joined = String.join(" ", keys);
        String what = (keys.size() == 1 ? "a message" : keys.size() + " messages") + " to " + shownAs;
        return Edit.put(KIND, channel + " " + Notice.digest(joined) + (verdict == Verdict.SENT ? "" : " " + host),
                Map.of("channel", channel, "keys", joined, "verdict", verdict.name().toLowerCase(Locale.ROOT), "problem", problem,
                        "offer", Long.toString(offer),
                        Edit.SUMMARY, verdict == Verdict.SENT ? "sent " + what : "could not send " + what + ": " + problem));
    }

    static Optional<SendRecord> of(LogbookEvent event) {
        return Optional.of(new SendRecord(event.field("channel"), event.field("channel"), List.of(event.field("keys").split(" ")),
                Verdict.valueOf(event.field("verdict").toUpperCase(Locale.ROOT)), Notice.line(event.field("problem"), Turn.MAX_PROBLEM),
                Long.parseLong(event.field("offer"))));
    }
}
