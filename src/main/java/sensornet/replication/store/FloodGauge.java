package sensornet.replication.store;

import java.util.function.LongSupplier;

/**
 * Tells whether readings come so fast that old ones had better be compressed later. Compressing forces a file to the disk. In a flood
 * that can take a second, and the whole group stands still meanwhile. The size of one batch says too little: even a flood has small
 * ones. Not thread-safe.
 */
final class FloodGauge {
    /** So many entries within {@link #WINDOW_NANOS} are a flood. */
    static final int ENTRIES = 100_000;
    static final long WINDOW_NANOS = 1_000_000_000L;
    /** Entries, about a gigabyte. If floods are the usual load, the journal must not stay uncompressed for ever. */
    static final long MOST_PUT_OFF = 16_000_000;

    private final LongSupplier nanos;
    private long countedSince;
    private long counted;
    private long ends;

    /** @param nanos monotonic nanoseconds */
    FloodGauge(LongSupplier nanos) {
        this.nanos = nanos;
        countedSince = nanos.getAsLong();
        ends = countedSince;
    }

    /** So many entries were appended, or read for a peer that catches up. */
    void add(long entries) {
        long now = nanos.getAsLong();
        if (now - countedSince > WINDOW_NANOS) {
            countFrom(now);
        }
        counted += entries;
        if (counted >= ENTRIES) {
            ends = now + WINDOW_NANOS;
            countFrom(now);
        }
    }

    private void countFrom(long now) {
        countedSince = now;
        counted = 0;
    }

    /** Whether so many entries may stay uncompressed for now. */
    boolean putsOff(long entries) {
        return entries < MOST_PUT_OFF && nanos.getAsLong() - ends < 0;
    }
}
