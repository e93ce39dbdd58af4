package sensornet.monitor.notify.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * Reads the logbook's values of one kind, such as all turns, and remembers when it first saw each. A value that it cannot parse is skipped,
 * since a later release may have written it.
 */
final class KindReader<T> {
    private static final long MAX_AGE_MS = 400L * 24 * 3_600_000;

    private final String kind;
    private final Function<LogbookEvent, Optional<T>> parser;
    private Map<String, Seen<T>> seen = Map.of();
    private List<LogbookEvent> lastRead = List.of();

    KindReader(String kind, Function<LogbookEvent, Optional<T>> parser) {
        this.kind = kind;
        this.parser = parser;
    }

    /**
     * Returns the current values, in logbook order.
     *
     * @param catchingUp whether newly seen values may be old ones that this peer missed; their age then comes from the wall clock
     */
    List<Seen<T>> read(Logbook logbook, long now, long wallMs, boolean catchingUp) {
        List<Seen<T>> values = new ArrayList<>();
        Map<String, Seen<T>> next = new HashMap<>();
        lastRead = logbook.all(kind);
        for (LogbookEvent event : lastRead) {
            Seen<T> value = seen.get(event.key());
            if (value == null || value.clock() != event.clock() || !value.host().equals(event.host())) {
                long since = now - (catchingUp ? Math.clamp(wallMs - event.timeMs(), 0, MAX_AGE_MS) : 0);
                value = parse(event).map(v -> new Seen<>(event.key(), event.host(), event.clock(), v, now, since)).orElse(null);
            }
            if (value != null) {
                values.add(value);
                next.put(event.key(), value);
            }
        }
        seen = next;
        return values;
    }

    boolean isUpToDate(Logbook logbook) {
        return logbook.all(kind).equals(lastRead);
    }

    private Optional<T> parse(LogbookEvent event) {
        try {
            return parser.apply(event);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
