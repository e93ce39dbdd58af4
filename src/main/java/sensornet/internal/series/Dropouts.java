package sensornet.internal.series;

import java.util.function.IntSupplier;

/**
 * Keeps a series of dropouts from passing as a device that sends in bursts. {@link Gaps} sees only a pause's neighbours, among which the
 * two look alike, and the learned silence limit adapts after three similar pauses. A sensor's earlier behaviour tells them apart. Times are
 * in milliseconds. Not thread-safe.
 */
final class Dropouts {
    /** After this many dropouts within the adapted limit, the sensor is taken to have changed its schedule. */
    private static final int MAX_TOLERATED = 24;
    /** A series of dropouts is over after this time without one. */
    private static final long SERIES_OVER_MS = 24 * 3_600_000L;

    private long steadyMs;
    private SilenceLimit lastExceeded;
    private int tolerated;
    private long seriesEnd = Long.MIN_VALUE;

    /** Returns the limit for a pause that begins at {@code time}, without any increase that the current series has caused. */
    SilenceLimit unadapted(long time, SilenceLimit learned) {
        boolean isInSeries = time < seriesEnd && tolerated < MAX_TOLERATED;
        return isInSeries && lastExceeded.millis() < learned.millis() ? lastExceeded : learned;
    }

    /**
     * Accepts the next pause, and returns whether it is a dropout.
     *
     * @param learned the silence limit at the start of the pause, without the terms of any rule
     * @param runLength gives the pause's {@link Gaps#runLength}
     */
    boolean take(long time, long length, SilenceLimit learned, IntSupplier runLength) {
        boolean isSilence = length > learned.millis();
        if (steadyMs <= SilenceLimit.LONG_MS) {
            // Until a sensor has reported for longer than a burst lasts, its long pauses may be its schedule.
            steadyMs = isSilence ? 0 : steadyMs + length;
            return false;
        }
        if (length <= unadapted(time, learned).millis() || isSlowerInterval(length, isSilence, runLength.getAsInt())) {
            return false;
        }
        lastExceeded = isSilence ? learned : lastExceeded;
        tolerated = isSilence ? 0 : tolerated + 1;
        seriesEnd = time + length + SERIES_OVER_MS;
        return true;
    }

    /** An interval of hours needs more proof, because a failing sensor that sends stray readings looks the same. */
    private static boolean isSlowerInterval(long length, boolean isSilence, int runLength) {
        return length <= SilenceLimit.LONG_MS ? runLength >= Gaps.SLOW_RUN : !isSilence && runLength >= MAX_TOLERATED;
    }
}
