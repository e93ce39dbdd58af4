package sensornet.sim;

import java.util.ArrayList;
import java.util.List;
import sensornet.replication.group.Phase;
import sensornet.replication.group.PhaseReason;
import sensornet.replication.group.ViewListener;

/** Records each time that a peer has to search for a group, because it has lost its view or has failed to join. */
final class Searches implements ViewListener {
    private final List<String> reasons = new ArrayList<>();

    private Searches() {
    }

    /** Monitors the peers that run on these hosts now. */
    static Searches of(List<SimHost> hosts) {
        Searches searches = new Searches();
        hosts.forEach(host -> host.peer().group().addListener(searches));
        return searches;
    }

    @Override
    public void onInstalled() {
    }

    @Override
    public void onPhase(Phase phase, PhaseReason reason) {
        if (phase == Phase.SEARCHING) {
            reasons.add(reason.text());
        }
    }

    void checkNone(String invariant, Simulation sim) {
        if (!reasons.isEmpty()) {
            throw new Violation(invariant, "a peer had to search for a group: " + reasons + "\n" + sim.states());
        }
    }
}
