package sensornet.monitor.notify.delivery;

import java.util.Map;
import java.util.Optional;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookEvent;

/**
 * A logbook entry that says why one host cannot send on one channel. {@link ConnectionCheck} writes it, and removes it when the fault ends.
 * Pings, metrics and findings read it through {@link ChannelState#faults}.
 *
 * @param offer the logical clock of the host's {@link ChannelOffer}. A new offer ends the fault, since a restart may have fixed the URL
 * @param isRefusal whether the service rejected the request, so that waiting will not help
 * @param isFoundByCheck whether a connection check found the fault. Only then does a successful check on the same host clear it
 * @param test the id of the test that failed, or empty
 */
record SendFault(String channel, long offer, SendProblem problem, boolean isRefusal, boolean isFoundByCheck, String test) {
    static final String KIND = "notify.fault";

    static String key(String channel, String host) {
        return channel + " " + host;
    }

    Edit edit(String host) {
        return Edit.put(KIND, key(channel, host), problem.addTo(Map.of("channel", channel, "offer", Long.toString(offer),
                "refusal", Boolean.toString(isRefusal), "proved", Boolean.toString(isFoundByCheck), "test", test,
                Edit.SUMMARY, host + " cannot send to " + channel + ": " + problem)));
    }

    static Optional<SendFault> of(LogbookEvent event) {
        return !event.field("offer").matches("\\d{1,18}") ? Optional.empty() : Optional.of(new SendFault(event.field("channel"),
                Long.parseLong(event.field("offer")), SendProblem.read(event::field),
                Boolean.parseBoolean(event.field("refusal")), Boolean.parseBoolean(event.field("proved")), event.field("test")));
    }
}
