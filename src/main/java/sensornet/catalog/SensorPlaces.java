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

/** Where sensors are. Of the entries that fit a sensor, the newest holds: so each {@code peer place} does what it says. Immutable. */
final class SensorPlaces {
    static final String KIND = "place";
    static final SensorPlaces NONE = new SensorPlaces(List.of());

    private record Entry(int order, SensorPattern key, String place) {
    }

    private final Map<String, Entry> byKey = new HashMap<>();
    private final List<Entry> patterns;

    /** @param events oldest first */
    SensorPlaces(List<LogbookEvent> events) {
        events.forEach(event -> byKey.put(event.key(), new Entry(byKey.size(), new SensorPattern(event.key()), event.field(KIND))));
        patterns = byKey.values().stream().filter(entry -> entry.key().isPattern()).toList();
    }

    /** Empty if the sensor has no place. */
    String of(Collection<String> ids, String name) {
        return Stream.concat(ids.stream().map(byKey::get).filter(Objects::nonNull),
                        patterns.stream().filter(entry -> entry.key().matches(name) || ids.stream().anyMatch(entry.key()::matches)))
                .max(Comparator.comparingInt(Entry::order)).map(Entry::place).orElse("");
    }

    /** Whether a place was given to exactly this id or pattern. */
    boolean has(String key) {
        return byKey.containsKey(key) && !byKey.get(key).place().isEmpty();
    }

    /** @param place empty takes sensors out of the place that an older entry gives them */
    static Edit put(String key, String place, String summary) {
        return Edit.put(KIND, key, Map.of(KIND, place, Edit.SUMMARY, summary));
    }
}
