package sensornet.monitor.alarm.judge;

import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Now;

/**
 * One value of one quantity.
 *
 * @param time the timestamp on the sensor's clock, which may be wrong
 * @param heard the steady time at which the value was measured
 * @param arrived the steady time at which this host received the value
 * @param isLive false for a backlog or an old row: a newer row may follow at once, and {@code heard} relies on the sensor's clock
 */
public record Sample(long sequence, long time, double value, long heard, long arrived, boolean isLive) {
    /** How long to wait for newer rows of a backlog before treating a reading that is not live as the current value. */
    public static final long SETTLE_MS = 3_000;
    private static final long JITTER_MS = 2_000;

    /** Creates a sample for a row of the history, with all three times set to the sensor's timestamp. */
    public static Sample at(long time, double value) {
        return new Sample(0, time, value, time, time, false);
    }

    /** Returns false if the reading had no value in this column. */
    public boolean hasValue() {
        return !Double.isNaN(value);
    }

    public Sample withValue(double other) {
        return new Sample(sequence, time, other, heard, arrived, isLive);
    }

    public long countsFrom() {
        return isLive ? Now.LONG_AGO : arrived + SETTLE_MS;
    }

    /** Returns whether the sample is live, but arrived with more delay than whole-second timestamps can explain. */
    public boolean lags() {
        return isLive && arrived - heard > JITTER_MS;
    }

    public Alarm.Mark mark() {
        return new Alarm.Mark(time, sequence);
    }
}
