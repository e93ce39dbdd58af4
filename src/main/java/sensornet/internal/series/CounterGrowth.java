package sensornet.internal.series;

/**
 * Turns the readings of one counter, in the order of time, into amounts. After a reset it counts from 0, as far as the counter can have
 * got there at its pace. A higher level is that of another meter, or of the same one after a dropout.
 */
public final class CounterGrowth {
    /** A counter that falls by less than a tenth has jittered, and has not begun again. */
    private static final double RESET = 0.9;
    /** Around a fall, growth is believed up to so many times the fastest that was seen. */
    private static final double FASTER = 10;

    private double reached = Double.NaN;
    private long reachedAt;
    /** In a millisecond. */
    private double fastest;
    /** The level before a fall, until it has risen again; else NaN. */
    private double fellFrom = Double.NaN;
    private boolean hasJustFallen;

    /** By how much it has grown since the reading before. */
    public double next(long time, double value) {
        long ms = Math.max(1, time - reachedAt);
        boolean falls = value < RESET * reached;
        double level = falls || Double.isNaN(reached) ? value : Math.max(reached, value);
        double grown = Double.isNaN(reached) ? 0 : level - reached;
        if (falls) {
            fellFrom = Double.isNaN(fellFrom) ? reached : fellFrom;
            grown = value > 0 && isPossible(value, ms) ? value : 0;
        } else if (grown > 0 && !Double.isNaN(fellFrom)) {
            boolean isBack = value >= RESET * fellFrom && (hasJustFallen || !isPossible(grown, ms));
            level = isBack ? Math.max(fellFrom, value) : value;
            grown = isBack ? level - fellFrom : isPossible(grown, ms) ? grown : 0;
            fellFrom = Double.NaN;
        } else {
            fastest = Math.max(fastest, grown / ms);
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
    }
}
