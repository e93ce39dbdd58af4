package sensornet.monitor.catalog;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sensornet.domain.choice.ConnectedProbes;
import sensornet.domain.choice.ProbeClaim;
import sensornet.domain.choice.ProbeIds;
import sensornet.domain.choice.ProbeState;
import sensornet.domain.choice.ProbeUse;
import sensornet.monitor.alarm.book.Pairing;
import sensornet.monitor.query.SensorTable;
import sensornet.replication.logbook.Logbook;

/** Determines which of the group's wired probes the owner can add, and which she can replace. An instance serves one request. */
public final class ProbeOffers {
    /** A probe with a single reading has no usual interval, and counts as silent after this time. */
    private static final long SINGLE_READING_MS = 60_000;

    /** @param id the probe's sensor id, or empty if it never had one */
    public record Probe(String serial, String host, ProbeState state, String id) {
    }

    final Logbook logbook;
    final Catalog catalog;
    final ProbeIds claims;
    final List<String> hosts;
    private final Map<String, SensorTable.Last> newest = new HashMap<>();
    private final SensorProbes ofSensor;
    private final Instant now;

    /** @param hosts the members of the view. Another host's list of connected probes is outdated */
    public ProbeOffers(Logbook logbook, Catalog catalog, List<SensorTable.Last> values, List<String> hosts, Instant now) {
        this.logbook = logbook;
        this.catalog = catalog;
        this.hosts = hosts;
        this.now = now;
        claims = new ProbeIds(logbook.all(ProbeClaim.KIND));
        ofSensor = new SensorProbes(catalog, values);
        values.forEach(last -> newest.put(last.id(), last));
    }

    /** Returns the probes that are connected, but not read. */
    public List<Probe> offered() {
        List<Probe> offered = new ArrayList<>();
        for (String host : hosts) {
            for (String serial : ConnectedProbes.of(logbook, host)) {
                ProbeUse use = ProbeUse.of(logbook, serial);
                if (!use.isReadBy(host) && !isReadElsewhere(use, host)) {
                    offered.add(new Probe(serial, host, stateOn(host, use), idOf(use)));
                }
            }
        }
        return offered;
    }

    /** Returns the claims of the probes that are in service but silent. */
    public List<ProbeClaim> replaceable() {
        Map<String, ProbeClaim> byId = new TreeMap<>();
        // Overruled claims count too, because a sensor whose probe has moved to another appliance needs a new probe.
        for (ProbeClaim claim : claims.claims()) {
            if (claim.mistakenUntil() == 0 && !isReporting(claim.id()) && isInService(claim.id())) {
                byId.putIfAbsent(claim.id(), claim);
            }
        }
        return List.copyOf(byId.values());
    }

    /** A removed probe's sensor stays in service, because the owner may remove a broken probe before she has a new one. */
    private boolean isInService(String id) {
        if (catalog.isHidden(id)) {
            return false;
        }
        if (isReplaced(id)) {
            // The successor is missing if two hosts have given one new probe to two sensors at once.
            return catalog.ids(id).size() == 1;
        }
        return !isOutlived(id) || pairStillHasReplacedProbe(id);
    }

    /** If both probes of a pair are silent, the alarm engine may drop the one that the owner has not replaced yet. */
    private boolean pairStillHasReplacedProbe(String id) {
        return catalog.ids(id).stream().anyMatch(other -> isReplaced(other) && Pairing.of(logbook, other).isMember());
    }

    private boolean isReplaced(String id) {
        return useOf(id).filter(use -> use.state() == ProbeState.REPLACED).isPresent();
    }

    /** Returns the entry of the probe that has this sensor id, if a probe still has it. */
    Optional<ProbeUse> useOf(String id) {
        return claims.ofId(id).map(claim -> ProbeUse.of(logbook, claim.serial()));
    }

    private String idOf(ProbeUse use) {
        return claims.ofProbe(use.serial()).map(ProbeClaim::id).orElse(use.id());
    }

    private boolean isReadElsewhere(ProbeUse use, String host) {
        String id = idOf(use);
        if (use.state() == ProbeState.ADDED) {
            boolean isStarting = !newest.containsKey(id) && hosts.contains(use.host())
                    && ConnectedProbes.of(logbook, use.host()).contains(use.serial());
            return isStarting || isReporting(id);
        }
        return use.state() == ProbeState.NONE && !wasLastReadBy(host, use) && isReporting(id);
    }

    private boolean wasLastReadBy(String host, ProbeUse use) {
        return claims.ofProbe(use.serial()).filter(claim -> claim.host().equals(host)).isPresent();
    }

    private ProbeState stateOn(String host, ProbeUse use) {
        String id = idOf(use);
        if (catalog.isRetired(id)) {
            return ProbeState.RETIRED;
        }
        if (use.state() != ProbeState.NONE && use.state() != ProbeState.ADDED) {
            return use.state();
        }
        // Setup changes only options, so the probes that it has replaced or removed have no entry.
        if (id.isEmpty()) {
            boolean hasLostItsId = claims.claims().stream().anyMatch(claim -> claim.serial().equals(use.serial()));
            return hasLostItsId ? ProbeState.REPLACED : ProbeState.NEW;
        }
        if (isOutlived(id)) {
            return ProbeState.REPLACED;
        }
        return use.state() == ProbeState.NONE && wasLastReadBy(host, use) ? ProbeState.REMOVED : ProbeState.MOVED;
    }

    /** Returns whether another probe has taken over the id's sensor. The silent probe of a pair still belongs to its sensor. */
    private boolean isOutlived(String id) {
        SensorTable.Last last = newest.get(id);
        return last != null && !ofSensor.of(last).contains(last);
    }

    private boolean isReporting(String id) {
        SensorTable.Last last = newest.get(id);
        if (last == null) {
            return false;
        }
        return last.pace().usualMillis() < 0 ? now.toEpochMilli() - last.pace().heard() < SINGLE_READING_MS : last.quietSince(now) == null;
    }
}
