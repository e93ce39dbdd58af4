package sensornet.domain.series;

/**
 * Converts a counter's readings, in time order, into increases: a rain gauge that reads 10, 12 and 15 has gained 2 and 3.
 *
 * <p>If the counter drops from 100 to 1, it was reset and has since gained 1. If it drops to a level that it cannot plausibly have reached
 * from 0, the meter was replaced or misread, and nothing is counted. A sudden leap counts only if the next reading continues at a similar
 * rate.
 */
public final class CounterGrowth {
    /** A drop to less than this fraction of the previous level may be a reset. A smaller drop is jitter. */
    private static final double RESET_RATIO = 0.9;
    /** After the counter drops, an increase is accepted only up to this multiple of the fastest rate seen so far. */
    private static final double MAX_SPEEDUP = 10;
    /**
     * Growth above this multiple of the fastest rate seen is suspect. The factor is large because a rain gauge may see a storm after
     * nothing but drizzle.
     */
    private static final double LEAP_FACTOR = 1_000;

    private double reached = Double.NaN;
    private long reachedAt;
    /** The fastest growth rate seen so far, per millisecond. */
    private double fastest;
    /** The level before the counter dropped, kept until the counter rises again; otherwise NaN. */
    private double fellFrom = Double.NaN;
    private boolean hasJustFallen;
    /** The last reading's increase if it was implausibly large, or else 0. The next reading decides whether it counts. */
    private double leap;

    /** Accepts the next reading, and returns the counter's growth since the previous one. */
    public double next(long time, double value) {
        long ms = Math.max(1, time - reachedAt);
        boolean falls = value < RESET_RATIO * reached;
        double pendingLeap = leap;
        leap = 0;
        double grown = 0;
        if (Double.isNaN(reached)) {
            reached = value;
        } else if (falls) {
            grown = fallTo(value, ms, pendingLeap);
        } else if (value > reached && !Double.isNaN(fellFrom)) {
            grown = riseAfterFallTo(value, ms);
        } else {
            grown = riseTo(Math.max(reached, value), ms, pendingLeap);
        }
        hasJustFallen = falls;
        reachedAt = time;
        return grown;
    }

    /** Handles a drop, and returns the growth. A drop is a reset unless it follows a single outlier, as in 100, 9000, 101. */
    private double fallTo(double value, long ms, double pendingLeap) {
        double before = reached;
        double beforeLeap = before - pendingLeap;
        reached = value;
        if (pendingLeap > 0 && value >= RESET_RATIO * beforeLeap) {
            return ifPlausible(Math.max(0, value - beforeLeap), ms);
        }
        if (Double.isNaN(fellFrom)) {
            fellFrom = before;
        }
        return value > 0 ? ifPlausible(value, ms) : 0;
    }

    /** Returns the growth at the first rise after a drop. The drop was either a dropout (100, 0, 101) or a reset (100, 0, 1). */
    private double riseAfterFallTo(double value, long ms) {
        double step = value - reached;
        boolean isBack = value >= RESET_RATIO * fellFrom && (hasJustFallen || !isPlausible(step, ms));
        double grown;
        if (isBack) {
            reached = Math.max(fellFrom, value);
            grown = reached - fellFrom;
        } else {
            reached = value;
            grown = ifPlausible(step, ms);
        }
        fellFrom = Double.NaN;
        return grown;
    }

    /** Returns the growth at a rise. A sudden leap is withheld, and added to the next reading's growth if the rate continues. */
    private double riseTo(double level, long ms, double pendingLeap) {
        double step = level - reached;
        boolean isLeap = fastest > 0 && step > LEAP_FACTOR * fastest * ms && step > (1 - RESET_RATIO) * reached;
        reached = level;
        if (isLeap && pendingLeap == 0) {
            leap = step;
            return 0;
        }
        fastest = Math.max(fastest, step / ms);
        boolean keepsPace = MAX_SPEEDUP * step >= pendingLeap;
        return keepsPace ? step + pendingLeap : step;
    }

    private double ifPlausible(double amount, long ms) {
        return isPlausible(amount, ms) ? amount : 0;
    }

    /**
     * Returns whether the counter can plausibly grow by {@code amount} within {@code ms}. If no growth rate is known yet, the limit is a
     * tenth of the level before the counter dropped.
     */
    private boolean isPlausible(double amount, long ms) {
        return amount <= (fastest > 0 ? MAX_SPEEDUP * fastest * ms : (1 - RESET_RATIO) * fellFrom);
    }

    /** Forgets the current level, so that any growth up to the next reading is not counted. */
    public void interrupt() {
        reached = Double.NaN;
        fellFrom = Double.NaN;
        leap = 0;
    }
}
