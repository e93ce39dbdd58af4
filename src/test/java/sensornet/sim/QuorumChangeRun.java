package sensornet.sim;

import java.util.ArrayList;
import java.util.List;
import sensornet.model.Member;
import sensornet.replication.wire.Message;

/**
 * Some hosts have recorded with another quorum. Then all start with the plan's quorum, and their first rounds are interrupted. No data is
 * lost, so they must record afterwards.
 */
final class QuorumChangeRun implements Hooks {
    private final Simulation sim;
    private final Rng rng;
    private final ProgressCheck progress;
    private int interruptions;

    QuorumChangeRun(Simulation sim, Rng rng) {
        this.sim = sim;
        this.rng = rng;
        this.progress = new ProgressCheck(sim);
    }

    void live() {
        recordWithAnotherQuorum();
        sim.hooks = this;
        interruptions = 1 + rng.below(4);
        sim.startHosts();
        sim.runFor(progress.boundMs() / 2);
        interruptions = 0;
        sim.runFor(progress.boundMs() / 2);
        progress.checkReadingsAreOrdered();
    }

    private void recordWithAnotherQuorum() {
        int quorum = rng.chance(0.85) ? 1 + rng.below(sim.plan.quorum() - 1) : sim.hosts.size();
        List<SimHost> earlier = new ArrayList<>(sim.hosts);
        int hosts = rng.chance(0.6) ? quorum : (int) rng.between(quorum, sim.hosts.size());
        while (earlier.size() > hosts) {
            earlier.remove(rng.below(earlier.size()));
        }
        for (SimHost host : earlier) {
            host.useQuorum(quorum);
            host.start();
        }
        progress.awaitGroup(earlier);
        earlier.get(0).peer().feeder().offer(1 + rng.below(100));
        sim.runFor(5_000);
        for (SimHost host : earlier) {
            host.crash(Fault.CRASH);
            host.useQuorum(0);
        }
    }

    @Override
    public void afterDelivery(Member from, SimPeer to, Message message) {
        boolean isLevelling = message instanceof Message.Level || message instanceof Message.Fetch || message instanceof Message.Levelled;
        if (isLevelling && interruptions > 0 && rng.chance(0.4)) {
            interruptions--;
            SimHost victim = rng.chance(0.5) ? to.host() : sim.hostOf(from.id());
            sim.clock.after(0, () -> interrupt(victim));
        }
    }

    private void interrupt(SimHost victim) {
        if (rng.chance(0.6)) {
            victim.crash(Fault.CRASH);
            sim.clock.after(rng.spread(100, 20_000) * SimClock.MS, victim::start);
        } else {
            sim.net.separate(List.of(victim), sim.hosts);
            sim.clock.after(rng.between(6_000, 30_000) * SimClock.MS, sim.net::healAll);
        }
    }
}
