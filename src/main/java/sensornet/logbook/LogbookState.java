package sensornet.logbook;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state that follows from a set of events, in whatever order they are added: the puts that no event replaces. Since an event
 * names what it replaces, a removed key needs no tombstone, and memory does not grow with the history. Not thread-safe.
 */
public final class LogbookState {
    private record Slot(String kind, String key, EventId id) {
    }

    private final IdSet ids = new IdSet();
    /** By kind and key. More than one put for a key means that they were concurrent; the last one wins. */
    private final Map<String, Map<String, List<LogbookEvent>>> values = new HashMap<>();
    /** Puts that were replaced before they arrived. */
    private final Set<Slot> replacedEarly = new HashSet<>();
    private long clock;

    /** Returns false if the event was there already. */
    public boolean add(LogbookEvent event) {
        if (ids.contains(event.id())) {
            return false;
        }
        ids.add(event.id());
        clock = Math.max(clock, event.clock());
        List<LogbookEvent> puts = new ArrayList<>(puts(event.kind(), event.key()));
        puts.removeIf(put -> event.replaces().contains(put.id()));
        event.replaces().stream().filter(id -> !ids.contains(id)).forEach(id -> replacedEarly.add(new Slot(event.kind(), event.key(), id)));
        if (!replacedEarly.remove(new Slot(event.kind(), event.key(), event.id())) && event.action() == Edit.Action.PUT) {
            puts.add(event);
            puts.sort(LogbookEvent.ORDER);
        }
        Map<String, List<LogbookEvent>> keys = values.computeIfAbsent(event.kind(), kind -> new HashMap<>());
        keys.compute(event.key(), (key, before) -> puts.isEmpty() ? null : List.copyOf(puts));
        if (keys.isEmpty()) {
            values.remove(event.kind());
        }
        return true;
    }

    /** The event that makes this edit after all that is here. It is not added yet. */
    public LogbookEvent next(EventId id, long timeMs, String host, String author, Edit edit) {
        List<EventId> replaces = edit.action() == Edit.Action.LOG ? List.of()
                : puts(edit.kind(), edit.key()).stream().limit(LogbookEvent.MAX_REPLACES).map(LogbookEvent::id).toList();
        return new LogbookEvent(id, clock + 1, timeMs, host, author, replaces, edit);
    }

    public Optional<LogbookEvent> get(String kind, String key) {
        List<LogbookEvent> puts = puts(kind, key);
        return puts.isEmpty() ? Optional.empty() : Optional.of(puts.get(puts.size() - 1));
    }

    public List<LogbookEvent> all(String kind) {
        return values.getOrDefault(kind, Map.of()).values().stream().map(puts -> puts.get(puts.size() - 1))
                .sorted(LogbookEvent.ORDER).toList();
    }

    private List<LogbookEvent> puts(String kind, String key) {
        return values.getOrDefault(kind, Map.of()).getOrDefault(key, List.of());
    }
}
