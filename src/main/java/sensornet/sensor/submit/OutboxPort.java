package sensornet.sensor.submit;

import java.util.function.BooleanSupplier;

/** The operations that a {@link Submitter} needs from the peer's outbox. Thread-safe and non-blocking. */
public interface OutboxPort {
    /**
     * @param payloads the readings, joined by {@code ;}, and at most {@code Run.MAX_BYTES} long
     * @return false if the outbox has no room, in which case nothing was added
     */
    boolean tryPut(byte[] payloads, int count);

    /**
     * Returns a condition for a single thread to poll. It becomes true once every member has all the readings that this peer accepted
     * before this call, and this peer's CSV files have caught up to that point.
     */
    BooleanSupplier barrier();

    /** Returns the sequence number of the last committed reading. */
    long committed();
}
