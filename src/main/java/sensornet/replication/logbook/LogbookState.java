package sensornet.replication.logbook;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The logbook's current values: the put events that no other event replaces. The order in which events are added does not matter. Since an
 * event names the puts that it replaces, a removed key needs no tombstone, and memory does not grow with the history. Not thread-safe.
 */
public final class LogbookState {
    /** The estimated heap sizes of a put, a field and an id, in bytes. */
    private static final int PUT_BYTES = 500;
    private static final int FIELD_BYTES = 130;
    private static final int ID_BYTES = 100;

    private record Slot(String kind, String key, EventId id) {
    }

    private final IdSet ids = new IdSet();
    /** The unreplaced puts, by kind and key. Several puts for one key were concurrent; the last in the list wins. */
    private final Map<String, Map<String, List<LogbookEvent>>> values = new HashMap<>();
    /** Caches {@link #all} for each kind until its next event, because every alarm step and delivery step calls that method. */
    private final Map<String, List<LogbookEvent>> sortedByKind = new HashMap<>();
    /** Puts that were replaced before they arrived. */
    private final Set<Slot> replacedEarly = new HashSet<>();
    /** The estimated heap use of each {@link LogbookShare}, indexed by its ordinal. */
    private final long[] valueBytes = new long[LogbookShare.values().length];
    private long clock;

    /** Applies the event, or returns false if it is a duplicate. */
    public boolean add(LogbookEvent event) {
        if (ids.contains(event.id())) {
            return false;
        }
        ids.add(event.id());
        sortedByKind.remove(event.kind());
        clock = Math.max(clock, event.clock());
        List<LogbookEvent> puts = new ArrayList<>(puts(event.kind(), event.key()));
        int share = LogbookShare.of(event.kind()).ordinal();
        valueBytes[share] -= bytesOf(puts);
        puts.removeIf(put -> event.replaces().contains(put.id()));
        for (EventId id : event.replaces()) {
            Slot slot = new Slot(event.kind(), event.key(), id);
            if (!ids.contains(id) && replacedEarly.add(slot)) {
                valueBytes[share] += bytesOf(slot);
            }
        }
        Slot own = new Slot(event.kind(), event.key(), event.id());
        if (replacedEarly.remove(own)) {
            valueBytes[share] -= bytesOf(own);
        } else if (event.action() == Edit.Action.PUT) {
            puts.add(event);
            puts.sort(LogbookEvent.ORDER);
        }
        valueBytes[share] += bytesOf(puts);
        Map<String, List<LogbookEvent>> keys = values.computeIfAbsent(event.kind(), kind -> new HashMap<>());
        keys.compute(event.key(), (key, before) -> puts.isEmpty() ? null : List.copyOf(puts));
        if (keys.isEmpty()) {
            values.remove(event.kind());
        }
        return true;
    }

    /** Creates an event for the edit, ordered after all known events. It does not add the event. */
    public LogbookEvent next(EventId id, long timeMs, String host, String author, Edit edit) {
        List<EventId> replaces = edit.action() == Edit.Action.LOG ? List.of()
                : puts(edit.kind(), edit.key()).stream().limit(LogbookEvent.MAX_REPLACES).map(LogbookEvent::id).toList();
        return new LogbookEvent(id, Math.min(clock + 1, EventText.MAX_NUMBER), timeMs, host, author, replaces, edit);
    }

    public Optional<LogbookEvent> get(String kind, String key) {
        List<LogbookEvent> puts = puts(kind, key);
        return puts.isEmpty() ? Optional.empty() : Optional.of(puts.getLast());
    }

    public List<LogbookEvent> all(String kind) {
        if (!values.containsKey(kind)) {
            return List.of();
        }
        return sortedByKind.computeIfAbsent(kind,
                changed -> values.get(kind).values().stream().map(puts -> puts.getLast()).sorted(LogbookEvent.ORDER).toList());
    }

    /** All puts that nothing has replaced, in the order of the logbook. */
    List<LogbookEvent> puts() {
        return values.values().stream().flatMap(keys -> keys.values().stream()).flatMap(List::stream).sorted(LogbookEvent.ORDER).toList();
    }

    /** Returns whether the event is a put that another event has replaced. The event must have been added. */
    boolean isReplaced(LogbookEvent event) {
        return event.action() == Edit.Action.PUT && !puts(event.kind(), event.key()).contains(event);
    }

    IdSet ids() {
        return ids;
    }

    /** Returns the number of unreplaced puts for the key. */
    int putCount(String kind, String key) {
        return puts(kind, key).size();
    }

    /** Returns the share's estimated heap use. */
    public long bytes(LogbookShare share) {
        return share == LogbookShare.STARTS ? (long) ids.rangeCount() * ID_BYTES : valueBytes[share.ordinal()];
    }

    /** @throws LogbookFullException if these local edits would make a share grow beyond its limit */
    void checkRoom(List<Edit> edits) {
        Map<LogbookShare, Long> growths = new EnumMap<>(LogbookShare.class);
        edits.forEach(edit -> growths.merge(LogbookShare.of(edit.kind()), growth(edit), Long::sum));
        growths.forEach((share, growth) -> {
            if (growth > 0 && bytes(share) + growth > share.limit()) {
                throw new LogbookFullException(share.refusal());
            }
        });
    }

    /** Returns the share that is too full for this event from another peer, or empty if the event can be accepted. */
    Optional<LogbookShare> fullShareFor(LogbookEvent event) {
        EventId id = event.id();
        if (bytes(LogbookShare.STARTS) >= LogbookShare.STARTS.limit() && !ids.contains(id)
                && !ids.contains(new EventId(id.origin(), Math.max(1, id.counter() - 1)))) {
            return Optional.of(LogbookShare.STARTS);
        }
        return Optional.of(LogbookShare.of(event.kind())).filter(share -> !fits(event, share.limit() + LogbookShare.MERGE_BYTES));
    }

    /** Returns the change in {@link #bytes} that this local edit would cause. */
    private long growth(Edit edit) {
        long replaced = edit.action() == Edit.Action.LOG ? 0 : bytesOf(puts(edit.kind(), edit.key()));
        return (edit.action() == Edit.Action.PUT ? bytesOf(edit) : 0) - replaced;
    }

    /** Returns whether the event's share is below the limit, or the event is a duplicate or is certain to shrink the share. */
    boolean fits(LogbookEvent event, long limit) {
        if (bytes(LogbookShare.of(event.kind())) < limit || ids.contains(event.id())) {
            return true;
        }
        long freed = bytesOf(puts(event.kind(), event.key()).stream().filter(put -> event.replaces().contains(put.id())).toList());
        return event.replaces().stream().allMatch(ids::contains) && freed > (event.action() == Edit.Action.PUT ? bytesOf(event.edit()) : 0);
    }

    private static long bytesOf(List<LogbookEvent> puts) {
        long bytes = 0;
        for (LogbookEvent put : puts) {
            bytes += bytesOf(put.edit());
        }
        return bytes;
    }

    private static long bytesOf(Edit put) {
        long bytes = PUT_BYTES + 2L * put.key().length();
        for (String text : put.fields().values()) {
            bytes += FIELD_BYTES + 2L * text.length();
        }
        return bytes;
    }

    private static long bytesOf(Slot slot) {
        return 2L * (ID_BYTES + slot.key().length());
    }

    private List<LogbookEvent> puts(String kind, String key) {
        return values.getOrDefault(kind, Map.of()).getOrDefault(key, List.of());
    }
}
