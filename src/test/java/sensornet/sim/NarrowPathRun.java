package sensornet.sim;

import java.util.List;

/** The path between two sides drops large packets, as a VPN with a wrong MTU does. Each side must record. */
final class NarrowPathRun {
    /** So many readings fill several packets. */
    private static final int BACKLOG = 300;
    private static final long POLL_MS = 200;

    private final Simulation sim;
    private final Rng rng;
    private final ProgressCheck progress;
    private final List<SimHost> far;
    private final List<SimHost> near;

    NarrowPathRun(Simulation sim, Rng rng) {
        this.sim = sim;
        this.rng = rng;
        progress = new ProgressCheck(sim);
        SimHost first = rng.pick(sim.hosts);
        far = sim.hosts.stream().filter(host -> host == first || (rng.chance(0.15) && host.index() < first.index() - 1)).toList();
        near = sim.hosts.stream().filter(host -> !far.contains(host)).toList();
    }

    void live() {
        sim.startHosts();
        progress.awaitGroup(sim.hosts);
        if (sim.plan.quorum() == 1 && rng.chance(0.7)) {
            meetALongerHistory();
            progress.checkReadingsAreOrdered();
        } else {
            narrow(rng.chance(0.5));
            far.get(0).peer().feeder().offer(BACKLOG);
            sim.runFor(progress.boundMs());
            // A host that can copy and cannot submit is readmitted until its backoff exceeds the time for which it waits.
            progress.checkReadingsAreOrdered(far);
        }
    }

    /** The near side cannot copy the longer history. It must not cut its rows for it, and its retries must not interrupt it. */
    private void meetALongerHistory() {
        sim.net.separate(far, near);
        progress.awaitGroup(far);
        progress.awaitGroup(near);
        far.get(0).peer().feeder().offer(BACKLOG);
        far.get(0).peer().feeder().offer(BACKLOG);
        near.get(0).peer().feeder().offer(BACKLOG / 10);
        sim.runFor(5_000);
        sim.net.healAll();
        narrow(rng.chance(0.5));
        if (sim.pieceBytes < Integer.MAX_VALUE) {
            sim.runFor(progress.boundMs() / 2);
            return; // Small pieces may get through.
        }
        keepRowsFor(progress.boundMs() / 2);
        Searches searches = Searches.of(near);
        sim.runFor(progress.boundMs());
        searches.checkNone("G11-retries-do-not-pause", sim);
    }

    /** Later rows may be cut, because the near hosts can give up one by one, and then merge with each other. */
    private void keepRowsFor(long ms) {
        int shown = near.stream().mapToInt(host -> host.journal().committed()).min().orElseThrow();
        for (long waitedMs = 0; waitedMs < ms; waitedMs += POLL_MS) {
            sim.runFor(POLL_MS);
            if (near.stream().anyMatch(host -> host.journal().last() < shown)) {
                throw new Violation("G11-retries-do-not-cut", near + " have cut rows for a history that they cannot copy\n" + sim.states());
            }
        }
    }

    private void narrow(boolean bothWays) {
        for (SimHost from : far) {
            for (SimHost to : near) {
                sim.net.setNarrow(from, to, true);
                sim.net.setNarrow(to, from, bothWays);
            }
        }
    }
}
