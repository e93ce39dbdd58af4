package sensornet.internal.series;

/**
 * How long a sensor may go without reporting. Alarms and rule trials use {@link #millis}. The displayed sensor state uses {@link #quietMs},
 * and the gaps in charts, summaries and reports are based on the same criteria. Times are in milliseconds.
 *
 * @param usualMs the usual time between two reports, or 0 or less while it is unknown
 * @param missedMs the time after which the sensor has missed three readings
 * @param routineMs twice the longest gap of a typical day, or 0 if the sensor has no such gaps
 * @param maxMs the longest pause that can be learned as normal
 */
public record SilenceLimit(long usualMs, long missedMs, long routineMs, long maxMs, Terms terms) {
    /**
     * The minimum learned limit. A host that loses power stalls all readings until the group removes it (20 s by default), and that must
     * not raise an alarm for every sensor.
     */
    public static final long MIN_MS = 60_000;
    /** A rule's {@code for} delay extends the silence limit to at most this. A longer learned limit is pointed out to the user. */
    public static final long LONG_MS = 3_600_000;

    /**
     * The settings in a sensor's rules that affect its silence limit.
     *
     * @param setMs the limit set by a {@code silent} rule, or 0 if there is none
     * @param forMs the shortest {@code for} delay of the sensor's threshold rules; silence need not raise an alarm sooner than a thaw
     */
    public record Terms(long setMs, long forMs) {
        public static final Terms NONE = new Terms(0, 0);
    }

    public SilenceLimit under(Terms other) {
        return new SilenceLimit(usualMs, missedMs, routineMs, maxMs, other);
    }

    public boolean isKnown() {
        return usualMs > 0;
    }

    /** Returns the length of silence that raises an alarm. After that time, rules also stop relying on the last value. */
    public long millis() {
        return terms.setMs() > 0 ? terms.setMs() : Math.max(Math.max(paceMs(), routineMs), Math.min(terms.forMs(), LONG_MS));
    }

    /** Returns the time after which the sensor is displayed as silent. It omits the allowances that only prevent nuisance alarms. */
    public long quietMs() {
        return terms.setMs() > 0 ? terms.setMs() : missedMs;
    }

    /** Returns the limit based on the reporting interval alone: the time after a reading within which another can be expected. */
    public long paceMs() {
        return Math.max(MIN_MS, missedMs);
    }

    /**
     * Returns whether a past pause was a gap.
     *
     * @param missedThree whether three readings were missed according to {@link Gaps}, which detects a new interval from its first pause
     */
    boolean isGap(long lengthMs, boolean missedThree) {
        return terms.setMs() > 0 ? lengthMs > terms.setMs() : lengthMs > maxMs || missedThree;
    }
}
