package sensornet.store;

/**
 * Decides when committed rows are written to the CSV files. Normally that is at once. While thousands of readings wait for their commit,
 * rows are collected for up to 100 ms, because one write costs as much as making dozens of rows. Not thread-safe; times are monotonic
 * nanoseconds.
 */
final class RowPace {
    /** Only a flood has so many entries that wait for their commit. */
    static final int MANY = 2_000;
    static final long LONGEST_NANOS = 100_000_000;

    private final int enough;
    private long dueAt;
    private boolean waiting;

    /** @param enough so many rows wait for no others */
    RowPace(int enough, long now) {
        this.enough = enough;
        this.dueAt = now;
    }

    /** Whether to write the rows that are ready now. */
    boolean begin(long ready, long uncommitted, long now) {
        waiting = ready < enough && uncommitted >= MANY && now - dueAt < 0;
        if (!waiting) {
            dueAt = now + LONGEST_NANOS;
        }
        return !waiting;
    }

    /** Until waiting rows are due even if nothing follows; 0 if none wait. */
    long nanosLeft(long now) {
        return waiting ? Math.max(0, dueAt - now) : 0;
    }
}
