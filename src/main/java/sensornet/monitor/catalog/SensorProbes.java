package sensornet.monitor.catalog;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import sensornet.domain.choice.ProbeUse;
import sensornet.domain.series.SilenceLimit;
import sensornet.domain.series.UsualInterval;
import sensornet.monitor.alarm.book.Pairing;
import sensornet.monitor.alarm.notice.ProbeRole;
import sensornet.monitor.query.SensorTable.Last;

/**
 * Finds all current probes of a sensor, since {@link Catalog#listed} returns only one id per sensor. A second probe in the same freezer is
 * included whatever its {@link ProbeRole}, but a replaced probe is not.
 */
public final class SensorProbes {
    private final Catalog catalog;
    private final Map<String, ProbeRole> alarmRoles;
    private final Instant now = Instant.now();
    /** The latest values of the probes that share their name with another probe, keyed by id. */
    private final Map<String, Last> byId = new HashMap<>();

    /** @param all the latest values of all ids */
    public SensorProbes(Catalog catalog, List<Last> all) {
        this(catalog, all, Map.of());
    }

    /** @param alarmRoles the alarm engine's roles, by id. A probe without an entry counts as silent after three missed readings */
    public SensorProbes(Catalog catalog, List<Last> all, Map<String, ProbeRole> alarmRoles) {
        this.catalog = catalog;
        this.alarmRoles = alarmRoles;
        all.stream().filter(last -> catalog.ids(last.id()).size() > 1 && !catalog.isSuperseded(last.id()))
                .forEach(last -> byId.put(last.id(), last));
    }

    /** Returns a sensor's current probes, in the order in which they were named. {@code listed} is its probe that reported last. */
    public List<Last> of(Last listed) {
        return withSameName(listed).filter(probe -> pairing(probe).isMember() || !isOutlived(probe)).toList();
    }

    /** Returns the sensor's current probes, without those that are permanently gone. Falls back to {@code listed} if none remains. */
    public List<Last> expected(Last listed) {
        List<Last> expected = of(listed).stream().filter(probe -> role(probe) != ProbeRole.GONE).toList();
        return expected.isEmpty() ? List.of(listed) : expected;
    }

    public ProbeRole role(Last probe) {
        ProbeRole role = alarmRoles.get(probe.id());
        return role != null ? role : pairing(probe).role(probe.quietSince(now) != null, isOutlived(probe));
    }

    /** Returns whether another probe has taken over, either by the owner's choice or because this one has stopped. */
    boolean isReplaced(Last probe) {
        return catalog.isSuperseded(probe.id()) || isOutlived(probe)
                || catalog.logbook().filter(logbook -> ProbeUse.hasSuccessor(logbook, probe.id())).isPresent();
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

    /** Returns the probe's label for lists: "Freezer 1 (lab2)" if the sensor has several probes, otherwise "Freezer 1". */
    public static String label(String sensor, String id, int probes) {
        return probes > 1 ? sensor + " (" + id + ")" : sensor;
    }
}
