package sensornet.domain.series;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.EventId;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Past;

/**
 * The period during which a logbook entry was in force, such as a rule from its creation to its removal. Times are epoch milliseconds.
 *
 * @param to the exclusive end, or {@link Long#MAX_VALUE} if the entry is still in force
 * @param endedBy who removed or replaced the entry, or empty
 */
public record ValidityPeriod(LogbookEvent put, long from, long to, String endedBy) {
    /** The earliest plausible event time. No logbook is older, so an earlier time comes from a host whose clock was not set. */
    public static final long EARLIEST_MS = Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();

    /** Returns the periods of all entries of these kinds, in logbook order. Reads the logbook's file. */
    public static List<ValidityPeriod> all(Logbook logbook, Set<String> kinds, long now) {
        return Past.ask(logbook, past -> {
            PlausibleTimes plausible = new PlausibleTimes(past, now);
            past.each(Past.Index.of(kinds), entry -> plausible.add(entry.event(), entry.position()));
            Set<EventId> inForce = new HashSet<>();
            for (LogbookEvent event : kinds.stream().flatMap(kind -> logbook.all(kind).stream()).toList()) {
                inForce.add(event.id());
                plausible.add(event, Long.MAX_VALUE); // A current event may not be in the file yet.
            }
            return of(plausible.times, inForce, now);
        });
    }

    /** Assigns times to events. An implausible time is replaced by the last plausible time of any event that arrived earlier. */
    private static final class PlausibleTimes {
        private final Map<LogbookEvent, Long> times = new TreeMap<>(LogbookEvent.ORDER);
        private final Past past;
        private final long now;
        /** The last plausible event time up to {@link #position}. */
        private long lastPlausible;
        private long position;

        PlausibleTimes(Past past, long now) {
            this.past = past;
            this.now = now;
        }

        /** Events must be added in arrival order, so that no part of the file is searched twice. */
        void add(LogbookEvent event, long at) {
            lastPlausible = isPlausible(event) ? event.timeMs()
                    : past.last(position, at, this::isPlausible, 1).stream().map(LogbookEvent::timeMs).findAny().orElse(lastPlausible);
            position = at;
            times.putIfAbsent(event, Math.min(now, lastPlausible));
        }

        private boolean isPlausible(LogbookEvent event) {
            return event.timeMs() >= EARLIEST_MS && event.timeMs() <= now + Duration.ofDays(1).toMillis();
        }
    }

    private static List<ValidityPeriod> of(Map<LogbookEvent, Long> times, Set<EventId> inForce, long now) {
        Map<EventId, ValidityPeriod> validities = new LinkedHashMap<>();
        times.forEach((event, time) -> {
            for (EventId replaced : event.replaces()) {
                validities.computeIfPresent(replaced,
                        (id, old) -> time > old.to ? old : new ValidityPeriod(old.put, old.from, Math.max(old.from, time), event.author()));
            }
            if (event.action() == Edit.Action.PUT) {
                validities.put(event.id(), new ValidityPeriod(event, time, inForce.contains(event.id()) ? Long.MAX_VALUE : now, ""));
            }
        });
        return List.copyOf(validities.values());
    }

    public boolean contains(long time) {
        return time >= from && time < to;
    }

    /**
     * Clips this period to the range, or returns empty if it lies outside. A zero-length period is kept, because a rule that was replaced
     * immediately may still be a sensor's first rule.
     */
    public Optional<ValidityPeriod> within(long start, long end) {
        boolean endedBefore = to <= start && from < start;
        if (from >= end || endedBefore) {
            return Optional.empty();
        }
        return Optional.of(new ValidityPeriod(put, Math.max(from, start), Math.min(to, end), to <= end ? endedBy : ""));
    }
}
