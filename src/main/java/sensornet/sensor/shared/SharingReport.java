package sensornet.sensor.shared;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import sensornet.domain.health.SharedSensor;
import sensornet.sensor.shared.Declaration.Claim;
import sensornet.sensor.shared.Declaration.State;

/**
 * Summarises all hosts' declarations by sensor. A warning makes {@code status} fail, so only problems that can be fixed get one. For
 * example, there is no warning if a sensor is in radio range of only one host.
 *
 * @param sensors the sensors that at least one member receives, sorted by id
 * @param warnings one-line messages for the user
 */
public record SharingReport(List<SharedSensor> sensors, List<String> warnings) {
    public SharingReport {
        sensors = List.copyOf(sensors);
        warnings = List.copyOf(warnings);
    }

    public SharingReport withWarning(String warning) {
        List<String> more = new ArrayList<>(warnings);
        more.add(warning);
        return new SharingReport(sensors, more);
    }

    /**
     * @param declared the declaration of each host that is not retired
     * @param members the members of the current view
     * @param hidden tests whether a sensor is to be left out of the report
     * @param names maps a sensor id to the name shown in warnings
     */
    public static SharingReport of(Map<String, Declaration> declared, Collection<String> members, Predicate<String> hidden,
            UnaryOperator<String> names) {
        SortedMap<String, SortedMap<String, Claim>> claims = new TreeMap<>();
        declared.forEach((host, declaration) -> declaration.claims()
                .forEach(claim -> claims.computeIfAbsent(claim.sensor(), id -> new TreeMap<>()).put(host, claim)));
        List<SharedSensor> sensors = new ArrayList<>();
        SortedMap<String, List<String>> idsByWarning = new TreeMap<>();
        claims.forEach((id, byHost) -> {
            List<String> hosts = byHost.keySet().stream().filter(h -> members.contains(h) && byHost.get(h).state() == State.OK).toList();
            List<String> lost = byHost.keySet().stream().filter(host -> !hosts.contains(host)).toList();
            List<String> failed = lost.stream().filter(host -> byHost.get(host).state() != State.FAINT).toList();
            if (hosts.isEmpty() || hidden.test(id)) {
                return;
            }
            boolean onlyOneLeft = hosts.size() == 1 && !failed.isEmpty();
            sensors.add(new SharedSensor(id, byHost.get(hosts.get(0)).polled(), hosts, lost, onlyOneLeft));
            if (onlyOneLeft) {
                List<String> why = failed.stream().map(host -> host + (members.contains(host) ? " gets nothing" : " is missing")).toList();
                idsByWarning.computeIfAbsent("only one host is left, " + hosts.get(0) + " (" + Declaration.abbreviate(why)
                        + "). Repair the source or the host, or retire a host that is gone for good", t -> new ArrayList<>()).add(id);
            }
            if (hosts.stream().map(host -> byHost.get(host).options()).distinct().count() > 1) {
                idsByWarning.computeIfAbsent("the offsets, map, only, drop or dedup differ between " + Declaration.abbreviate(hosts)
                        + ", so rows may be doubled or disagree. Give these hosts the same --sensor-option", t -> new ArrayList<>())
                        .add(id);
            }
        });
        List<String> warnings = new ArrayList<>();
        idsByWarning.forEach((text, ids) -> {
            List<String> named = ids.stream().map(names).distinct().toList();
            warnings.add((named.size() > 1 ? "shared sensors " : "shared sensor ") + Declaration.abbreviate(named) + ": " + text);
        });
        return new SharingReport(sensors, warnings);
    }
}
