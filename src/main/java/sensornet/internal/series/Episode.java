package sensornet.internal.series;

/**
 * A stretch of past readings for which a rule would have raised one alarm, such as one thaw of a freezer. Times are milliseconds, on the
 * scale of the readings.
 *
 * @param due when it had lasted long enough within the hours of its rule
 * @param until when all was well again; {@link Long#MAX_VALUE} while it goes on
 * @param worst NaN if it is unknown
 */
public record Episode(Kind kind, long since, long due, long until, double worst) {
    public enum Kind {
        /** The values broke the rule. */
        BAD,
        /** No value came for longer than the silence limit. */
        UNKNOWN
    }
}
