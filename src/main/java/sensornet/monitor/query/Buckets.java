package sensornet.monitor.query;

/**
 * A span of time in equal parts, and a summary of each. Part i holds the times t with
 * {@code (t - from) * points / (to - from) == i}, rounded down. Not thread-safe.
 */
final class Buckets {
    final long from;
    final long to;
    private final Summary[] parts;

    /**
     * @param from milliseconds since 1970
     * @param to the same, exclusive; above {@code from}
     */
    Buckets(long from, long to, int points) {
        this.from = from;
        this.to = to;
        this.parts = new Summary[points];
        for (int i = 0; i < points; i++) {
            parts[i] = new Summary();
        }
    }

    int size() {
        return parts.length;
    }

    Summary get(int part) {
        return parts[part];
    }

    /** Takes in the values of others with the same parts, and returns this. */
    Buckets add(Buckets others) {
        for (int i = 0; i < parts.length; i++) {
            Summary part = others.parts[i];
            parts[i].add(part.count, part.sum, part.least, part.greatest);
        }
        return this;
    }

    /** Where a part begins. */
    long start(int part) {
        return from + ((to - from) * part + parts.length - 1) / parts.length;
    }

    boolean contains(long time) {
        return time >= from && time < to;
    }

    /** The summary of the part with that time; {@link #contains} must be true for the time. */
    Summary at(long time) {
        return parts[indexOf(time)];
    }

    /** Whether all times between these two are in the same part. */
    boolean areTogether(long earliest, long latest) {
        return contains(earliest) && contains(latest) && indexOf(earliest) == indexOf(latest);
    }

    private int indexOf(long time) {
        return (int) ((time - from) * parts.length / (to - from));
    }
}
