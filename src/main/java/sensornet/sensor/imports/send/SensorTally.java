package sensornet.sensor.imports.send;

/** Counts the rows that an import has for one sensor: the new ones, the known ones and the repeats. Not thread-safe. */
public final class SensorTally {
    private long first = Long.MAX_VALUE;
    private long last = Long.MIN_VALUE;
    private long lastNanos = Long.MIN_VALUE;
    private long firstNew = Long.MAX_VALUE;
    private long lastNew = Long.MIN_VALUE;
    private long fresh;
    private long known;
    private long repeated;
    private long clashing;
    private long others;

    /** Counts a row. Rows must be added in time order. */
    void add(RowSpool.Entry row, boolean isKnown, boolean clashesWithHistory) {
        first = Math.min(first, row.millis());
        last = row.millis();
        if (isKnown) {
            known++;
        } else {
            fresh++;
            firstNew = Math.min(firstNew, last);
            lastNew = last;
            clashing += clashesWithHistory || row.nanos() == lastNanos ? 1 : 0;
        }
        lastNanos = row.nanos();
    }

    void addOthers(long count) {
        others += count;
    }

    /** Returns the number of existing rows that lie among the new rows but are not in the imported files. */
    public long others() {
        return others;
    }

    void addRepeats(long count) {
        repeated += count;
    }

    /** Returns the time range of the new rows. Call it only if there are new rows. */
    ImportSpan span(String sensor) {
        return new ImportSpan(sensor, firstNew, lastNew);
    }

    /** The time of the earliest row, in milliseconds since 1970. */
    public long first() {
        return first;
    }

    public long last() {
        return last;
    }

    /** Returns the number of rows that are not in the history yet. */
    public long fresh() {
        return fresh;
    }

    public long known() {
        return known;
    }

    /** Returns the number of duplicate rows within the files. Duplicates count as neither new nor known. */
    public long repeated() {
        return repeated;
    }

    /** Returns the number of new rows that have the same time as an earlier imported row or an existing row, but other values. */
    public long clashing() {
        return clashing;
    }
}
