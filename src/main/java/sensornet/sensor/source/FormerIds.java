package sensornet.sensor.source;

import java.nio.file.Path;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Lets a sensor keep the id, and therefore the CSV file, that an earlier release gave it.
 *
 * @param recorded tests whether the history contains a sensor id
 * @param first the source's id if it is the first of several and has no explicit name, or else null. Release 0.1.0 appended {@code -1} to
 *     such an id
 * @param columns returns the extra columns of a sensor's file, or an empty set if it has no file
 * @param measured returns the main quantities that have values in a sensor's newest rows
 */
public record FormerIds(Predicate<String> recorded, String first, Function<String, Set<String>> columns,
                        Function<String, Set<Quantity>> measured) {
    /** An instance with no recorded sensors, for a source that has no history. */
    public static final FormerIds NONE = new FormerIds(id -> false, null);

    public FormerIds(Predicate<String> recorded, String first) {
        this(recorded, first, id -> Set.of(), id -> Set.of());
    }

    /** Returns an instance that looks up sensors in the given data directory. */
    public static FormerIds in(Path directory) {
        RecordedIds files = new RecordedIds(directory);
        return new FormerIds(files::has, null, files::extraColumns, files::measured);
    }

    /** Returns {@code former} if that id has a file and {@code id} does not. Otherwise returns {@code id}. */
    public String continued(String id, String former) {
        return !former.equals(id) && SensorIds.isValid(former) && recorded.test(former) && !recorded.test(id) ? former : id;
    }

    /**
     * Returns the id to record under. Release 0.1.0 appended {@code -1} to the id of the first of several sources, if it was unnamed. That
     * old id is kept if it has a CSV file and the new id has none.
     *
     * @param id the source's id, or the id of one of its devices, which begins with the source's id
     */
    public String own(String id) {
        return first == null || !id.startsWith(first) ? id : continued(id, first + "-1" + id.substring(first.length()));
    }
}
