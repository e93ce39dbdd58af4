package sensornet.replication.logbook;

/**
 * The unique id of a logbook event. A peer picks a new origin at every startup, so ids are not reused even if its data directory is cleared
 * or restored, or the end of its file is lost in a crash.
 *
 * @param origin a random number that the writing peer chose at startup
 * @param counter the event's number within its origin, starting at 1
 */
public record EventId(long origin, long counter) implements Comparable<EventId> {
    @Override
    public int compareTo(EventId other) {
        int byOrigin = Long.compareUnsigned(origin, other.origin);
        return byOrigin != 0 ? byOrigin : Long.compare(counter, other.counter);
    }

    @Override
    public String toString() {
        return Long.toHexString(origin) + "-" + counter;
    }
}
