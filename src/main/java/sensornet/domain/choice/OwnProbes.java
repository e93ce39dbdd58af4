package sensornet.domain.choice;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;
import sensornet.domain.calibration.Calibration;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookFullException;
import sensornet.replication.logbook.Roster;

/**
 * Assigns sensor ids to this host's probes, and publishes them as {@link ProbeClaim}s. An explicitly configured id always wins. Otherwise a
 * probe keeps the id that the group remembers. A new probe gets another probe's id only if it replaces a host's sole thermometer. The id is
 * looked up for every reading, so a wrong guess is corrected after a merge. Thread-safe.
 */
public final class OwnProbes {
    private static final int MAX_CLAIMS = 2_000;
    /** Limits the claims per probe, id and process, so that two hosts with the same id do not take it back and forth forever. */
    private static final int MAX_WRITES = 8;

    /**
     * A device, and how this host's options select it.
     *
     * @param address the device's address, or empty if unknown
     * @param option the id of the {@code --sensor} option that selects the device
     * @param id the sensor id derived from that option
     * @param isOnlyOne whether this is the option's only device, which then gets the option's id
     * @param isAnyOne whether the option accepts any 1-Wire probe
     */
    public record Probe(String address, String option, String id, boolean isOnlyOne, boolean isAnyOne) {
        Probe withId(String other) {
            return new Probe(address, option, other, isOnlyOne, isAnyOne);
        }
    }

    private final Logbook logbook;
    private final Set<String> positionalIds;
    private final LongSupplier wallClock;
    private final Map<String, Integer> writes = new HashMap<>();

    /** @param positionalIds the ids of the {@code --sensor} options that have no explicit id, and so get one from their position */
    public OwnProbes(Logbook logbook, Set<String> positionalIds, LongSupplier wallClock) {
        this.logbook = logbook;
        this.positionalIds = Set.copyOf(positionalIds);
        this.wallClock = wallClock;
    }

    /** Returns the probe's id. An absent probe may have failed or moved to another host, so it never overrides an existing claim. */
    synchronized String idOf(Probe probe, boolean isConnected) {
        Roster roster = logbook.roster(); // Read this first, so that the claims are at least as new as the roster.
        ProbeIds known = new ProbeIds(logbook.all(ProbeClaim.KIND));
        boolean isExplicit = probe.isOnlyOne() && !positionalIds.contains(probe.option());
        String id = isExplicit ? probe.id() : choose(probe, known, roster.self());
        if (!ProbeIds.isSerial(probe.address()) || !roster.caughtUp()) {
            return id;
        }
        Optional<ProbeClaim> held = known.ofProbe(probe.address());
        if (isConnected || (held.isEmpty() && !known.isTaken(probe.id()))) {
            known.claims().stream().filter(claim -> claim.serial().equals(probe.address()) && !claim.id().equals(id)
                    && claim.mistakenUntil() == 0 && known.isMistake(claim))
                    .forEach(claim -> write(claim.renewed(roster.self(), claim.isSure(), wallClock.getAsLong()), known));
            boolean isSure = isExplicit || roster.members().size() > 1;
            write(held.filter(claim -> claim.id().equals(id)).map(claim -> claim.renewed(roster.self(), isSure || claim.isSure(), 0))
                    .orElseGet(() -> newClaim(id, probe.address(), roster.self(), isSure, known)), known);
        }
        return id;
    }

    private static String choose(Probe probe, ProbeIds known, String host) {
        Optional<ProbeClaim> held = known.ofProbe(probe.address());
        if (held.isPresent()) {
            return held.get().id();
        }
        // A replacement for a host's only thermometer inherits its id, and so stays monitored.
        boolean isReplacement = probe.isOnlyOne() && probe.isAnyOne()
                && known.ofId(probe.id()).map(owner -> owner.host().equals(host)).orElse(true);
        if (isReplacement || !known.isTaken(probe.id())) {
            return probe.id();
        }
        return ProbeIds.isSerial(probe.address()) ? ProbeIds.spareId(host, probe.address()) : ProbeIds.spareId(probe.id(), "other");
    }

    private ProbeClaim newClaim(String id, String serial, String host, boolean isSure, ProbeIds known) {
        long generation = known.nextGeneration(id, serial);
        boolean hadOtherProbe = known.claims().stream().anyMatch(claim -> claim.hasId(id) && !claim.serial().equals(serial));
        String inherited = logbook.get(Calibration.KIND, id).filter(event -> hadOtherProbe).map(event -> event.id().toString()).orElse("");
        return new ProbeClaim(id, serial, host, isSure || generation > 0, generation, wallClock.getAsLong(), inherited, 0);
    }

    private void write(ProbeClaim claim, ProbeIds known) {
        String key = claim.edit().key();
        if (known.claims().contains(claim) || writes.getOrDefault(key, 0) >= MAX_WRITES) {
            return;
        }
        writes.merge(key, 1, Integer::sum);
        try {
            if (known.claims().size() < MAX_CLAIMS || logbook.get(ProbeClaim.KIND, key).isPresent()) {
                logbook.append("", claim.edit());
            } else {
                warn(claim, "it has " + MAX_CLAIMS + " of them");
            }
        } catch (LogbookFullException e) {
            warn(claim, e.getMessage());
        }
    }

    private static void warn(ProbeClaim claim, String why) {
        LoggerFactory.getLogger(OwnProbes.class).warn("The logbook takes no further probe ({}): write --sensor {}=hwmon:{}, so that it"
                + " keeps its id", why, claim.id(), claim.serial());
    }
}
