package sensornet.alarm;

import java.util.List;
import sensornet.base.Internal;
import sensornet.feed.CommittedReading;
import sensornet.internal.past.Stint;

/**
 * The names that people have given to sensors, which ids belong to each, and which sensors are hidden. A sensor without a name is called by
 * its id. Any thread; must not block.
 */
public interface SensorNames {
    SensorNames IDS = new SensorNames() {
    };

    /** What people call it. Ids with the same name are one sensor. */
    default String name(String id) {
        return id;
    }

    /** Whether any sensor has been given that name. */
    default boolean isName(String name) {
        return false;
    }

    /** All ids of the sensor that has this one. */
    default List<String> ids(String id) {
        return List.of(id);
    }

    /**
     * Whose readings were those of this id's sensor at which time, also of ids that it no longer has. Unlike the other methods it reads
     * files, and throws {@code UncheckedIOException} if that fails.
     */
    default List<Stint> stints(String id) {
        return ids(id).stream().map(Stint::always).toList();
    }

    /** A hidden sensor matches no pattern; a rule that names it still applies. */
    default boolean isHidden(String id) {
        return false;
    }

    /** A retired probe matches no rule, even if a probe that is in service shares its name. */
    @Internal
    default boolean isRetired(String id) {
        return false;
    }

    /** Returns whether peers refuse the readings of that id. */
    @Internal
    default boolean isStopped(String id) {
        return false;
    }

    /** The value of a measured or derived quantity; NaN if the reading does not give it. Called for every watched reading. */
    default double value(CommittedReading reading, String quantity) {
        return reading.number(quantity);
    }

    /** The quantities for which {@link #value} has a number. */
    default List<String> quantities(CommittedReading reading) {
        return reading.values().stream().map(CommittedReading.Value::quantity).toList();
    }

    /** The columns that had the same claim to be that quantity, and only came later. A rule about it watches them too. */
    default List<String> rivals(String id, String quantity) {
        return List.of();
    }

    /** The column that has the values of that name, which may be another name of a main column. */
    default String column(String id, String name) {
        return name;
    }

    /** Changes whenever an answer of the other methods does. It is asked after each logbook event. */
    default long version() {
        return 0;
    }

    /** Whether the selector means the sensor with that id, by its name, any of its ids, or a former name that is free now. */
    default boolean selects(Selector selector, String id) {
        return !isRetired(id) && selectsEvenIfRetired(selector, id);
    }

    /** Like {@link #selects}, for a command that can bring a retired probe back. {@code RuleIndex} has to know each way to match. */
    @Internal
    default boolean selectsEvenIfRetired(Selector selector, String id) {
        boolean matches = selector.matches(name(id));
        for (String other : matches ? List.<String>of() : ids(id)) {
            matches |= selector.matches(other);
        }
        if (!matches && !selector.bearer().isEmpty()) {
            return !isName(selector.text()) && ids(id).contains(selector.bearer());
        }
        return matches && !(selector.isPattern() && isHidden(id));
    }
}
