package sensornet.listen;

import java.io.IOException;
import java.util.function.Consumer;
import sensornet.feed.CommittedReading;

/** What the group has recorded lately, from whichever host. Not thread-safe. */
interface RecordTail {
    /**
     * Hands over the rows that have come since the last call.
     *
     * @param own how many of them the caller has submitted, at least. If there are no others, they need not be handed over
     * @return false if some may be missing: at the first call, after a merge, or if there are more than {@code most}
     */
    boolean readNew(int most, long own, Consumer<CommittedReading> sink) throws IOException;

    /** Lets go of files. The next call is a first one. */
    void release();
}
