package sensornet.store;

/**
 * Decides when committed rows are written to the CSV files, which is normally at once. While thousands of readings are uncommitted, rows
 * are batched for up to 100 ms, because one write costs as much as formatting dozens of rows. Times are monotonic nanoseconds. Not
 * thread-safe.
 */
final class RowPace {
    /** The number of uncommitted entries at which batching starts. Only very heavy load reaches it. */
    static final int MANY = 2_000;
    static final long LONGEST_NANOS = 100_000_000;

    private final int enough;
    private long dueAt;
    private boolean waiting;

    /** @param enough the number of rows that are written without waiting for more */
    RowPace(int enough, long now) {
        this.enough = enough;
        this.dueAt = now;
    }

    /** Returns whether to write the ready rows now. If so, restarts the batching timer. */
    boolean begin(long ready, long uncommitted, long now) {
        waiting = ready < enough && uncommitted >= MANY && now - dueAt < 0;
        if (!waiting) {
            dueAt = now + LONGEST_NANOS;
        }
        return !waiting;
    }

    /** Returns the time until the delayed rows must be written, or 0 if no rows are delayed. */
    long nanosLeft(long now) {
        return waiting ? Math.max(0, dueAt - now) : 0;
    }
}
