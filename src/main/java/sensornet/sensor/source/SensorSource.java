package sensornet.sensor.source;

import java.io.IOException;

/** A source of readings. */
@FunctionalInterface
public interface SensorSource {

    /**
     * Feeds readings into the sink until there are no more. Runs on a thread of its own.
     *
     * @throws InterruptedException the peer stops
     * @throws IOException the source broke. This is logged, and the sensor ends; the peer continues
     */
    void run(ReadingSink sink) throws InterruptedException, IOException;

    /**
     * The peer stops: ends what an interrupt does not reach, such as a program. Called once by another thread, before
     * {@link #run} is interrupted; takes at most half a second.
     */
    default void stop() {
    }

    /** Whether it has had a reading, even if it left that to another host. Only a shared source needs to say so. Any thread. */
    default boolean hasMeasured() {
        return false;
    }

    /** What is wrong with it now, in one line; null if nothing is. Called by any thread. */
    default String trouble() {
        return null;
    }

    /**
     * How many lines and values came and were not recorded, and how many attempts to read it failed. The log says which. Any
     * thread; the number may be a moment old.
     */
    default long omitted() {
        return 0;
    }
}
