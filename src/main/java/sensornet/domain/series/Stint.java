package sensornet.domain.series;

/**
 * The period during which one id's readings belong to a sensor. If the probe of "Freezer 1" was replaced in May, the sensor has two stints:
 * the old id until May, and the new id from then on. Times are epoch milliseconds, and {@code to} is exclusive.
 */
public record Stint(String id, long from, long to) {
    public static Stint always(String id) {
        return new Stint(id, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /** Whether this stint overlaps the period from {@code start} to {@code end} (exclusive). */
    public boolean overlaps(long start, long end) {
        return Math.max(from, start) < Math.min(to, end);
    }
}
