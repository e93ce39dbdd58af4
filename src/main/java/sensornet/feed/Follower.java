package sensornet.feed;

/**
 * A listener for the committed readings of the replicated log. Calls come one at a time and outside the protocol's monitor, on the
 * {@code feed} thread once the feed has started. A slow follower delays the other followers, but never the recording of readings.
 */
public interface Follower {
    /**
     * Receives the next reading. Each sensor's readings arrive in log order. At startup and under heavy load, the feed skips ahead: it
     * delivers only the newest readings, sensor by sensor and without their origin. If a sensor's current value was skipped, it is
     * delivered once the load drops.
     */
    void reading(CommittedReading reading, Arrival arrival);

    /** Called when a merge has replaced the log after {@code sequence}. The removed readings arrive again with new sequence numbers. */
    void rewoundTo(long sequence);

    /** Called when the readings up to and including {@code sequence} have expired. */
    void expiredUpTo(long sequence);

    /**
     * Called when an import into the sensor was undone. Its rows are never delivered again. Any measured readings that were mistaken for
     * rows of that import are redelivered next, without their origin.
     *
     * @param withValue whether the sensor's current value may be an undone row. If so, its true current value and the readings just before
     *     that value are redelivered too
     */
    default void undone(String sensor, boolean withValue) {
    }

    /** Called whenever the feed has delivered the readings committed up to a moment ago. The first call marks the end of startup. */
    default void caughtUp() {
    }
}
