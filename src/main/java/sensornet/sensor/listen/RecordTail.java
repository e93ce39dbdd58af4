package sensornet.sensor.listen;

import java.io.IOException;
import java.util.function.Consumer;
import sensornet.feed.CommittedReading;

/** Follows the end of the replicated log, which holds the newest readings from all hosts. Not thread-safe. */
interface RecordTail {
    /**
     * Passes the rows that were recorded since the last call to the sink.
     *
     * @param own a lower bound on how many of these rows the caller submitted. If it submitted all of them, the sink may get none
     * @return false if rows may be missing: on the first call, after a merge, or if there are more than {@code maxRows}
     */
    boolean readNew(int maxRows, long own, Consumer<CommittedReading> sink) throws IOException;

    /** Closes any open files. The next {@link #readNew} behaves like the first call. */
    void release();
}
