package sensornet.catalog;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import sensornet.base.text.SensorPattern;
import sensornet.logbook.Edit;
import sensornet.logbook.LogbookEvent;

/**
 * One kind of text that is given to sensors by an id or a pattern: their places, or what to do at their alarms. Of the entries that fit a
 * sensor, the newest holds: so each command does what it says. Immutable.
 */
final class SensorTexts {
    /** Each is a kind of the logbook, and the name of the field with the text. */
    static final String PLACE = "place";
    static final String INSTRUCTION = "instruction";
    static final SensorTexts NONE = new SensorTexts(List.of());

    private record Entry(int order, SensorPattern key, String text) {
    }

    private final Map<String, Entry> byKey = new HashMap<>();
    private final List<Entry> patterns;

    /** @param events of one kind, oldest first */
    SensorTexts(List<LogbookEvent> events) {
        events.forEach(event -> byKey.put(event.key(), new Entry(byKey.size(), new SensorPattern(event.key()), event.field(event.kind()))));
        patterns = byKey.values().stream().filter(entry -> entry.key().isPattern()).toList();
    }

    /** Empty if the sensor has none. */
    String of(Collection<String> ids, String name) {
        return Stream.concat(ids.stream().map(byKey::get).filter(Objects::nonNull),
                        patterns.stream().filter(entry -> entry.key().matches(name) || ids.stream().anyMatch(entry.key()::matches)))
                .max(Comparator.comparingInt(Entry::order)).map(Entry::text).orElse("");
    }

    /** Whether a text was given to exactly this id or pattern. */
    boolean has(String key) {
        return byKey.containsKey(key) && !byKey.get(key).text().isEmpty();
    }

    /** @param text empty takes from these sensors the text that an older entry gives them */
    static Edit put(String kind, String key, String text, String summary) {
        return Edit.put(kind, key, Map.of(kind, text, Edit.SUMMARY, summary));
    }
}
