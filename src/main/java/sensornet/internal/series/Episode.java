package sensornet.internal.series;

/**
 * What would be one alarm, as the judge of a series finds it. Times are milliseconds, on the scale of its readings.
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
