package sensornet.monitor.alarm.book;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Now;
import sensornet.replication.logbook.LogbookEvent;

/**
 * A period in which no host was running, as far as the members of a view know.
 *
 * @param id the id of its alarm
 * @param since when it began, in milliseconds since 1970
 * @param unheard the absent hosts, which may have kept running
 */
public record Outage(String id, long since, long lengthMs, List<String> unheard) {
    /** This many host ids fit in one logbook field, even at their maximum length. */
    private static final int MAX_SAVED_HOSTS = 30;

    static Optional<Outage> of(LogbookEvent event) {
        return Optional.of(new Outage(event.field("alarm"), Alarm.longField(event, "since"), Alarm.longField(event, "lasted"),
                List.of(event.field("unheard").split(" "))));
    }

    public Map<String, String> fields() {
        String hosts = unheard.stream().limit(MAX_SAVED_HOSTS).collect(Collectors.joining(" "));
        return Map.of("alarm", id, "since", Long.toString(since), "lasted", Long.toString(lengthMs), "unheard", hosts);
    }

    /** Returns the steady time at which the first host started again. */
    public long end(Now now) {
        return now.toSteady(since + lengthMs);
    }
}
