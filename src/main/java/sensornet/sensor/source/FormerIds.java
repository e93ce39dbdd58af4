package sensornet.sensor.source;

import java.nio.file.Path;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Lets a sensor continue the file that an earlier release gave it under another id.
 *
 * @param recorded whether the record has a sensor
 * @param first the source's id if it is the first of several and has no name of its own, otherwise null. Release 0.1.0 put
 *        {@code -1} behind it
 * @param columns the extra columns of a sensor's file; none if it has no file
 * @param measured the main quantities of which its newest rows have values
 */
public record FormerIds(Predicate<String> recorded, String first, Function<String, Set<String>> columns,
                        Function<String, Set<Quantity>> measured) {
    /** For a source without a record. */
    public static final FormerIds NONE = new FormerIds(id -> false, null);

    public FormerIds(Predicate<String> recorded, String first, Function<String, Set<String>> columns) {
        this(recorded, first, columns, id -> Set.of());
    }

    public FormerIds(Predicate<String> recorded, String first) {
        this(recorded, first, id -> Set.of());
    }

    /** For the record in that data directory. */
    public static FormerIds in(Path directory) {
        RecordedIds files = new RecordedIds(directory);
        return new FormerIds(files::has, null, files::extraColumns, files::measured);
    }

    /** The former id if only that has a file. A sensor that already has a file under its present id keeps it. */
    public String continued(String id, String former) {
        return !former.equals(id) && SensorIds.isValid(former) && recorded.test(former) && !recorded.test(id) ? former : id;
    }

    /** @param id the source's own id, or that of one of its devices, which begins with it */
    public String own(String id) {
        return first == null || !id.startsWith(first) ? id : continued(id, first + "-1" + id.substring(first.length()));
    }
}
