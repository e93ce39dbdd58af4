package sensornet.internal.series;

/** Finds the {@link Episode}s of one rule in past readings, as the alarms would have. Times are milliseconds since 1970. */
public interface SeriesJudge {
    /** Takes a reading from before the time that is judged. It only teaches the silence limit. */
    void learn(long time);

    /** Takes the readings in the order of time. */
    void take(long time, double value);

    /**
     * Lets the last value stand up to that time, and hands over what is open. Readings that follow begin anew.
     *
     * @param until the end of what is open
     */
    void finish(long time, long until);
}
