package sensornet.logbook;

/**
 * The identity of an event. Each start of a peer is a new origin, so a cleared or restored directory or a torn tail never makes
 * an id come twice.
 *
 * @param origin random bits, drawn at the start of the peer that wrote the event
 * @param counter 1, 2, 3... within the origin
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
