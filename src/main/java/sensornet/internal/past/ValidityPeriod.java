package sensornet.internal.past;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import sensornet.logbook.Edit;
import sensornet.logbook.EventId;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;

/**
 * The time in which an entry of the logbook was in force: for example a rule, from when it was added until it was removed. Times are
 * milliseconds since 1970.
 *
 * @param to exclusive; {@link Long#MAX_VALUE} if it still is
 * @param endedBy who removed or replaced it
 */
public record ValidityPeriod(LogbookEvent put, long from, long to, String endedBy) {
    /** There was no logbook before: such an event is from a host whose clock was not set. */
    private static final long FIRST = Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();

    /** Reads the logbook's file. The result is in the order of the logbook. */
    public static List<ValidityPeriod> all(Logbook logbook, Set<String> kinds, long now) {
        return Past.ask(logbook, past -> {
            BelievedTimes believed = new BelievedTimes(past, now);
            past.each(Past.Index.of(kinds), entry -> believed.add(entry.event(), entry.position()));
            Set<EventId> inForce = new HashSet<>();
            for (LogbookEvent event : kinds.stream().flatMap(kind -> logbook.all(kind).stream()).toList()) {
                inForce.add(event.id());
                believed.add(event, Long.MAX_VALUE); // it may not have reached the disk
            }
            return of(believed.times, inForce, now);
        });
    }

    /** Gives events their times. One with an impossible time gets that of the event that arrived before it, of whatever kind. */
    private static final class BelievedTimes {
        private final Map<LogbookEvent, Long> times = new TreeMap<>(LogbookEvent.ORDER);
        private final Past past;
        private final long now;
        /** The last possible time up to the position. */
        private long believed;
        private long position;

        BelievedTimes(Past past, long now) {
            this.past = past;
            this.now = now;
        }

        /** In the order of arrival, so that no part of the file is searched twice. */
        void add(LogbookEvent event, long at) {
            believed = isPossible(event) ? event.timeMs()
                    : past.last(position, at, this::isPossible, 1).stream().map(LogbookEvent::timeMs).findAny().orElse(believed);
            position = at;
            times.putIfAbsent(event, Math.min(now, believed));
        }

        private boolean isPossible(LogbookEvent event) {
            return event.timeMs() >= FIRST && event.timeMs() <= now + Duration.ofDays(1).toMillis();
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

    /** Its part between these times. A rule that was replaced at once still has one, since it may be a sensor's first. */
    public Optional<ValidityPeriod> within(long start, long end) {
        boolean endedBefore = to <= start && from < start;
        if (from >= end || endedBefore) {
            return Optional.empty();
        }
        return Optional.of(new ValidityPeriod(put, Math.max(from, start), Math.min(to, end), to <= end ? endedBy : ""));
    }
}
