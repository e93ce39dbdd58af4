package sensornet.imports.send;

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

    /** Rows come in the order of time. */
    void add(RowSpool.Entry row, boolean isKnown, boolean clashesWithRecord) {
        first = Math.min(first, row.millis());
        last = row.millis();
        if (isKnown) {
            known++;
        } else {
            fresh++;
            firstNew = Math.min(firstNew, last);
            lastNew = last;
            clashing += clashesWithRecord || row.nanos() == lastNanos ? 1 : 0;
        }
        lastNanos = row.nanos();
    }

    void addOthers(long count) {
        others += count;
    }

    /** Rows of the record that lie among the fresh ones, and that the files do not have. */
    public long others() {
        return others;
    }

    void addRepeats(long count) {
        repeated += count;
    }

    /** Only if there are new rows. */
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

    /** Rows that the record lacks. */
    public long fresh() {
        return fresh;
    }

    public long known() {
        return known;
    }

    /** Rows that the files have more than once. They count neither as fresh nor as known. */
    public long repeated() {
        return repeated;
    }

    /** Fresh rows at a time for which the files or the record have other values too. */
    public long clashing() {
        return clashing;
    }
}
