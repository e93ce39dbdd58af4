package sensornet.report;

/** What is known about one quantity in a day, or in the whole period. Times are milliseconds. A figure that is not known is NaN. */
final class Figures {
    private static final double KELVIN = 273.15;
    /** The activation energy of 83.144 kJ/mol, divided by the gas constant. */
    private static final double ACTIVATION_K = 83_144 / 8.3144;

    private final long length;
    private long readings;
    private long excludedReadings;
    private double min = Double.NaN;
    private double max = Double.NaN;
    private long minTime;
    private long maxTime;
    private long countedMs;
    private long excludedMs;
    private long outOfRangeMs;
    private double weightedSum;
    private double kineticSum;

    Figures(long length) {
        this.length = length;
    }

    /** The first time of an extreme value counts. */
    void reading(long time, double value) {
        if (readings == 0 || value < min) {
            min = value;
            minTime = time;
        }
        if (readings == 0 || value > max) {
            max = value;
            maxTime = time;
        }
        readings++;
    }

    void excludedReading() {
        excludedReadings++;
    }

    /** @param rate the value's {@link #rate} */
    void hold(long ms, double value, double rate, boolean isOutOfRange) {
        countedMs += ms;
        outOfRangeMs += isOutOfRange ? ms : 0;
        weightedSum += value * ms;
        kineticSum += rate * ms;
    }

    void exclude(long ms) {
        excludedMs += ms;
    }

    /** How fast a product ages at this temperature, after Arrhenius. */
    static double rate(double celsius) {
        return celsius > -KELVIN ? Math.exp(-ACTIVATION_K / (celsius + KELVIN)) : Double.NaN;
    }

    /** Weighted by time. The last seconds of a value of the day before make no mean. */
    double mean() {
        return readings == 0 ? Double.NaN : weightedSum / countedMs;
    }

    /** In °C. */
    double meanKineticTemperature() {
        return readings > 0 && kineticSum > 0 ? -ACTIVATION_K / Math.log(kineticSum / countedMs) - KELVIN : Double.NaN;
    }

    long withoutDataMs() {
        return length - countedMs - excludedMs;
    }

    long readings() {
        return readings;
    }

    long excludedReadings() {
        return excludedReadings;
    }

    double min() {
        return min;
    }

    double max() {
        return max;
    }

    long minTime() {
        return minTime;
    }

    long maxTime() {
        return maxTime;
    }

    long excludedMs() {
        return excludedMs;
    }

    long outOfRangeMs() {
        return outOfRangeMs;
    }
}
