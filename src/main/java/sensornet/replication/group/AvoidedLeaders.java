package sensornet.replication.group;

import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.BoundedMap;
import sensornet.model.Identity;
import sensornet.model.Member;

/**
 * The leaders that this peer has repeatedly failed to join. A newcomer records nothing, so it stops trying, and forms or joins another
 * group (attack F34). It gives up that group only after a trial has shown that copying works again. Guarded by the GroupView monitor.
 *
 * <p>See "Failed attempts" in docs/internals/protocol.md.
 */
final class AvoidedLeaders implements ViewListener {
    private static final Logger LOG = LoggerFactory.getLogger(AvoidedLeaders.class);
    /** Fewer timeouts are normal, since a short network partition can interrupt one or two attempts. */
    private static final int MAX_TIMEOUTS = 3;
    private static final int MAX_LEADERS = 16;
    /** The pause between trials begins at two election timeouts, and doubles up to this factor. */
    private static final int MAX_PAUSE_FACTOR = 16;
    /** A leader that has made no offer for this long has failed, or has joined another group. */
    private static final long OFFER_LASTS_MS = 60_000;
    private static final long WARN_EVERY_MS = 300_000;

    /** @param last where the journal ended when the attempt began */
    private record Attempt(Member leader, long beganAt, long last) {
    }

    private final GroupView group;
    private final Map<Identity, Integer> timeouts = BoundedMap.of(MAX_LEADERS);
    private final Map<Identity, Long> offeredAt = BoundedMap.of(MAX_LEADERS);
    private final Shunned pauses = new Shunned(MAX_PAUSE_FACTOR);
    private final RareWarnings warnings = new RareWarnings(WARN_EVERY_MS);
    /** Null unless this peer has accepted an offer, and has no view yet. */
    private Attempt attempt;
    /** Counts the failed attempts of any kind since this peer was last in a view with another. */
    private int failures;

    AvoidedLeaders(GroupView group) {
        this.group = group;
        group.addListener(this);
    }

    boolean contains(Identity leader) {
        return timeouts.getOrDefault(leader, 0) >= MAX_TIMEOUTS;
    }

    /** Returns the ids of the avoided leaders that still lead a group beside this peer's. */
    List<String> stillOffering() {
        return offeredAt.keySet().stream()
                .filter(this::contains)
                .filter(leader -> group.now() - offeredAt.get(leader) < OFFER_LASTS_MS)
                .map(Identity::id)
                .toList();
    }

    void onAttempt(Member leader) {
        attempt = new Attempt(leader, group.now(), group.journal().last());
    }

    /** A view change of the leader also ends an attempt. That is no timeout, because it happens at once, or after some progress. */
    @Override
    public void onPhase(Phase phase, PhaseReason reason) {
        if (phase != Phase.SEARCHING || attempt == null) {
            return;
        }
        boolean hasWaited = group.now() - attempt.beganAt() >= group.settings().electionTimeoutMs();
        boolean hasCopied = group.journal().last() > attempt.last();
        Member leader = attempt.leader();
        attempt = null;
        if (hasWaited && !hasCopied) {
            timeouts.merge(leader.identity(), 1, Integer::sum);
        }
        if (contains(leader.identity())) {
            postponeTrial(leader);
        }
        if (++failures >= MAX_TIMEOUTS && warnings.allows(group.now())) {
            LOG.warn("Cannot finish joining the group led by {} at {} (last attempt: {}). Likely causes: the network drops full-size"
                    + " packets (check the MTU of any VPN or tunnel), a firewall, an unreliable link or a very slow disk. This peer keeps"
                    + " trying", leader.id(), leader.address(), reason);
        }
    }

    void onOffer(Member leader) {
        offeredAt.put(leader.identity(), group.now());
    }

    boolean isTrialDue(Member leader) {
        return !pauses.contains(leader.identity().toString(), group.now());
    }

    void postponeTrial(Member leader) {
        pauses.add(leader.identity().toString(), 2 * group.settings().electionTimeoutMs(), group.now());
    }

    /** Allows one more attempt. */
    void onTrialPassed(Member leader) {
        timeouts.put(leader.identity(), MAX_TIMEOUTS - 1);
    }

    @Override
    public void onInstalled() {
        attempt = null;
        if (!group.others().isEmpty()) {
            failures = 0;
        }
        if (group.view().quorate()) { // Below the quorum, nothing has been copied.
            timeouts.keySet().removeIf(group.view()::contains);
        }
    }
}
