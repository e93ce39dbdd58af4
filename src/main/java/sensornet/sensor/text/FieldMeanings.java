package sensornet.sensor.text;

import java.util.List;
import java.util.Map;
import sensornet.base.BoundedMap;

/**
 * Looks up what a source's fields mean. A field's name usually decides, but a meaning can also be learned from a line: for example, that
 * {@code room} is a measurement, or that a name is already in use. A learned meaning is kept for one sensor, or is shared. Shared meanings
 * apply until a line's sensor is identified, and are inherited by sensors without an explicit id. Not thread-safe.
 */
final class FieldMeanings {
    private static final int MAX_NAMES = 2000;
    private static final int MAX_LEARNED = 9000;

    /** The cache key of a field. The path alone is ambiguous, since {@code a.b} may be one key or a member of a nested object. */
    private record Name(String path, String leaf) {
    }

    private record SensorField(String sensor, String path) {
    }

    private final Map<Name, Meaning> byName = BoundedMap.of(MAX_NAMES);
    private final Map<String, Meaning> shared = BoundedMap.of(MAX_NAMES);
    private final Map<SensorField, Meaning> bySensor = BoundedMap.of(MAX_LEARNED);

    /** Returns a field's meaning from its name alone, ignoring learned meanings. */
    Meaning of(String path, String leaf) {
        boolean isLong = path.length() > NamedFields.LONG_NAME;
        return isLong ? Meaning.of(path, leaf) : byName.computeIfAbsent(new Name(path, leaf), name -> Meaning.of(path, leaf));
    }

    /** Returns the field's learned meaning, or else the meaning of its name. {@code sensor} is null until the sensor is identified. */
    Meaning of(String sensor, Field field) {
        Meaning learned = sensor == null ? shared.get(field.path()) : bySensor.get(new SensorField(sensor, field.path()));
        return learned == null ? of(field.path(), field.name()) : learned;
    }

    /** Remembers the field's meaning for one sensor, or as a shared meaning if {@code sensor} is null. */
    void learn(String sensor, Field field, Meaning meaning) {
        if (field.path().length() > NamedFields.LONG_NAME) {
            return;
        }
        if (sensor == null) {
            shared.put(field.path(), meaning);
        } else if (sensor.length() <= NamedFields.LONG_NAME) {
            bySensor.put(new SensorField(sensor, field.path()), meaning);
        }
    }

    /**
     * Copies the shared meanings of the line's fields to the sensor. The sensor's own meanings take precedence. This method is called for
     * lines without an explicit sensor id.
     */
    void inherit(String sensor, List<Field> line) {
        for (Field field : line) {
            Meaning meaning = shared.get(field.path());
            if (meaning != null && !bySensor.containsKey(new SensorField(sensor, field.path()))) {
                learn(sensor, field, meaning);
            }
        }
    }

    /** Returns whether any meaning has been learned from the content of a line. */
    boolean hasLearned() {
        return !shared.isEmpty() || !bySensor.isEmpty();
    }
}
