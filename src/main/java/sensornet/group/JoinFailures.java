package sensornet.group;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.Member;

/**
 * Logs a warning when a {@link Newcomer} keeps failing to join. It only observes, and never changes the retries. Guarded by the
 * GroupView monitor.
 */
final class JoinFailures implements ViewListener {
    private static final Logger LOG = LoggerFactory.getLogger(JoinFailures.class);
    /** Fewer failures are normal, since an election or a leader's restart can interrupt one or two attempts in a healthy group. */
    private static final int WARN_FROM_FAILURES = 3;
    private static final long WARN_EVERY_MS = 300_000;

    private final GroupView group;
    private final RareWarnings warnings = new RareWarnings(WARN_EVERY_MS);
    /** The leader whose offer this peer has accepted, or null if no attempt is in progress. */
    private Member leader;
    private long failures;

    JoinFailures(GroupView group) {
        this.group = group;
    }

    void onAttempt(Member offering) {
        leader = offering;
    }

    @Override
    public void onPhase(Phase phase, PhaseReason reason) {
        if (phase != Phase.SEARCHING || leader == null) {
            return;
        }
        failures++;
        if (failures >= WARN_FROM_FAILURES && warnings.allows(group.now())) {
            LOG.warn("Cannot finish joining the group led by {} at {}: {} attempts have failed (last: {}). Likely causes: the network drops"
                    + " full-size packets (check the MTU of any VPN or tunnel), a firewall or an unreliable link, or a very slow disk on"
                    + " either host. This peer keeps trying", leader.id(), leader.address(), failures, reason);
        }
        leader = null;
    }

    @Override
    public void onInstalled() {
        leader = null;
        if (group.view().members().size() > 1) { // A peer that leads alone between its attempts has still not joined.
            failures = 0;
        }
    }
}
