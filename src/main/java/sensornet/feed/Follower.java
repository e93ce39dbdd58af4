package sensornet.feed;

/**
 * Follows the committed record. All calls come from the thread {@code feed}, one at a time and without any lock. A slow follower delays
 * the other followers, but never a reading.
 */
public interface Follower {
    /**
     * The next reading. The readings of one sensor come in the order of the record. At a start, and in a flood, the feed skips ahead: it
     * then hands over only the newest readings of each sensor, sensor by sensor, and without their origin. If the present
     * value was among the skipped ones, it follows when the flood is over.
     */
    void reading(CommittedReading reading, Arrival arrival);

    /**
     * A merge has replaced the record after that number. The readings that were there are not lost: they come again, with other numbers.
     */
    void rewoundTo(long sequence);

    /** The readings up to that number have expired. */
    void expiredUpTo(long sequence);

    /**
     * An import into that sensor was undone, and its rows never come again. Next come, without their origin, the readings that were
     * taken for imported ones because of it.
     *
     * @param withValue whether the sensor's value may be among the rows. Then the readings that lead up to its true one come too
     */
    default void undone(String sensor, boolean withValue) {
    }

    /** Everything that was committed a moment ago has been handed over. The first call ends the start. */
    default void caughtUp() {
    }
}
