package sensornet.domain.series;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.ValueKind;

/**
 * Remembers the newest value of each probe of a sensor, so that a reading of a cold probe does not end the excursion of a warm one. A value
 * stays in effect for at most its probe's {@link SilenceLimit#missedMs}. Times are milliseconds since 1970, and must not decrease.
 */
public final class LatestProbeValues {
    /**
     * The newest value of one probe.
     *
     * @param until the time at which the value expires, because the probe then counts as silent or has left this sensor
     */
    public record Standing(Probe probe, long time, double value, long until) {
        /**
         * Returns whether this value is still valid at {@code end}, and its probe runs alongside another probe instead of being replaced by
         * it. Call this as late as possible, because only the probe's later readings show that it was not replaced.
         */
        boolean countsUpTo(long end) {
            return probe.alternates && end <= until;
        }
    }

    /** The reporting interval and newest value of one probe. */
    public static final class Probe {
        private final IntervalEstimator estimator = new IntervalEstimator();
        private Standing newest;
        private boolean isExcluded;
        /** Whether this probe alternates with another: it has reported again after the other probe, without going silent in between. */
        private boolean alternates;
    }

    private final boolean mayBePair;
    private final Map<String, Probe> probes = new LinkedHashMap<>();
    private Probe lastHeard;

    /** @param ids the number of probe ids that the sensor has */
    public LatestProbeValues(ColumnMeaning meaning, int ids) {
        // Only measured levels, such as temperatures, are combined across probes. The values of two counters or two doors cannot be.
        mayBePair = ids > 1 && meaning.kind() == ValueKind.GAUGE;
    }

    /**
     * Accepts a reading, and returns the values of all probes that are then in effect. Returns none for a sensor with a single id.
     *
     * @param value NaN if the reading lacks the quantity
     * @param isExcluded whether a note excludes the reading; if so, its value is omitted from this and later results
     */
    public List<Standing> take(Stint stint, long time, double value, boolean isExcluded) {
        if (!mayBePair || Double.isNaN(value)) {
            return List.of();
        }
        Probe probe = probes.computeIfAbsent(stint.id(), id -> new Probe());
        boolean wasAlive = probe.newest != null && time <= probe.newest.until;
        probe.alternates |= wasAlive && lastHeard != probe;
        lastHeard = probe;
        probe.estimator.take(time);
        probe.newest = new Standing(probe, time, value, Math.min(stint.to(), time + probe.estimator.limit().missedMs()));
        probe.isExcluded = isExcluded;
        return standingAt(time);
    }

    private List<Standing> standingAt(long time) {
        List<Standing> standing = new ArrayList<>(2);
        for (Probe probe : probes.values()) {
            if (!probe.isExcluded && time < probe.newest.until) {
                standing.add(probe.newest);
            }
        }
        return standing;
    }

    /** Whether at least two probes have run side by side so far. */
    public boolean hasPair() {
        return probes.values().stream().filter(probe -> probe.alternates).count() > 1;
    }
}
