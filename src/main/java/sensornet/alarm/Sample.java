package sensornet.alarm;

/**
 * One value of one quantity.
 *
 * @param time on the sensor's clock, which may be wrong
 * @param heard when it was measured, in steady time
 * @param arrived when this host got it, in steady time
 * @param isLive false for a backlog or a row from the past: a newer one may follow at once, and {@code heard} trusts the sensor's clock
 */
record Sample(long sequence, long time, double value, long heard, long arrived, boolean isLive) {
    /** How long a reading that is not live must stay the newest before it counts. */
    static final long SETTLE_MS = 3_000;
    private static final long JITTER_MS = 2_000;

    /** A row of the record, on the sensor's own clock. */
    static Sample at(long time, double value) {
        return new Sample(0, time, value, time, time, false);
    }

    /** False for a reading without this column. */
    boolean hasValue() {
        return !Double.isNaN(value);
    }

    Sample withValue(double other) {
        return new Sample(sequence, time, other, heard, arrived, isLive);
    }

    long countsFrom() {
        return isLive ? Now.LONG_AGO : arrived + SETTLE_MS;
    }

    /** Whether it is live, but later than timestamps in whole seconds explain. */
    boolean lags() {
        return isLive && arrived - heard > JITTER_MS;
    }

    Alarm.Mark mark() {
        return new Alarm.Mark(time, sequence);
    }
}
