package sensornet.monitor.alarm.rule;

/** The condition under which a rule raises an alarm. */
public sealed interface Condition {
    /**
     * Thresholds with hysteresis. A value outside {@code low..high} is bad, and one inside {@code goodLow..goodHigh} is good. Any other
     * value neither starts nor clears an alarm. A missing lower or upper limit is stored as negative or positive infinity.
     */
    record Limits(double low, double high, double goodLow, double goodHigh) implements Condition {
        /** A limit that is more than this many °C away from the measured temperature is probably a typo. */
        private static final double FAR_CELSIUS = 20;
        private static final double TOLERANCE = 1e-12;

        public boolean isBad(double value) {
            return (value < low && !isAt(value, low)) || (value > high && !isAt(value, high));
        }

        public boolean isGood(double value) {
            return (value >= goodLow && value <= goodHigh) || isAt(value, goodLow) || isAt(value, goodHigh);
        }

        /**
         * Returns whether the value differs from the limit only because of rounding after a unit conversion. For example, a limit of 46 °F
         * is 7.777... °C, but a reading of 46 °F is recorded as 7.78, and must not count as beyond that limit.
         */
        private static boolean isAt(double value, double limit) {
            return Double.compare(value, Math.rint(limit * 100) / 100) == 0 && value != 0
                    && Double.compare(limit, Math.rint(limit * 1e9) / 1e9) != 0;
        }

        /** Returns whether the limits have hysteresis ({@code until}), so that merely returning to the limit does not clear an alarm. */
        public boolean hasUntil() {
            return goodLow > low || goodHigh < high;
        }

        /** Returns whichever value is further out of range, or nearer to a limit if both are in range. NaN stands for no value. */
        public double worse(double a, double b) {
            return Double.isNaN(a) || excess(b) > excess(a) ? b : a;
        }

        /** Returns whether these limits are probably a typo, because a sensor at this temperature is unlikely ever to exceed them. */
        public boolean canHardlyRing(double celsius) {
            return !isBad(celsius) && (lackMinus(celsius) || areFarFrom(celsius));
        }

        /** Returns whether exactly one of the on/off values 0 and 1 is bad, as in the rule {@code door open}. */
        boolean separateZeroFromOne() {
            return isBad(0) != isBad(1);
        }

        /** Returns whether these limits are at least as strict as {@code other}, ignoring rounding errors from a conversion to °F. */
        public boolean liesWithin(Limits other) {
            boolean raisesNoLater = low >= other.low - TOLERANCE && high <= other.high + TOLERANCE;
            boolean clearsNoSooner = goodLow >= other.goodLow - TOLERANCE && goodHigh <= other.goodHigh + TOLERANCE;
            return raisesNoLater && clearsNoSooner;
        }

        public boolean allowEveryPercent(String quantity) {
            return quantity.endsWith("_pct") && !isBad(0) && !isBad(100);
        }

        public boolean lackMinus(double celsius) {
            return Double.isFinite(high) && high >= FAR_CELSIUS / 4 && celsius < -high;
        }

        public boolean areFarFrom(double celsius) {
            return -excess(celsius) > FAR_CELSIUS;
        }

        double excess(double value) {
            return Math.max(low - value, value - high);
        }
    }

    /** The value does not change, which suggests a stuck probe. */
    record Unchanged() implements Condition {
    }

    /** The sensor has stopped sending readings. */
    record Silent() implements Condition {
    }

    /** A host is missing from the group's current view. */
    record Missing() implements Condition {
    }
}
