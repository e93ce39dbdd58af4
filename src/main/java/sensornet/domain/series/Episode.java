package sensornet.domain.series;

/**
 * A period of past readings for which a rule would have raised one alarm, such as one thaw of a freezer. Times are in milliseconds, on the
 * same clock as the readings.
 *
 * @param due when the episode had lasted long enough, within the rule's active hours, to raise the alarm
 * @param until when the episode ended, or {@link Long#MAX_VALUE} while it continues
 * @param worst the worst value, or NaN if it is unknown
 */
public record Episode(Kind kind, long since, long due, long until, double worst) {
    public enum Kind {
        /** The values broke the rule. */
        BAD,
        /** No value came for longer than the silence limit. */
        UNKNOWN
    }
}
