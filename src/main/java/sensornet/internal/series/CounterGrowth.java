package sensornet.internal.series;

/**
 * Turns the readings of one counter, in the order of time, into amounts. After a reset it counts from 0, as far as the counter can have
 * got there at its pace. A higher level is that of another meter, or of the same one after a dropout. So is one that it leaps to.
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
    /** In a millisecond. */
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
        double level = falls || Double.isNaN(reached) ? value : Math.max(reached, value);
        double grown = Double.isNaN(reached) ? 0 : level - reached;
        double doubted = leap;
        leap = 0;
        if (falls && doubted > 0 && value >= RESET * (reached - doubted)) { // a single wild value
            double since = Math.max(0, value - (reached - doubted));
            grown = isPossible(since, ms) ? since : 0;
        } else if (falls) {
            fellFrom = Double.isNaN(fellFrom) ? reached : fellFrom;
            grown = value > 0 && isPossible(value, ms) ? value : 0;
        } else if (grown > 0 && !Double.isNaN(fellFrom)) {
            boolean isBack = value >= RESET * fellFrom && (hasJustFallen || !isPossible(grown, ms));
            level = isBack ? Math.max(fellFrom, value) : value;
            grown = isBack ? level - fellFrom : isPossible(grown, ms) ? grown : 0;
            fellFrom = Double.NaN;
        } else if (doubted == 0 && fastest > 0 && grown > LEAP * fastest * ms && grown > (1 - RESET) * reached) {
            leap = grown;
            grown = 0;
        } else {
            fastest = Math.max(fastest, grown / ms);
            grown += FASTER * grown >= doubted ? doubted : 0; // it goes on at that pace
        }
        hasJustFallen = falls;
        reached = level;
        reachedAt = time;
        return grown;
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
