package sensornet.domain.series;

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
    /**
     * The longest silence limit that a rule's {@code for} delay can produce. It is also the default limit while the reporting interval is
     * unknown, and the user is informed if a learned limit exceeds it.
     */
    public static final long LONG_MS = 3_600_000;

    /**
     * The settings in a sensor's rules that affect its silence limit.
     *
     * @param setMs the limit set by a {@code silent} rule, or 0 if there is none
     * @param forMs the shortest {@code for} delay of the sensor's threshold rules. If a freezer may be too warm for 30 minutes without an
     *     alarm, it may also be silent for that long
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

    /** Returns the length of silence after which the sensor is displayed as silent. The alarm may come later: see {@link #millis}. */
    public long quietMs() {
        return terms.setMs() > 0 ? terms.setMs() : missedMs;
    }

    /** Returns the silence limit from the reporting interval alone: the time for three missed readings, but at least a minute. */
    public long paceMs() {
        return Math.max(MIN_MS, missedMs);
    }

    /**
     * Returns whether a past pause was a gap.
     *
     * @param missedThree whether {@link Gaps} found that three readings were missed. It is used instead of {@link #missedMs} because it
     *     also sees later readings, and so recognizes a changed reporting interval at once
     */
    boolean isGap(long lengthMs, boolean missedThree) {
        return terms.setMs() > 0 ? lengthMs > terms.setMs() : lengthMs > maxMs || missedThree;
    }
}
