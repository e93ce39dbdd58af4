package sensornet.internal.series;

import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The rows of all imports that were undone, as the logbook had them at one moment.
 *
 * @param bySensor only sensors that have such rows
 */
public record UndoneImports(Map<String, List<Rows>> bySensor) {
    public static final UndoneImports NONE = new UndoneImports(Map.of());

    /**
     * What one start of a peer took for one sensor and import.
     *
     * @param from milliseconds since 1970
     * @param to the same, inclusive
     * @param after the origin's counter before the first row
     * @param upTo its counter at the last row, or a greater one
     * @param position the end of the record before the first row
     */
    public record Rows(String importId, long from, long to, String origin, long after, long upTo, String position) {
        public boolean spans(long millis) {
            return millis >= from && millis <= to;
        }

        public boolean took(String rowOrigin, long counter) {
            return counter > after && counter <= upTo && origin.equals(rowOrigin);
        }
    }

    /** Where a peer's feed learns of an undo. Any thread. */
    public interface Source {
        /** The same object while no import has changed. The files are read without these rows already. */
        UndoneImports now();

        /** The followers know of these, so other rows of their times no longer count as imported. */
        default void release(UndoneImports undone) {
        }
    }

    public List<Rows> of(String sensor) {
        return bySensor.getOrDefault(sensor, List.of());
    }

    /** @param millis the row's time, which is worked out only for the rows of an import */
    public boolean contains(String sensor, LongSupplier millis, String origin, long counter) {
        List<Rows> all = bySensor.get(sensor);
        return all != null && all.stream().anyMatch(rows -> rows.took(origin, counter) && rows.spans(millis.getAsLong()));
    }
}
