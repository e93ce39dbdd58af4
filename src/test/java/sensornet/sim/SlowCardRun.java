package sensornet.sim;

import java.util.List;
import sensornet.model.View;

/** Some hosts take up to 3 s for each flush. They must join, lead, survive a failover and merge, and a hung disk must still be removed. */
final class SlowCardRun {
    private static final long SLOWEST_FLUSH_MS = 3_000;

    private final Simulation sim;
    private final Rng rng;
    private final ProgressCheck progress;

    SlowCardRun(Simulation sim, Rng rng) {
        this.sim = sim;
        this.rng = rng;
        this.progress = new ProgressCheck(sim);
    }

    void live() {
        for (SimHost host : sim.hosts) {
            host.slowFlushes(rng.chance(0.6) ? Math.min(SLOWEST_FLUSH_MS, rng.between(1_000, 4_000)) : 0);
        }
        sim.startHosts();
        progress.awaitGroup(sim.hosts);
        List<Runnable> events = List.of(this::failover, this::mergeOneHost, this::mergeTwoSides, this::hangDuringFailover);
        rng.pick(events).run();
        progress.awaitGroup(sim.hosts);
        progress.checkReadingsAreOrdered();
    }

    private void failover() {
        SimHost failed = leader();
        List<SimHost> survivors = allBut(failed);
        Searches searches = Searches.of(survivors);
        failed.crash(Fault.CRASH);
        progress.awaitGroup(survivors);
        searches.checkNone("G11-slow-host-stays", sim);
        survivors.get(0).peer().feeder().offer(rng.below(300) + 1);
        failed.start();
        awaitJoinAtFirstAttempt(failed);
    }

    /** The host has to cut its own rows, which takes many flushes. */
    private void mergeOneHost() {
        SimHost alone = rng.pick(sim.hosts);
        List<SimHost> others = allBut(alone);
        separate(List.of(alone), others);
        others.get(0).peer().feeder().offer(300);
        sim.runFor(30_000);
        sim.net.healAll();
        awaitJoinAtFirstAttempt(alone);
    }

    private void mergeTwoSides() {
        int split = 1 + rng.below(sim.hosts.size() - 1);
        separate(sim.hosts.subList(0, split), sim.hosts.subList(split, sim.hosts.size()));
        sim.runFor(30_000);
        sim.net.healAll();
    }

    /** The others wait for the hung disk's promise, but for no longer than they would wait for an acknowledgement. */
    private void hangDuringFailover() {
        SimHost failed = leader();
        SimHost hung = allBut(failed).get(0);
        SimHost next = allBut(failed).get(sim.hosts.size() - 2);
        hung.hangDisk(true);
        failed.crash(Fault.CRASH);
        long limitMs = sim.plan.settings().heartbeatTimeoutMs();
        sim.runFor(limitMs + (sim.hosts.stream().anyMatch(host -> host != hung && host.flushMs() > 0) ? limitMs : -2_000));
        View view = next.peer().view();
        if (view == null || view.contains(hung.peer().identity())) {
            throw new Violation("G11-hung-disk-is-removed", next + " still waits for " + hung + "\n" + sim.states());
        }
        hung.hangDisk(false);
        failed.start();
    }

    private void separate(List<SimHost> one, List<SimHost> other) {
        sim.net.separate(one, other);
        progress.awaitView(one);
        progress.awaitView(other);
    }

    private void awaitJoinAtFirstAttempt(SimHost joiner) {
        Searches searches = Searches.of(List.of(joiner));
        progress.awaitGroup(sim.hosts);
        searches.checkNone("G11-slow-host-joins", sim);
    }

    private SimHost leader() {
        return sim.hostOf(sim.hosts.get(0).peer().view().leader().id());
    }

    private List<SimHost> allBut(SimHost one) {
        return sim.hosts.stream().filter(host -> host != one).toList();
    }
}
