package sensornet.base;

/**
 * Exponential backoff: each delay is {@code factor} times the one before, from {@code first} up to {@code max}. The caller chooses the
 * unit, and remembers the last delay.
 */
public record Backoff(long first, int factor, long max) {
    public static Backoff doubling(long first, long max) {
        return new Backoff(first, 2, max);
    }

    /** Returns the delay that follows {@code last}, which is 0 if there was none yet. */
    public long after(long last) {
        return Math.clamp(factor * last, first, max);
    }
}
