package sensornet.feed;

/**
 * Classifies a reading as its sensor's current value or as an old row. {@link SensorClock} classifies all but imported readings.
 *
 * @param heard when the reading was measured, in milliseconds since 1970 on this host's wall clock. This is its timestamp, corrected by the
 *     known error of the sensor's clock, and never in the future
 */
public record Arrival(Kind kind, long heard) {
    public enum Kind {
        /** The reading was measured just now. */
        LIVE,
        /**
         * The sensor's newest known reading, which may not be fresh: it was delayed, or was read from disk at startup. A newer reading may
         * follow immediately.
         */
        LATE,
        /**
         * The reading looks at least 50 minutes old, but arrived outside a backlog. The sensor has never been on time, so its clock is
         * probably behind.
         */
        UNDATED,
        /** The reading is at least 50 minutes old, and arrived in a burst with earlier rows, as from an old file or a merge. */
        BACKLOG,
        /** The sensor has a newer reading. */
        OLD,
        /** The reading is marked as imported; see {@link ImportedRows}. */
        IMPORTED
    }

    /** Returns whether the reading becomes its sensor's current value. */
    public boolean isPresent() {
        return kind != Kind.OLD && kind != Kind.IMPORTED;
    }
}
