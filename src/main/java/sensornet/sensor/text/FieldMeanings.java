package sensornet.sensor.text;

import java.util.List;
import java.util.Map;
import sensornet.base.BoundedMap;

/**
 * Looks up what the fields of a source mean. The name of a field usually decides that, but a line can show more: that {@code room} is a
 * measurement, or that a name is taken. Such a meaning belongs to one sensor, so that it cannot change the columns of another. Only the
 * lines whose sensor is not known yet share what they have shown. Not thread-safe.
 */
final class FieldMeanings {
    private static final int MOST_NAMES = 2000;
    private static final int MOST_LEARNED = 9000;

    /** The path alone is ambiguous, since {@code a.b} may be one key or a member of an inner object. */
    private record Name(String path, String leaf) {
    }

    private record OfSensor(String sensor, String path) {
    }

    private final Map<Name, Meaning> byName = BoundedMap.of(MOST_NAMES);
    private final Map<String, Meaning> shared = BoundedMap.of(MOST_NAMES);
    private final Map<OfSensor, Meaning> bySensor = BoundedMap.of(MOST_LEARNED);

    /** Returns what the name alone says. */
    Meaning of(String path, String leaf) {
        boolean isLong = path.length() > NamedFields.LONG_NAME;
        return isLong ? Meaning.of(path, leaf) : byName.computeIfAbsent(new Name(path, leaf), name -> Meaning.of(path, leaf));
    }

    /** @param sensor null if the line's sensor is not known yet */
    Meaning of(String sensor, Field field) {
        Meaning learned = sensor == null ? shared.get(field.path()) : bySensor.get(new OfSensor(sensor, field.path()));
        return learned == null ? of(field.path(), field.name()) : learned;
    }

    /** @param sensor null if the line's sensor is not known yet */
    void learn(String sensor, Field field, Meaning meaning) {
        if (field.path().length() > NamedFields.LONG_NAME) {
            return;
        }
        if (sensor == null) {
            shared.put(field.path(), meaning);
        } else if (sensor.length() <= NamedFields.LONG_NAME) {
            bySensor.put(new OfSensor(sensor, field.path()), meaning);
        }
    }

    /** Gives a sensor without an explicit id the shared meanings by which its id and time were found. */
    void inherit(String sensor, List<Field> line) {
        for (Field field : line) {
            Meaning meaning = shared.get(field.path());
            if (meaning != null && !bySensor.containsKey(new OfSensor(sensor, field.path()))) {
                learn(sensor, field, meaning);
            }
        }
    }

    /** Returns whether any field means more than its name says. */
    boolean hasLearned() {
        return !shared.isEmpty() || !bySensor.isEmpty();
    }
}
