package sensornet.monitor.query;

import sensornet.domain.series.Totals;

/** The summary of a number of values. Not thread-safe. */
final class Summary {
    long count;
    double sum;
    double least = Double.POSITIVE_INFINITY;
    double greatest = Double.NEGATIVE_INFINITY;
    /** The most that a value has; {@link #add(double)} does not count them. */
    int decimals;

    void clear() {
        decimals = 0;
        count = 0;
        sum = 0;
        least = Double.POSITIVE_INFINITY;
        greatest = Double.NEGATIVE_INFINITY;
    }

    /** Not a number if there is no value, or if the sum is too large for one. */
    double mean() {
        double mean = sum / count;
        return Double.isFinite(mean) ? mean : Double.NaN;
    }

    Totals totals() {
        return count == 0 ? Totals.NONE : new Totals(count, mean(), least, greatest, decimals);
    }

    void addWithDecimals(double value) {
        add(value);
        decimals = Totals.decimalsOf(value, decimals);
    }

    void add(double value) {
        add(1, value, value, value);
    }

    void add(long n, double total, double smallest, double largest) {
        count += n;
        sum += total;
        least = Math.min(least, smallest);
        greatest = Math.max(greatest, largest);
    }
}
