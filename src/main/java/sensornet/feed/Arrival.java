package sensornet.feed;

/**
 * What a reading means for the present state of its sensor, as {@link SensorClock} decides it.
 *
 * @param heard when it was measured, in milliseconds since 1970 on this host's clock: the timestamp, corrected by the known error of
 *     the sensor's clock, and never in the future
 */
public record Arrival(Kind kind, long heard) {
    public enum Kind {
        /** Measured just now. */
        LIVE,
        /**
         * The newest that is known of its sensor, but not known to be measured just now: a backlog after a merge, what a start finds on
         * disk, or the first reading of a clock that is behind. A newer one may follow at once.
         */
        LATE,
        /** The sensor has a newer reading. */
        OLD,
        /** Declared as imported, see {@link ImportedRows}. */
        IMPORTED
    }

    /** Whether the reading is now its sensor's present value. */
    public boolean isPresent() {
        return kind == Kind.LIVE || kind == Kind.LATE;
    }
}
