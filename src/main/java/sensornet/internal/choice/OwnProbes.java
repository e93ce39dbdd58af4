package sensornet.internal.choice;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;
import sensornet.internal.calibration.Calibration;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookFullException;
import sensornet.logbook.Roster;

/**
 * Gives the probes of this host their ids, and tells the group. An id that the owner wrote holds. Otherwise a probe has the id that the
 * group remembers, and a new one never gets another's. It is asked for each reading, so a merge corrects a guess. Any thread.
 */
public final class OwnProbes {
    private static final int MOST_CLAIMS = 2_000;
    /** For one probe and start. Two hosts whose options want the same id would take it from each other for ever. */
    private static final int MOST_WRITES = 8;

    /**
     * A device, and what the options of this host say about it.
     *
     * @param address empty if it is not known
     * @param option the id of the {@code --sensor} that selects it
     * @param id the one that follows from that option
     * @param isOnlyOne whether the option has no other device, and so gives it its own id
     * @param isAnyOne whether the option takes whichever 1-Wire probe there is
     */
    public record Probe(String address, String option, String id, boolean isOnlyOne, boolean isAnyOne) {
    }

    private final Logbook logbook;
    private final Set<String> byPlace;
    private final LongSupplier wallClock;
    private final Map<String, Integer> writes = new HashMap<>();

    /** @param byPlace the ids of the options that name none */
    public OwnProbes(Logbook logbook, Set<String> byPlace, LongSupplier wallClock) {
        this.logbook = logbook;
        this.byPlace = Set.copyOf(byPlace);
        this.wallClock = wallClock;
    }

    /** @param isThere if not, it may be dead or on another host, and takes nothing from anybody */
    synchronized String idOf(Probe probe, boolean isThere) {
        Roster roster = logbook.roster(); // first: the claims must be as new as what it says
        ProbeIds known = new ProbeIds(logbook.all(ProbeClaim.KIND));
        boolean isWritten = probe.isOnlyOne() && !byPlace.contains(probe.option());
        String id = isWritten ? probe.id() : choose(probe, known, roster.self());
        if (!ProbeIds.isSerial(probe.address()) || !roster.caughtUp()) {
            return id;
        }
        Optional<ProbeClaim> held = known.ofProbe(probe.address());
        if (isThere || (held.isEmpty() && !known.isTaken(probe.id()))) {
            known.claims().stream().filter(claim -> claim.serial().equals(probe.address()) && !claim.id().equals(id)
                    && claim.mistakenUntil() == 0 && known.isMistake(claim))
                    .forEach(claim -> write(claim.renewed(roster.self(), claim.isSure(), wallClock.getAsLong()), known));
            boolean isSure = isWritten || roster.keepers().size() > 1;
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
        // The only thermometer of a host goes on under its id when it is replaced, and so stays watched.
        boolean takesPlace = probe.isOnlyOne() && probe.isAnyOne()
                && known.ofId(probe.id()).map(owner -> owner.host().equals(host)).orElse(true);
        if (takesPlace || !known.isTaken(probe.id())) {
            return probe.id();
        }
        return ProbeIds.isSerial(probe.address()) ? ProbeIds.spareId(host, probe.address()) : ProbeIds.spareId(probe.id(), "other");
    }

    private ProbeClaim newClaim(String id, String serial, String host, boolean isSure, ProbeIds known) {
        long generation = known.nextGeneration(id, serial);
        boolean wasAnothers = known.claims().stream().anyMatch(claim -> claim.has(id) && !claim.serial().equals(serial));
        String inherited = logbook.get(Calibration.KIND, id).filter(event -> wasAnothers).map(event -> event.id().toString()).orElse("");
        return new ProbeClaim(id, serial, host, isSure || generation > 0, generation, wallClock.getAsLong(), inherited, 0);
    }

    private void write(ProbeClaim claim, ProbeIds known) {
        if (known.claims().contains(claim) || writes.getOrDefault(claim.serial(), 0) >= MOST_WRITES) {
            return;
        }
        writes.merge(claim.serial(), 1, Integer::sum);
        try {
            if (known.claims().size() < MOST_CLAIMS || logbook.get(ProbeClaim.KIND, claim.edit().key()).isPresent()) {
                logbook.append("", claim.edit());
            } else {
                warn(claim, "it has " + MOST_CLAIMS + " of them");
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
