package sensornet.internal.series;

/**
 * Turns the readings of one counter, in the order of time, into amounts: a rain gauge that reads 10, 12 and 15 has gained 2 and 3. After a
 * reset it counts from 0, as far as the counter can have got there at its pace. If it restarts at a higher level than that, it is taken for
 * another meter, or for the same one after a dropout, and the step does not count. Nor does a sudden leap, unless the next reading goes on
 * at that pace.
 */
public final class CounterGrowth {
    /** A counter that falls by less than a tenth has jittered, and has not begun again. */
    private static final double RESET = 0.9;
    /** Around a fall, growth is believed up to so many times the fastest that was seen. */
    private static final double FASTER = 10;
    /** Without a fall it takes far more: a storm follows drizzle, and a heater is switched on. */
    private static final double LEAP = 1_000;

    private double reached = Double.NaN;
    private long reachedAt;
    /** The fastest growth that was seen, in a millisecond. */
    private double fastest;
    /** The level before a fall, until it has risen again; else NaN. */
    private double fellFrom = Double.NaN;
    private boolean hasJustFallen;
    /** What the last reading has added if that was too much to believe; else 0. The next one decides. */
    private double leap;

    /** By how much it has grown since the reading before. */
    public double next(long time, double value) {
        long ms = Math.max(1, time - reachedAt);
        boolean falls = value < RESET * reached;
        double doubted = leap;
        leap = 0;
        double grown = 0;
        if (Double.isNaN(reached)) {
            reached = value;
        } else if (falls) {
            grown = fallTo(value, ms, doubted);
        } else if (value > reached && !Double.isNaN(fellFrom)) {
            grown = riseAfterFallTo(value, ms);
        } else {
            grown = riseTo(Math.max(reached, value), ms, doubted);
        }
        hasJustFallen = falls;
        reachedAt = time;
        return grown;
    }

    /** Returns the growth. The counter was reset, unless it only comes back from a single wild value, as in 100, 9000, 101. */
    private double fallTo(double value, long ms, double doubted) {
        double before = reached;
        double beforeLeap = before - doubted;
        reached = value;
        if (doubted > 0 && value >= RESET * beforeLeap) {
            return ifPossible(Math.max(0, value - beforeLeap), ms);
        }
        if (Double.isNaN(fellFrom)) {
            fellFrom = before;
        }
        return value > 0 ? ifPossible(value, ms) : 0;
    }

    /** Returns the growth. The counter is back from a dropout, as in 100, 0, 101, or it counts on after a reset, as in 100, 0, 1. */
    private double riseAfterFallTo(double value, long ms) {
        double step = value - reached;
        boolean isBack = value >= RESET * fellFrom && (hasJustFallen || !isPossible(step, ms));
        double grown;
        if (isBack) {
            reached = Math.max(fellFrom, value);
            grown = reached - fellFrom;
        } else {
            reached = value;
            grown = ifPossible(step, ms);
        }
        fellFrom = Double.NaN;
        return grown;
    }

    /** Returns the growth. A leap is held back, and counts with the next reading if the counter goes on at that pace. */
    private double riseTo(double level, long ms, double doubted) {
        double step = level - reached;
        boolean isLeap = fastest > 0 && step > LEAP * fastest * ms && step > (1 - RESET) * reached;
        reached = level;
        if (isLeap && doubted == 0) {
            leap = step;
            return 0;
        }
        fastest = Math.max(fastest, step / ms);
        boolean keepsPace = FASTER * step >= doubted;
        return keepsPace ? step + doubted : step;
    }

    private double ifPossible(double amount, long ms) {
        return isPossible(amount, ms) ? amount : 0;
    }

    /** Without a known pace, only a small part of the old level is believed. */
    private boolean isPossible(double amount, long ms) {
        return amount <= (fastest > 0 ? FASTER * fastest * ms : (1 - RESET) * fellFrom);
    }

    /** What it gains up to the next reading does not count. */
    public void interrupt() {
        reached = Double.NaN;
        fellFrom = Double.NaN;
        leap = 0;
    }
}
