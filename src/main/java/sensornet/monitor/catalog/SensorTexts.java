package sensornet.monitor.catalog;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import sensornet.base.text.SensorPattern;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookEvent;

/**
 * The places, or the alarm instructions, that are assigned to sensors by id or pattern. If several entries match a sensor, the newest wins,
 * so the latest command always takes effect. Immutable.
 */
final class SensorTexts {
    /** The logbook entry kind for places, and also the name of the entry's text field. {@code INSTRUCTION} is used the same way. */
    static final String PLACE = "place";
    static final String INSTRUCTION = "instruction";
    static final SensorTexts NONE = new SensorTexts(List.of());

    private record Entry(int order, SensorPattern key, String text) {
    }

    private final Map<String, Entry> byKey = new HashMap<>();
    private final List<Entry> patterns;

    /** @param events the logbook entries of one kind, oldest first */
    SensorTexts(List<LogbookEvent> events) {
        events.forEach(event -> byKey.put(event.key(), new Entry(byKey.size(), new SensorPattern(event.key()), event.field(event.kind()))));
        patterns = byKey.values().stream().filter(entry -> entry.key().isPattern()).toList();
    }

    /** Returns the text of the newest entry that matches the sensor, or "" if there is none. */
    String of(Collection<String> ids, String name) {
        return Stream.concat(ids.stream().map(byKey::get).filter(Objects::nonNull),
                        patterns.stream().filter(entry -> entry.key().matches(name) || ids.stream().anyMatch(entry.key()::matches)))
                .max(Comparator.comparingInt(Entry::order)).map(Entry::text).orElse("");
    }

    /** Returns whether a text is assigned to exactly this id or pattern. */
    boolean has(String key) {
        return byKey.containsKey(key) && !byKey.get(key).text().isEmpty();
    }

    /** Returns the edit that assigns a text. An empty text overrides older entries, leaving the matching sensors without one. */
    static Edit put(String kind, String key, String text, String summary) {
        return Edit.put(kind, key, Map.of(kind, text, Edit.SUMMARY, summary));
    }
}
