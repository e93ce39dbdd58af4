package sensornet.monitor.alarm.book;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import sensornet.monitor.alarm.rule.Now;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * The current logbook entries of one kind, such as all rules, indexed by key and in logbook order. Each entry is parsed only once, when it
 * first appears.
 */
public final class LogbookTable<T> {
    private final String kind;
    private final Function<LogbookEvent, Optional<T>> parser;
    private Map<String, LogbookEntry<T>> values = new LinkedHashMap<>();
    private List<LogbookEvent> lastRead = List.of();

    LogbookTable(String kind, Function<LogbookEvent, Optional<T>> parser) {
        this.kind = kind;
        this.parser = parser;
    }

    /**
     * Reloads the table from the logbook.
     *
     * @param isWitness whether this host has stayed in sync since the last call; if so, new events are dated by their arrival instead of by
     *     their timestamps
     */
    void read(Logbook logbook, Now now, boolean isWitness) {
        List<LogbookEvent> events = logbook.all(kind);
        if (events.equals(lastRead)) {
            return;
        }
        Map<String, LogbookEntry<T>> next = new LinkedHashMap<>();
        for (LogbookEvent event : events) {
            LogbookEntry<T> known = values.get(event.key());
            if (known != null && known.event().id().equals(event.id())) {
                next.put(event.key(), known);
            } else {
                parser.apply(event).ifPresent(value -> next.put(event.key(), new LogbookEntry<>(value, event, now.steady(), isWitness)));
            }
        }
        values = next;
        lastRead = events;
    }

    /** Returns the entry for the key, or null if there is none. */
    public LogbookEntry<T> get(String key) {
        return values.get(key);
    }

    public boolean has(String key) {
        return values.containsKey(key);
    }

    public Set<String> keys() {
        return values.keySet();
    }

    public Collection<LogbookEntry<T>> all() {
        return values.values();
    }

    public Edit put(String key, Map<String, String> fields) {
        return Edit.put(kind, key, fields);
    }

    public Edit remove(String key, String summary) {
        return Edit.remove(kind, key, Map.of(Edit.SUMMARY, summary));
    }

    /** Returns an edit that removes an obsolete entry. The edit has no summary, because such cleanup is of no interest to users. */
    public Edit forget(String key) {
        return Edit.remove(kind, key);
    }
}
