package sensornet.sensor.imports.undo;

import java.util.Map;
import java.util.Optional;
import sensornet.replication.journal.Positions;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookEvent;

/**
 * The range of reading counters that a peer assigned while it accepted the rows of one import, and of no other import.
 *
 * @param origin the peer process that assigned the counters
 * @param upTo the inclusive end, or {@link #OPEN}. A range that a crash leaves open cannot grow, because a restart creates a new origin
 * @param position the end of the replicated log before the first row
 */
public record CounterRange(String importId, String origin, long after, long upTo, String position) {
    public static final String KIND = "import.rows";
    static final long OPEN = Long.MAX_VALUE;

    static Optional<CounterRange> of(LogbookEvent event) {
        String position = event.field("position");
        try {
            return Optional.of(new CounterRange(event.field("id"), event.field("origin"), Long.parseLong(event.field("after")),
                    Long.parseLong(event.field("up_to")), Positions.isPosition(position) ? position : Positions.START));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    Edit edit() {
        return Edit.put(KIND, importId + ' ' + origin + ' ' + after, Map.of("id", importId, "origin", origin,
                "after", Long.toString(after), "up_to", Long.toString(upTo), "position", position));
    }

    CounterRange closedAt(long counter) {
        return new CounterRange(importId, origin, after, counter, position);
    }
}
