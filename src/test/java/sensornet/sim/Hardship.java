package sensornet.sim;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import sensornet.model.GroupOptions;
import sensornet.replication.group.Priority;
import sensornet.replication.group.Settings;

/**
 * A lasting condition under which a group must record (G11). A few seeds are about one of them, and run with the product's timeouts.
 * {@code SIM_OPTS=-Dsim.hardship=SLOW_FLUSHES scripts/simulate.sh ...} tries nothing else.
 */
enum Hardship {
    SLOW_FLUSHES(Fault.SLOW_FLUSHES, (sim, rng) -> new SlowCardRun(sim, rng).live()),
    NARROW_PATH(Fault.NARROW_PATH, (sim, rng) -> new NarrowPathRun(sim, rng).live()),
    QUORUM_CHANGED(Fault.QUORUM_CHANGED, (sim, rng) -> new QuorumChangeRun(sim, rng).live());

    private static final double SHARE = 0.06;
    private static final long MS = SimClock.MS;

    /** A plan names its hardship by listing this fault with the weight 0. */
    private final Fault fault;
    private final BiConsumer<Simulation, Rng> story;

    Hardship(Fault fault, BiConsumer<Simulation, Rng> story) {
        this.fault = fault;
        this.story = story;
    }

    static Optional<Hardship> draw(long seed) {
        Rng rng = new Rng(seed).fork("hardship");
        Optional<Hardship> chosen = Optional.ofNullable(System.getProperty("sim.hardship")).map(Hardship::valueOf);
        return chosen.or(() -> rng.chance(SHARE) ? Optional.of(rng.pick(List.of(values()))) : Optional.empty());
    }

    static Optional<Hardship> of(Plan plan) {
        return Arrays.stream(values()).filter(hardship -> plan.faults().equals(Map.of(hardship.fault, 0))).findAny();
    }

    Plan plan(long seed) {
        Rng rng = new Rng(seed).fork("hardship's plan");
        int peers = (int) rng.between(3, 5);
        boolean changesQuorum = this == QUORUM_CHANGED;
        int quorum = changesQuorum || rng.chance(0.3) ? peers / 2 + 1 : 1;
        Settings settings = new Settings("sim", new GroupOptions(quorum, "id", 5_000, 20_000), Priority.ID, 5_000, 2_000, List.of());
        long networkDelay = rng.spread(200, 5 * MS);
        long diskDelay = rng.spread(200, 5 * MS);
        long feedGap = rng.spread(2_000 * MS, 15_000 * MS);
        // After a change of the quorum, rows that only a later host has may be renumbered.
        return new Plan(peers, quorum, true, rng.chance(0.6), settings, 100 * MS, false, rng.chance(0.5), networkDelay, 0.05, diskDelay,
                5_000, feedGap, 2, 100_000, 60_000 * MS, MS, Map.of(fault, 0), List.of(), 600_000 * MS, changesQuorum);
    }

    /** Starts the hosts, and returns when the faults are to end. */
    void live(Simulation sim, Rng rng) {
        sim.count(fault);
        story.accept(sim, rng);
    }
}
