package sensornet.domain.series;

/** Finds the {@link Episode}s of one rule in past readings, as the live alarm engine would. Times are milliseconds since 1970. */
public interface SeriesJudge {
    /** Accepts the time of a reading from before the evaluated period, only to learn the silence limit. */
    void learn(long time);

    /** Evaluates the next reading. Readings must arrive in time order. */
    void take(long time, double value);

    /**
     * Extends the last value to {@code time}, and emits any episode that is still open. Later readings start a new evaluation.
     *
     * @param until the end time to give an episode that is still open
     */
    void finish(long time, long until);
}
