package sensornet.feed;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Looks up the record by sensor, at a cost that follows the answer and not the length of the record. The readings have no origin. A
 * sensor without readings gives an empty answer. Any thread; the calls read files.
 */
public interface PastReadings {
    /** The ids of all sensors that have readings, in no order. */
    List<String> sensors() throws IOException;

    /**
     * The sensor's present value and the readings that led up to it, oldest first. Old rows that were recorded after it are left out.
     *
     * @param most how many at most
     * @param now this host's wall clock, in milliseconds since 1970
     */
    List<CommittedReading> recent(String sensor, int most, long now) throws IOException;

    /** Does some milliseconds of the work that {@link #recent} may need, such as building an index. True if none is left. */
    default boolean prepare(String sensor) throws IOException {
        return true;
    }

    /** The last {@code most} readings of the sensor among those with a number above {@code sequence}, in the order of the record. */
    List<CommittedReading> after(String sensor, long sequence, int most) throws IOException;

    /**
     * Hands over all readings of a span of time, in the order of the record. Imported rows make that differ from the order of time.
     *
     * @param from milliseconds since 1970
     * @param to the same, exclusive
     */
    void between(String sensor, long from, long to, Consumer<CommittedReading> sink) throws IOException;
}
