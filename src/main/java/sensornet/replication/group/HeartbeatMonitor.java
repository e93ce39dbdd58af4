package sensornet.replication.group;

import java.util.HashMap;
import java.util.Map;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.replication.wire.Message;

/**
 * Finds peers that hang; a killed peer shows at its socket. The leader sends HEARTBEAT, members answer. Silence of
 * {@code --heartbeat-timeout} counts, and so does a journal that does not move for that long with work outstanding: a
 * hanging disk under a living thread would stop the whole group for ever (attack F18). A peer whose own disk hangs
 * therefore neither sends nor answers. Safety never rests on any of this.
 *
 * <p>See "Failure detection" in docs/internals/protocol.md.
 */
public final class HeartbeatMonitor implements ViewListener {
    /** A heartbeat may be this late before it counts as missed, because timers and networks have jitter. */
    private static final long MAX_JITTER_MS = 2_000;

    /** How long ago a monitored peer was last heard, and whether it has missed a heartbeat since then. */
    public record Silence(long ms, boolean isOverdue) {
    }

    private final GroupView group;
    private final LostMembers lostMembers;
    /** Members that this leader gave up, by id and by host: each costs the group a timeout, so it is not back at once. */
    private final Shunned hung;
    private final Retention retention;
    private final Map<Identity, Long> heardAt = new HashMap<>();
    /** How far each member's journal is, -1 before its first acknowledgement, and since when. */
    private final Map<Identity, long[]> acked = new HashMap<>();
    private long beatAt;
    private long leaderHeardAt;
    private long commitSeen;
    private long commitMovedAt;

    HeartbeatMonitor(GroupView group, LostMembers lostMembers, Shunned hung, Retention retention) {
        this.group = group;
        this.retention = retention;
        this.lostMembers = lostMembers;
        this.hung = hung;
        group.addListener(this);
    }

    @Override
    public void onInstalled() {
        heardAt.clear();
        acked.clear();
        leaderHeardAt = group.now();
        commitMovedAt = group.now();
        commitSeen = group.journal().committed();
        for (Member m : group.view().members()) {
            acked.put(m.identity(), new long[] {-1, group.now()});
        }
        // Members do not hear each other, so a member's entries would look like long silences when it becomes the leader.
        if (group.leading()) {
            group.others().forEach(m -> heardAt.put(m.identity(), group.now()));
        }
        beatAt = group.now();
    }

    /** Any message of this view counts as a sign of life. */
    void heard(Identity peer) {
        if (peer.equals(group.view().leader())) {
            leaderHeardAt = group.now();
        } else {
            heardAt.replace(peer, group.now());
        }
    }

    /** How far a member's journal is on disk, or at least accepted. */
    public void progress(Identity member, long last) {
        long[] seen = acked.get(member);
        if (seen != null && last > seen[0]) {
            seen[0] = last;
            seen[1] = group.now();
        }
    }

    /** Returns the silence of each peer that this one monitors, for display only. Call with the GroupView monitor held. */
    public Map<Identity, Silence> silences() {
        if (!group.active() || group.diskHangs()) {
            return Map.of();
        }
        if (!group.leading()) {
            return Map.of(group.view().leader(), silenceSince(leaderHeardAt));
        }
        Map<Identity, Silence> silences = new HashMap<>();
        heardAt.forEach((member, time) -> silences.put(member, silenceSince(time)));
        return silences;
    }

    private Silence silenceSince(long time) {
        long intervalMs = group.settings().heartbeatIntervalMs();
        long jitterMs = Math.min(MAX_JITTER_MS, (group.settings().heartbeatTimeoutMs() - intervalMs) / 2);
        long silentMs = group.now() - time;
        return new Silence(silentMs, silentMs > intervalMs + jitterMs);
    }

    void onTick() {
        if (!group.active() || group.diskHangs()) {
            return; // a peer whose own disk hangs sends nothing, gets no answers and could finish no round: it blames nobody
        }
        if (group.leading()) {
            beat();
            watchMembers();
        } else {
            watchLeader();
        }
    }

    private void beat() {
        if (group.now() < beatAt) {
            return;
        }
        beatAt = group.now() + group.settings().heartbeatIntervalMs();
        group.sendToOthers(heartbeat());
    }

    /** One heartbeat now: it says what was sent on this link before it, so that gaps show. */
    void onLinkRestored(Identity peer) {
        if (group.leading() && group.view().contains(peer) && !group.diskHangs()) {
            group.send(group.view().member(peer), heartbeat());
        }
    }

    private Message.Heartbeat heartbeat() {
        return new Message.Heartbeat(group.view().id(), group.journal().last(), group.journal().committed(),
                retention.agree());
    }

    private void watchMembers() {
        long timeout = group.settings().heartbeatTimeoutMs();
        for (Member m : group.others()) {
            long[] journal = acked.get(m.identity());
            boolean outstanding = group.view().quorate() && journal[0] < group.journal().last();
            if (!outstanding) {
                journal[1] = group.now();
            }
            if (group.now() - heardAt.get(m.identity()) > timeout) {
                giveUp(m, Failure.silent(timeout));
            } else if (outstanding && group.now() - journal[1] > timeout) {
                giveUp(m, Failure.stuck("its journal stands still for " + timeout + "ms"));
            }
            if (!group.leading()) {
                return; // the suspicion has started a round
            }
        }
    }

    /**
     * A member that never acknowledged anything may come back under any name, so its host counts too, unless others of the
     * view live there. Below the quorum there is no stream that a silent member holds up.
     */
    private void giveUp(Member member, Failure reason) {
        long firstMs = group.settings().heartbeatTimeoutMs() / 4;
        if (group.view().quorate()) {
            hung.add(member.id(), firstMs, group.now());
            boolean alone = group.view().members().stream().filter(m -> m.host().equals(member.host())).count() == 1;
            if (alone && acked.get(member.identity())[0] < 0) {
                hung.add(member.host(), firstMs, group.now());
            }
        }
        lostMembers.suspect(member.identity(), reason);
    }

    /** Twice the timeout for a journal that stands still: the leader has to find a hung member first. */
    private void watchLeader() {
        long timeout = group.settings().heartbeatTimeoutMs();
        if (group.journal().committed() != commitSeen || group.journal().committed() == group.journal().last()) {
            commitSeen = group.journal().committed();
            commitMovedAt = group.now();
        }
        if (group.now() - leaderHeardAt > timeout) {
            lostMembers.suspect(group.view().leader(), Failure.silent(timeout));
        } else if (group.view().quorate() && group.now() - commitMovedAt > 2 * timeout) {
            lostMembers.suspect(group.view().leader(), Failure.stuck("commits nothing for " + 2 * timeout + "ms"));
        }
    }
}
