package sensornet.sim;

/**
 * A network in which not everybody reaches everybody, for as long as it lasts: pairs that are cut, hosts that can dial and
 * cannot be dialled. Nothing else happens, and while it lasts readings must be ordered: see {@link ProgressCheck}.
 */
final class PartialNetwork {
    /** Of all seeds; {@code SIM_OPTS=-Dsim.partial=1 scripts/simulate.sh ...} tries nothing else. */
    private static final double SHARE = Double.parseDouble(System.getProperty("sim.partial", "0.05"));

    private final Simulation sim;
    private final Rng rng;

    private PartialNetwork(Simulation sim, Rng rng) {
        this.sim = sim;
        this.rng = rng;
    }

    /** Null for most seeds. */
    static PartialNetwork draw(Simulation sim, Rng rng) {
        boolean drawn = rng.chance(SHARE);
        return sim.plan.peers() > 1 && sim.plan.faultTime() > 0 && drawn ? new PartialNetwork(sim, rng) : null;
    }

    /** One or two such networks, one after the other; the first from the start, or once there is a group. */
    void live() {
        ProgressCheck progress = new ProgressCheck(sim);
        sim.stopFeeding();
        if (rng.chance(0.5)) {
            sim.runFor(progress.boundMs() / 4);
        }
        int times = (int) rng.between(1, 2);
        for (int i = 0; i < times; i++) {
            sim.net.healAll();
            cutSome();
            sim.count(Fault.PARTIAL_NETWORK);
            sim.runFor(progress.boundMs());
            progress.checkReadingsAreOrdered();
        }
    }

    /** Connections that stand go on through a closed door, so they are broken, sooner or later. */
    private void cutSome() {
        double pairs = rng.between(1, 8) / 10.0;
        boolean doors = rng.chance(0.5);
        for (SimHost a : sim.hosts) {
            boolean closed = doors && rng.chance(0.3);
            for (SimHost b : sim.hosts) {
                sim.net.cutDials(b, a, closed || doors && rng.chance(0.1));
                if (a.index() < b.index() && rng.chance(pairs)) {
                    boolean udp = rng.chance(0.7);
                    sim.net.cut(a, b, true, udp, true);
                    sim.net.cut(b, a, true, udp, true);
                }
            }
        }
        if (rng.chance(0.7)) {
            sim.net.resetAll();
        }
    }
}
