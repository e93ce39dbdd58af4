package sensornet.monitor.report;

import java.util.Arrays;

/**
 * The points of a chart: the lowest, mean and highest value in each of many equal parts of a period. The chart draws a band from the lowest
 * to the highest, so no peak is averaged away.
 */
final class ChartBand {
    static final int PARTS = 310;

    private final ReportPeriod period;
    private final float[] low = new float[PARTS];
    private final float[] high = new float[PARTS];
    private final double[] weightedSum = new double[PARTS];
    private final long[] knownMs = new long[PARTS];
    private int current;
    private long partEnd = Long.MIN_VALUE;

    ChartBand(ReportPeriod period) {
        this.period = period;
        Arrays.fill(low, Float.POSITIVE_INFINITY);
        Arrays.fill(high, Float.NEGATIVE_INFINITY);
    }

    /**
     * Adds values that hold from {@code from} to {@code to} (exclusive). Spans must be within the period, in time order, and must not
     * overlap.
     */
    void add(long from, long to, double least, double mean, double greatest) {
        long at = from;
        while (at < to) {
            if (at >= partEnd) {
                current = part(at);
                partEnd = start(current + 1);
            }
            int part = current;
            low[part] = Math.min(low[part], (float) least);
            high[part] = Math.max(high[part], (float) greatest);
            long ms = Math.min(to, partEnd) - at;
            weightedSum[part] += mean * ms;
            knownMs[part] += ms;
            at += ms;
        }
    }

    private int part(long time) {
        return (int) ((time - period.from()) * PARTS / period.length());
    }

    private long start(int part) {
        return period.from() + (period.length() * part + PARTS - 1) / PARTS;
    }

    /** Returns the time-weighted mean of one part of the period. */
    double mean(int part) {
        double mean = weightedSum[part] / knownMs[part];
        return Double.isNaN(mean) ? low[part] : mean;
    }

    boolean has(int part) {
        return part < PARTS && low[part] <= high[part];
    }

    double low(int part) {
        return low[part];
    }

    double high(int part) {
        return high[part];
    }
}
