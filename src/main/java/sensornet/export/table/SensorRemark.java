package sensornet.export.table;

/**
 * A note about a sensor. Times are milliseconds since 1970.
 *
 * @param to exclusive; equal to {@code from} for a note about a moment
 * @param excludes whether the readings of that stretch are left out of statistics
 */
public record SensorRemark(long from, long to, boolean excludes, String author, String text) {
    public boolean touches(long start, long end) {
        return from < end && Math.max(from + 1, to) > start;
    }

    public boolean contains(long time) {
        return time >= from && time < to;
    }
}
