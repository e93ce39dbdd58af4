package sensornet.internal.past;

/**
 * The time in which the readings of one id count for a sensor. If the probe of "Freezer 1" was replaced in May, the sensor has two of
 * these: the old id until May, and the new id since. Times are milliseconds since 1970.
 *
 * @param to exclusive
 */
public record Stint(String id, long from, long to) {
    public static Stint always(String id) {
        return new Stint(id, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    public boolean contains(long time) {
        return time >= from && time < to;
    }

    /** @param end exclusive */
    public boolean overlaps(long start, long end) {
        return Math.max(from, start) < Math.min(to, end);
    }
}
