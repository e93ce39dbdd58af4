package sensornet.internal.series;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.internal.past.Stint;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.quantity.ValueKind;

/**
 * Remembers the newest value of each probe of a sensor, so that a reading of a cold probe does not end the excursion of a warm one. A value
 * stands for three of its probe's intervals at most. Times are milliseconds since 1970, and must not fall.
 */
public final class LatestProbeValues {
    /**
     * The newest value of one probe.
     *
     * @param until from then on the probe is silent, or no longer part of this sensor
     */
    public record Standing(Probe probe, long time, double value, long until) {
        /**
         * Whether it still counts up to that time. The last value of a probe that was replaced never does. Ask as late as possible, since
         * only later readings show that two probes run side by side.
         */
        boolean countsUpTo(long end) {
            return probe.takesTurns && end <= until;
        }
    }

    /** What is known of one id. */
    public static final class Probe {
        private final IntervalEstimator estimator = new IntervalEstimator();
        private Standing newest;
        private boolean isExcluded;
        /** Whether it has reported again after another probe, without having been silent. */
        private boolean takesTurns;
    }

    private final boolean mayBePair;
    private final Map<String, Probe> probes = new LinkedHashMap<>();
    private Probe lastHeard;

    /** @param ids how many the sensor has */
    public LatestProbeValues(ColumnMeaning meaning, int ids) {
        // Two meters or two doors have no common value.
        mayBePair = ids > 1 && meaning.kind() == ValueKind.GAUGE;
    }

    /**
     * Takes a reading, and returns the values that stand at its time, its own among them. A sensor with one id gets none.
     *
     * @param value NaN if the reading lacks the quantity
     * @param isExcluded by a note. Such a value must not count beside later readings either
     */
    public List<Standing> take(Stint stint, long time, double value, boolean isExcluded) {
        if (!mayBePair || Double.isNaN(value)) {
            return List.of();
        }
        Probe probe = probes.computeIfAbsent(stint.id(), id -> new Probe());
        boolean wasAlive = probe.newest != null && time <= probe.newest.until;
        probe.takesTurns |= wasAlive && lastHeard != probe;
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
        return probes.values().stream().filter(probe -> probe.takesTurns).count() > 1;
    }
}
