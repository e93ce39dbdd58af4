package sensornet.report;

import java.util.Arrays;

/** The lowest and highest value in each of many equal parts of a period: a chart in which no peak is averaged away. */
final class Envelope {
    static final int PARTS = 620;

    private final ReportPeriod period;
    private final float[] low = new float[PARTS];
    private final float[] high = new float[PARTS];

    Envelope(ReportPeriod period) {
        this.period = period;
        Arrays.fill(low, Float.POSITIVE_INFINITY);
        Arrays.fill(high, Float.NEGATIVE_INFINITY);
    }

    /** @param from within the period, as is the exclusive {@code to} */
    void add(long from, long to, double least, double greatest) {
        int last = part(to - 1);
        for (int part = part(from); part <= last; part++) {
            low[part] = Math.min(low[part], (float) least);
            high[part] = Math.max(high[part], (float) greatest);
        }
    }

    private int part(long time) {
        return (int) ((time - period.from()) * PARTS / period.length());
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
