package sensornet.catalog;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import sensornet.alarm.Pairing;
import sensornet.alarm.ProbeRole;
import sensornet.base.Internal;
import sensornet.internal.series.SilenceLimit;
import sensornet.internal.series.UsualInterval;
import sensornet.query.SensorTable.Last;

/**
 * The probes that each sensor has at present. {@link Catalog#listed} has one id for each sensor, and this finds the others: a second probe
 * in the same freezer counts, whatever its {@link ProbeRole} is, and one that was replaced does not.
 */
@Internal
public final class SensorProbes {
    private final Catalog catalog;
    private final Map<String, ProbeRole> judged;
    private final Instant now = Instant.now();
    /** Only the ids that share their name with another. */
    private final Map<String, Last> byId = new HashMap<>();

    /** @param all the present values of all ids */
    public SensorProbes(Catalog catalog, List<Last> all) {
        this(catalog, all, Map.of());
    }

    /** @param judged by id, what the alarms say. Any other probe is silent when it has missed three readings */
    public SensorProbes(Catalog catalog, List<Last> all, Map<String, ProbeRole> judged) {
        this.catalog = catalog;
        this.judged = judged;
        all.stream().filter(last -> catalog.ids(last.id()).size() > 1 && !catalog.isSuperseded(last.id()))
                .forEach(last -> byId.put(last.id(), last));
    }

    /**
     * In the order in which they got the sensor's name.
     *
     * @param listed the sensor's id that was heard last
     */
    public List<Last> of(Last listed) {
        return withSameName(listed).filter(probe -> pairing(probe).isMember() || !isOutlived(probe)).toList();
    }

    /** Those of {@link #of} that are not gone, unless the sensor has no other. */
    public List<Last> expected(Last listed) {
        List<Last> expected = of(listed).stream().filter(probe -> role(probe) != ProbeRole.GONE).toList();
        return expected.isEmpty() ? List.of(listed) : expected;
    }

    public ProbeRole role(Last probe) {
        ProbeRole role = judged.get(probe.id());
        return role != null ? role : pairing(probe).role(probe.quietSince(now) != null, isOutlived(probe));
    }

    private Stream<Last> withSameName(Last probe) {
        return byId.containsKey(probe.id()) ? catalog.ids(probe.id()).stream().map(byId::get).filter(Objects::nonNull) : Stream.of(probe);
    }

    private boolean isOutlived(Last probe) {
        return withSameName(probe).anyMatch(other -> hasStoppedBefore(probe, other));
    }

    private static boolean hasStoppedBefore(Last probe, Last newest) {
        long usual = probe.pace().usualMillis() > 0 ? probe.pace().usualMillis() : newest.pace().usualMillis();
        return newest.pace().heard() - probe.pace().heard() > (usual > 0 ? UsualInterval.quietAfter(usual) : SilenceLimit.LONG_MS);
    }

    private Pairing pairing(Last probe) {
        return catalog.logbook().map(logbook -> Pairing.of(logbook, probe.id())).orElse(Pairing.NONE);
    }

    /** As the alarms call a probe: "Freezer 1 (lab2)" for one of several, and else by its sensor's name. */
    public static String label(String sensor, String id, int probes) {
        return probes > 1 ? sensor + " (" + id + ")" : sensor;
    }
}
