package sensornet.alarm;

import sensornet.base.Internal;

/** What a rule calls bad. */
public sealed interface Condition {
    /**
     * A value outside {@code low..high} is bad, and one inside {@code goodLow..goodHigh} is good. A value between the two neither starts
     * nor clears an alarm. An open side is infinite.
     */
    record Limits(double low, double high, double goodLow, double goodHigh) implements Condition {
        /** A limit that is more °C than this from every recent temperature is most likely a slip. */
        private static final double FAR = 20;
        private static final double TOLERANCE = 1e-12;

        public boolean isBad(double value) {
            return (value < low && !isAt(value, low)) || (value > high && !isAt(value, high));
        }

        public boolean isGood(double value) {
            return (value >= goodLow && value <= goodHigh) || isAt(value, goodLow) || isAt(value, goodHigh);
        }

        /** The limit itself is good. But 46 °F is a limit of 7.777... °C, and is recorded as 7.78. */
        private static boolean isAt(double value, double limit) {
            return Double.compare(value, Math.rint(limit * 100) / 100) == 0 && value != 0
                    && Double.compare(limit, Math.rint(limit * 1e9) / 1e9) != 0;
        }

        /** Whether a value has to come back further than to the limit. */
        @Internal
        public boolean hasUntil() {
            return goodLow > low || goodHigh < high;
        }

        /** The one of two values that is further out; NaN stands for no value. */
        public double worse(double a, double b) {
            return Double.isNaN(a) || excess(b) > excess(a) ? b : a;
        }

        /** Whether these are most likely a slip for a thermometer that shows so many °C. */
        public boolean canHardlyRing(double celsius) {
            return !isBad(celsius) && (lackMinus(celsius) || areFarFrom(celsius));
        }

        /** Whether one of the two values of a state is bad and the other is not, as under {@code door open}. */
        boolean separateZeroFromOne() {
            return isBad(0) != isBad(1);
        }

        /** Returns whether these limits are nowhere wider than the others. The tolerance allows for a limit that was shown in °F. */
        boolean liesWithin(Limits other) {
            boolean raisesNoLater = low >= other.low - TOLERANCE && high <= other.high + TOLERANCE;
            boolean clearsNoSooner = goodLow >= other.goodLow - TOLERANCE && goodHigh <= other.goodHigh + TOLERANCE;
            return raisesNoLater && clearsNoSooner;
        }

        boolean allowEveryPercent(String quantity) {
            return quantity.endsWith("_pct") && !isBad(0) && !isBad(100);
        }

        boolean lackMinus(double celsius) {
            return Double.isFinite(high) && high >= FAR / 4 && celsius < -high;
        }

        boolean areFarFrom(double celsius) {
            return -excess(celsius) > FAR;
        }

        double excess(double value) {
            return Math.max(low - value, value - high);
        }
    }

    /** The value repeats: a probe is stuck. */
    record Unchanged() implements Condition {
    }

    /** No reading comes. */
    record Silent() implements Condition {
    }

    /** A host is not in the view. */
    record Missing() implements Condition {
    }
}
