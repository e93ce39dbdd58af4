package sensornet.notify.delivery;

import java.util.Map;
import java.util.Optional;
import sensornet.alarm.Notice;
import sensornet.logbook.Edit;
import sensornet.logbook.LogbookEvent;

/**
 * Why one host cannot send on one channel. It is in the logbook for as long as that lasts: {@link ConnectionCheck} writes it, and
 * {@link ChannelState#faults} is what pings, metrics and findings read.
 *
 * @param offer the clock of that host's {@link ChannelOffer}. A fault ends with it, since a restart may have mended the URL
 * @param isRefusal the service has said no, so waiting will not help
 * @param isFoundByCheck a connection check has found it, and so a later check will see its end. Else only a message can
 * @param test the id of the test that failed, or empty
 */
record SendFault(String channel, long offer, String problem, boolean isRefusal, boolean isFoundByCheck, String test) {
    static final String KIND = "notify.fault";

    static String key(String channel, String host) {
        return channel + " " + host;
    }

    Edit edit(String host) {
        return Edit.put(KIND, key(channel, host), Map.of("channel", channel, "offer", Long.toString(offer), "problem", problem,
                "refusal", Boolean.toString(isRefusal), "proved", Boolean.toString(isFoundByCheck), "test", test,
                Edit.SUMMARY, host + " cannot send to " + channel + ": " + problem));
    }

    static Optional<SendFault> of(LogbookEvent event) {
        return !event.field("offer").matches("\\d{1,18}") ? Optional.empty() : Optional.of(new SendFault(event.field("channel"),
                Long.parseLong(event.field("offer")), Notice.line(event.field("problem"), Turn.MAX_PROBLEM),
                Boolean.parseBoolean(event.field("refusal")), Boolean.parseBoolean(event.field("proved")), event.field("test")));
    }
}
