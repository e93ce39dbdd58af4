package sensornet.replication.store;

/**
 * Decides when committed rows are written to the CSV files, which is normally at once. While thousands of readings are uncommitted, rows
 * are batched for up to 100 ms, because one write costs as much as formatting dozens of rows. Times are monotonic nanoseconds. Not
 * thread-safe.
 */
final class RowPace {
    /** The number of uncommitted entries at which batching starts. Only very heavy load reaches it. */
    static final int BATCH_THRESHOLD = 2_000;
    static final long MAX_DELAY_NANOS = 100_000_000;

    private final int batchSize;
    private long dueAt;
    private boolean waiting;

    /** @param batchSize the number of ready rows that triggers a write even while batching */
    RowPace(int batchSize, long now) {
        this.batchSize = batchSize;
        this.dueAt = now;
    }

    /** Returns whether to write the ready rows now. If so, restarts the batching timer. */
    boolean begin(long ready, long uncommitted, long now) {
        waiting = ready < batchSize && uncommitted >= BATCH_THRESHOLD && now - dueAt < 0;
        if (!waiting) {
            dueAt = now + MAX_DELAY_NANOS;
        }
        return !waiting;
    }

    /** Returns the time until the delayed rows must be written, or 0 if no rows are delayed. */
    long nanosLeft(long now) {
        return waiting ? Math.max(0, dueAt - now) : 0;
    }
}
