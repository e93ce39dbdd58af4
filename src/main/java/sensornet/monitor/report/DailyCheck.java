package sensornet.monitor.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Past;

/**
 * A logbook entry confirming that a person checked the sensors. All checks share one key, so only the newest stays in memory; older checks
 * are in the logbook's history.
 *
 * @param at the time of the check, in milliseconds since 1970
 */
public record DailyCheck(long at, String by) {
    public static final String KIND = "check";
    private static final String KEY = "newest";
    private static final Past.Index<Long> TIMES = new Past.Index<>(Set.of(KIND), event -> of(event).map(DailyCheck::at));

    public Edit edit() {
        return Edit.put(KIND, KEY, Map.of("at", Long.toString(at), "by", by, Edit.SUMMARY, "Checked by " + by));
    }

    /** Parses a logbook event. Returns empty if the event is not a valid daily check. */
    public static Optional<DailyCheck> of(LogbookEvent event) {
        return event.kind().equals(KIND) && event.field("at").matches("\\d{1,15}")
                ? Optional.of(new DailyCheck(Long.parseLong(event.field("at")), event.field("by"))) : Optional.empty();
    }

    public static Optional<DailyCheck> newest(Logbook logbook) {
        return logbook.get(KIND, KEY).flatMap(DailyCheck::of);
    }

    /** Reads the checks from {@code from} to {@code to} (exclusive) from the logbook's file, oldest first. */
    public static List<DailyCheck> between(Logbook logbook, long from, long to) {
        return Past.ask(logbook, past -> {
            List<DailyCheck> checks = new ArrayList<>();
            past.each(TIMES, entry -> {
                if (entry.outline() >= from && entry.outline() < to) {
                    of(entry.event()).ifPresent(checks::add);
                }
            });
            return checks.stream().distinct().sorted(Comparator.comparingLong(DailyCheck::at)).toList();
        });
    }
}
