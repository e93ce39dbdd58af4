package sensornet.sensor.source;

/** Drops the readings of one source that an earlier run has recorded. */
public interface RepeatFilter {
    RepeatFilter NONE = next -> next;

    /** Returns a sink for a single thread, which passes the other readings to {@code next}. */
    ReadingSink before(ReadingSink next);

    /** Returns how many readings were dropped. Any thread. */
    default long skipped() {
        return 0;
    }
}
