package sensornet.internal.series;

import java.util.DoubleSummaryStatistics;
import java.util.OptionalLong;

/** What is known about one quantity in a span of time. Times are milliseconds. A figure that is not known is NaN. */
public final class Figures {
    private static final double KELVIN = 273.15;
    /** The activation energy of 83.144 kJ/mol, divided by the gas constant. */
    private static final double ACTIVATION_K = 83_144 / 8.3144;

    private final long length;
    private final DoubleSummaryStatistics values = new DoubleSummaryStatistics();
    private long excludedReadings;
    private double min = Double.NaN;
    private double max = Double.NaN;
    private long minTime;
    private long maxTime;
    private long countedMs;
    private long excludedMs;
    private long outOfRangeMs;
    private boolean hasBrokenRule;
    private boolean endsOutOfRange;
    private long briefGapsMs;
    private OptionalLong recordedSince = OptionalLong.empty();
    private long beforeRecordingMs;
    private double weightedSum;
    private double kineticSum;
    private double amount;
    private long openings;
    private long openMs;

    public Figures(long length) {
        this.length = length;
    }

    /** The first time of an extreme value counts. */
    public void reading(long time, double value) {
        if (readings() == 0 || value < min) {
            min = value;
            minTime = time;
        }
        if (readings() == 0 || value > max) {
            max = value;
            maxTime = time;
        }
        values.accept(value);
    }

    public void excludedReading() {
        excludedReadings++;
    }

    /** @param rate the value's {@link #rate} */
    public void hold(long ms, double value, double rate, boolean isOutOfRange) {
        countedMs += ms;
        outOfRangeMs += isOutOfRange ? ms : 0;
        endsOutOfRange = isOutOfRange;
        weightedSum += value * ms;
        kineticSum += rate * ms;
    }

    public void exclude(long ms) {
        excludedMs += ms;
    }

    /** How fast a product ages at this temperature, after Arrhenius. */
    public static double rate(double celsius) {
        return celsius > -KELVIN ? Math.exp(-ACTIVATION_K / (celsius + KELVIN)) : Double.NaN;
    }

    /** Each reading counts the same. */
    public double mean() {
        return readings() == 0 ? Double.NaN : values.getAverage();
    }

    /** Each reading counts for as long as it stands. The last seconds of a value of the day before make no mean. */
    public double timeMean() {
        return readings() == 0 && countedMs < length ? Double.NaN : weightedSum / countedMs;
    }

    public void grow(double by) {
        amount += by;
    }

    /** By how much a counter grew. */
    public double amount() {
        return readings() == 0 ? Double.NaN : amount;
    }

    public void open() {
        openings++;
    }

    /** How often a state left its rest: a door opened, or a pump began to run. */
    public long openings() {
        return openings;
    }

    public void stayOpen(long ms) {
        openMs += ms;
    }

    public long openMs() {
        return openMs;
    }

    /** The time for which a value is known, and not excluded. */
    public long countedMs() {
        return countedMs;
    }

    /** In °C. */
    public double meanKineticTemperature() {
        return readings() > 0 && kineticSum > 0 ? -ACTIVATION_K / Math.log(kineticSum / countedMs) - KELVIN : Double.NaN;
    }

    public long withoutDataMs() {
        return length - countedMs - excludedMs;
    }

    /** Takes the time of a new sensor's very first reading, and the part of the time without data that lies before it. */
    public void beginRecording(long time, long msBefore) {
        recordedSince = OptionalLong.of(time);
        beforeRecordingMs = msBefore;
    }

    /** Empty unless the sensor is new in the period. */
    public OptionalLong recordedSince() {
        return recordedSince;
    }

    /** The time without data since the sensor was installed. */
    public long gapsMs() {
        return withoutDataMs() - beforeRecordingMs;
    }

    /** Takes the part of the time without data that lies in gaps within the silence limit. */
    public void tolerateGaps(long ms) {
        briefGapsMs += ms;
    }

    /** Whether it has a gap that is not within the silence limit. Known only for a whole period. */
    public boolean hasLongGap() {
        return gapsMs() > briefGapsMs;
    }

    public long readings() {
        return values.getCount();
    }

    public long excludedReadings() {
        return excludedReadings;
    }

    public double min() {
        return min;
    }

    public double max() {
        return max;
    }

    public long minTime() {
        return minTime;
    }

    public long maxTime() {
        return maxTime;
    }

    public long excludedMs() {
        return excludedMs;
    }

    public void breakRule() {
        hasBrokenRule = true;
    }

    /** Whether it was out of range for as long as a rule needs. Known only for a whole period. */
    public boolean hasBrokenRule() {
        return hasBrokenRule;
    }

    /** Whether its last value was out of range, so that nobody knows yet how long that excursion lasted. */
    public boolean endsOutOfRange() {
        return endsOutOfRange;
    }

    public long outOfRangeMs() {
        return outOfRangeMs;
    }
}
