package sensornet.domain.series;

/**
 * Statistics that depend on neither the order nor the times of the values.
 *
 * @param mean NaN if there are no values, as are {@code min} and {@code max}
 * @param decimals the largest number of decimal places among the values
 */
public record Totals(long count, double mean, double min, double max, int decimals) {
    public static final Totals NONE = new Totals(0, Double.NaN, Double.NaN, Double.NaN, 0);
    private static final int MAX_DECIMALS = 20;

    /** How many decimals it takes to write the value, but at least {@code min}, and at most twenty. */
    public static int decimalsOf(double value, int min) {
        int decimals = min;
        double scale = 1;
        for (int i = 0; i < min; i++) {
            scale *= 10;
        }
        while (decimals < MAX_DECIMALS && Double.compare(Math.rint(value * scale) / scale, value) != 0) {
            decimals++;
            scale *= 10;
        }
        return decimals;
    }
}
