package sensornet.alarm;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import sensornet.logbook.LogbookEvent;

/**
 * A period in which no host was running, as far as the members of a view know.
 *
 * @param id the id of its alarm
 * @param since when it began, in milliseconds since 1970
 * @param unheard the absent hosts, which may have kept running
 */
record Outage(String id, long since, long lengthMs, List<String> unheard) {
    /** The longest ids of this many hosts fit into a field of the logbook. */
    private static final int MAX_SAVED_HOSTS = 30;

    static Optional<Outage> of(LogbookEvent event) {
        return Optional.of(new Outage(event.field("alarm"), Alarm.whole(event, "since"), Alarm.whole(event, "lasted"),
                List.of(event.field("unheard").split(" "))));
    }

    Map<String, String> fields() {
        String hosts = unheard.stream().limit(MAX_SAVED_HOSTS).collect(Collectors.joining(" "));
        return Map.of("alarm", id, "since", Long.toString(since), "lasted", Long.toString(lengthMs), "unheard", hosts);
    }

    /** Returns the steady time at which the first host started again. */
    long end(Now now) {
        return now.toSteady(since + lengthMs);
    }

    Assessment.Late message(Assessment result) {
        String length = Spans.words(lengthMs / 1000 * 1000);
        String text = "The group recorded nothing from " + result.clock(result.now.toSteady(since)) + " to " + result.clock(end(result.now))
                + " (" + length + "): no host was running, as in a power cut";
        if (!unheard.isEmpty()) {
            String who = unheard.size() == 1 ? "Host " + unheard.get(0) + " was" : "Hosts " + Sentences.some(unheard) + " were";
            text += ". " + who + " not heard, and may have kept running";
        }
        Alarm.Source source = Alarm.Source.builtIn(Alarm.Kind.IDLE, RecordingCheck.RULE, "");
        Alarm alarm = new Alarm(id, source, since, lengthMs, Alarm.Evidence.NONE, text);
        return new Assessment.Late(alarm, alarm.withText(Wording.of("The group records again after " + length)), false);
    }
}
