package sensornet.replication.group;

import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.replication.wire.Message;
import sensornet.replication.wire.Message.RefuseReason;

/**
 * The participant's side of a round: promise on disk, report, be brought level, install. Leadership is sticky: a
 * member that is asked to leave a leader that it does not suspect first asks this leader whether it lives (attacks F1, F16).
 *
 * <p>See "View change" in docs/internals/protocol.md.
 */
final class Participant implements CatchUp.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(Participant.class);

    private final GroupView group;
    private final CatchUp catchUp;
    private final Newcomer newcomer;
    private final Suspicions suspicions;
    private final Round round;
    private final BullyElection election;
    private final BelowQuorum belowQuorum;

    /** The round that was promised. It and all below count only in {@link Phase#FOLLOWING}. */
    private ViewId promised;
    private Member coordinator;
    private long promiseTicket;
    private boolean reported;
    private boolean level;
    private long levelTicket;
    private long deadline;
    private long repeatAt;
    /** Asked by these to leave a leader that is being asked whether it lives. */
    private final Map<Identity, Held> held = new LinkedHashMap<>();

    private record Held(Member from, ViewId proposed) {
    }

    Participant(GroupView group, CatchUp catchUp, Newcomer newcomer, Suspicions suspicions, Round round,
                BullyElection election, BelowQuorum belowQuorum) {
        this.group = group;
        this.catchUp = catchUp;
        this.newcomer = newcomer;
        this.suspicions = suspicions;
        this.round = round;
        this.election = election;
        this.belowQuorum = belowQuorum;
    }

    private boolean isFollowing() {
        return group.phase() == Phase.FOLLOWING;
    }

    private boolean isFollowing(Identity peer) {
        return isFollowing() && coordinator.identity().equals(peer);
    }

    void onCoordinator(Member from, Message.Coordinator m) {
        ViewId proposed = m.proposed();
        if (!proposed.leader().equals(from.identity()) || !group.raiseEpoch(proposed.epoch())) {
            group.count("foreign_coordinator");
            return;
        }
        if (isFollowing() && proposed.equals(promised)) {
            deadline = group.now() + 2 * group.settings().electionTimeoutMs(); // it waits for somebody else
            reported = false; // or it asks again: the report or the question was lost
            report();
        } else if (!proposed.isAbove(group.promised())) {
            refuse(from, proposed, RefuseReason.HIGHER_PROMISE);
        } else if (belowQuorum.isCandidate(from.identity())) {
            accept(from, proposed);
        } else if (!(group.view() != null && group.view().contains(from.identity()))
                && !newcomer.isJoining(from.identity())) {
            refuse(from, proposed, RefuseReason.NOT_MEMBER);
        } else if (hasLeader() && !group.view().leader().equals(from.identity())) {
            if (group.leading()) {
                refuse(from, proposed, RefuseReason.LEADER_ALIVE);
            } else {
                held.put(from.identity(), new Held(from, proposed));
                group.probe(group.view().leaderMember());
            }
        } else {
            accept(from, proposed);
        }
    }

    /** In force, or in a round of the leader's own: either way this peer has a leader that it does not suspect. */
    private boolean hasLeader() {
        return group.view() != null && (group.active() || isFollowing(group.view().leader()))
                && !suspicions.contains(group.view().leader());
    }

    private void refuse(Member to, ViewId proposed, RefuseReason reason) {
        group.send(to, new Message.Refuse(proposed, group.highestEpoch(), reason));
    }

    private void accept(Member from, ViewId proposed) {
        LOG.info("Received COORDINATOR announcement: {}", from.id());
        held.clear();
        round.abandon();
        election.onCoordinator();
        catchUp.cancel();
        promised = proposed;
        coordinator = from;
        reported = false;
        level = false;
        promiseTicket = group.promise(proposed);
        group.enter(Phase.FOLLOWING, "COORDINATOR of " + from);
        deadline = group.now() + 2 * group.settings().electionTimeoutMs();
        repeatAt = group.now() + group.settings().electionTimeoutMs() / 4;
    }

    /** The leader that others want to leave was asked, and answered or not. */
    void onLeaderProbed(boolean alive) {
        for (Held each : held.values().toArray(Held[]::new)) {
            held.remove(each.from().identity());
            if (alive) {
                refuse(each.from(), each.proposed(), RefuseReason.LEADER_ALIVE);
            } else if (each.proposed().isAbove(group.promised())) {
                accept(each.from(), each.proposed());
                return;
            }
        }
    }

    void onStored() {
        report();
        sayLevelled();
    }

    /** A promise is told when it is on disk, and so is every entry that was accepted before it (F6, F11). */
    private void report() {
        if (isFollowing() && !reported && group.journal().isStored(promiseTicket) && !group.journal().cutting()) {
            reported = true;
            group.send(coordinator, new Message.Promise(promised, group.report()));
        }
    }

    void onLevelAsked(Member from, Message.Level m) {
        if (!m.proposed().equals(promised) || !isFollowing(from.identity())) {
            return;
        }
        Standing target = m.standing();
        if (!promised.isAbove(target.tag())) {
            group.count("absurd_standing");
            return;
        }
        deadline = group.now() + 2 * group.settings().electionTimeoutMs();
        if (!group.journal().cutting() && group.journal().standing().equals(target)) {
            onLevel();
        } else if (!catchUp.isFrom(from)) {
            catchUp.start(from, promised, m.spans(), target, this);
        }
    }

    /** Told when it is on disk that this peer counts from now on: the coordinator builds the view on it. */
    @Override
    public void onLevel() {
        levelTicket = group.markLevel();
        level = true;
        sayLevelled();
    }

    private void sayLevelled() {
        if (isFollowing() && level && group.journal().isStored(levelTicket)) {
            level = false;
            group.send(coordinator, new Message.Levelled(promised, group.journal().last()));
        }
    }

    @Override
    public void onCatchUpFailed(String reason) {
        giveUp(reason);
    }

    /** Counts only for a peer that is level, and only in the very round that it promised (attack F9b). */
    void onViewChange(Member from, Message.ViewChange m) {
        if (!m.view().id().equals(promised) || !isFollowing(from.identity())) {
            if (group.view() == null || !m.view().id().equals(group.view().id())) {
                group.count("foreign_view_change");
            }
            return;
        }
        boolean level = !group.journal().cutting() && group.journal().last() == m.first() - 1
                && group.journal().tag().equals(m.tag());
        boolean mine = m.view().contains(group.me()) && m.view().members().size() <= GroupView.MAX_MEMBERS;
        if (m.view().quorate() && !level || !mine) {
            group.count("view_change_not_level");
            return;
        }
        catchUp.cancel();
        group.install(m.view(), m.first(), m.left());
    }

    void onTick() {
        if (!isFollowing()) {
            return;
        }
        if (catchUp.isFrom(coordinator)) {
            deadline = Math.max(deadline, group.now() + group.settings().electionTimeoutMs());
        }
        if (group.now() >= deadline) {
            giveUp("no VIEW_CHANGE of " + promised + " in time");
        } else if (group.now() >= repeatAt) {
            repeat();
        }
    }

    /** The report may have been lost with a link. Or an answer waits for the disk, where it can need several flushes. */
    private void repeat() {
        repeatAt = group.now() + group.settings().electionTimeoutMs() / 4;
        if (group.isStoring()) {
            group.send(coordinator, new Message.Wait());
        }
        if (reported && !catchUp.isFrom(coordinator)) {
            reported = false;
            report();
        }
    }

    void onLinkRestored(Identity peer) {
        if (isFollowing(peer)) {
            repeat();
        }
    }

    void onGone(Identity peer, String reason) {
        held.remove(peer);
        if (isFollowing(peer)) {
            giveUp(reason);
        }
    }

    private void giveUp(String reason) {
        catchUp.cancel();
        LOG.debug("gave up the round of {}: {}", coordinator, reason);
        if (group.view() == null) {
            newcomer.search(reason);
        } else {
            suspicions.addCoordinator(coordinator);
            election.elect(reason);
        }
    }
}
