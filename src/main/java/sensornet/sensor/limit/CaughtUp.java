package sensornet.sensor.limit;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Says whether this peer's files show the group's record. They do not before it has joined, nor until it has written what
 * the group had by then. Not thread-safe.
 */
public final class CaughtUp implements BooleanSupplier {
    /** The end of the record for a peer that is in no working group. */
    public static final long NO_GROUP = -1;

    private final LongSupplier end;
    private final LongSupplier written;
    private long target = Long.MAX_VALUE;

    /**
     * @param end the last sequence number of the record, or {@link #NO_GROUP}
     * @param written the last sequence number in the files
     */
    public CaughtUp(LongSupplier end, LongSupplier written) {
        this.end = end;
        this.written = written;
    }

    @Override
    public boolean getAsBoolean() {
        long last = end.getAsLong();
        // The target stays where it was first seen: in a flood the files never reach the present end.
        target = last == NO_GROUP ? Long.MAX_VALUE : Math.min(target, last);
        return written.getAsLong() >= target;
    }
}
