package sensornet.submit;

import java.util.function.BooleanSupplier;

/** The peer's outbox, as a {@link Submitter} needs it. Any thread; no call blocks. */
public interface OutboxPort {
    /**
     * @param payloads joined by {@code ;}, at most {@code Run.MAX_BYTES}
     * @return false if there is no room; nothing was taken
     */
    boolean tryPut(byte[] payloads, int count);

    /**
     * A condition for one thread to ask. It holds when every member has all that this peer has taken up to this call, and this peer's
     * files show the group's record up to there.
     */
    BooleanSupplier barrier();
}
