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
         * The newest that is known of its sensor, but not known to be measured just now: it was delayed, or a start found it on disk. A
         * newer one may follow at once.
         */
        LATE,
        /** Late by about an hour or more, but it came by itself from a clock that was never seen right. Most likely that is behind. */
        UNDATED,
        /** Late by about an hour or more, and it came in a rush with earlier rows: from an old file, or from a merge. */
        BACKLOG,
        /** The sensor has a newer reading. */
        OLD,
        /** Declared as imported, see {@link ImportedRows}. */
        IMPORTED
    }

    /** Whether the reading is now its sensor's present value. */
    public boolean isPresent() {
        return kind != Kind.OLD && kind != Kind.IMPORTED;
    }
}
