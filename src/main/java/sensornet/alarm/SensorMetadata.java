package sensornet.alarm;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sensornet.logbook.LogbookEvent;

/**
 * What the logbook keeps of a watched id across restarts, since a CSV file does not say it: above all, which host reads it and whether it
 * uploads in batches. Without this entry its silence is not put down to a dead host or to a slow upload, and so it rings by itself.
 *
 * @param columns the watched ones in which it has given values
 * @param watchedMs for how long it had been watched when this was written
 */
record SensorMetadata(String host, long uploadMs, Set<String> columns, Pairing pairing, long watchedMs) {
    static final SensorMetadata NONE = new SensorMetadata("", 0, Set.of(), Pairing.NONE, 0);
    /** Memos live in the logbook's memory. The probes of a pair get one beyond this number, since they cannot do without. */
    static final int MOST = 500;

    private static final int MOST_COLUMNS = 16;
    private static final long FOR_EVER_MS = 100 * 365 * Spans.DAY;

    static Optional<SensorMetadata> of(LogbookEvent event) {
        return Optional.of(new SensorMetadata(event.field("host"), Alarm.whole(event, "upload"),
                Arrays.stream(event.field("columns").split(" ")).filter(column -> !column.isEmpty()).collect(Collectors.toSet()),
                Pairing.of(event), Alarm.whole(event, "watched")));
    }

    Map<String, String> fields() {
        Map<String, String> fields = new HashMap<>(pairing.fields());
        fields.putAll(Map.of("host", host, "upload", Long.toString(uploadMs),
                "columns", columns.stream().limit(MOST_COLUMNS).collect(Collectors.joining(" ")),
                "watched", Long.toString(Math.min(FOR_EVER_MS, watchedMs))));
        return fields;
    }

    /** A shared sensor changes its host all the time, and some devices their habit. That must not fill the logbook. */
    boolean isOutdatedBy(SensorMetadata next, long ageMs, Predicate<String> isInService) {
        boolean hasMoved = !next.host.equals(host) && (!isInService.test(host) || ageMs >= Spans.DAY);
        boolean uploadsOtherwise = Math.max(next.uploadMs, uploadMs) > 2 * Math.min(next.uploadMs, uploadMs)
                && (uploadMs == 0 || ageMs >= Spans.HOUR);
        boolean hasNewColumn = columns.size() < MOST_COLUMNS && next.columns.size() > columns.size();
        return hasMoved || uploadsOtherwise || hasNewColumn;
    }
}
