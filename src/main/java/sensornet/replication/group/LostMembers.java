package sensornet.replication.group;

import java.util.List;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.View;
import sensornet.replication.group.PeerEvents.ProbeResult;

/**
 * What this peer does about a member of its view that is gone. That depends on what the peer itself is doing: a coordinator goes
 * on without the member, a leader holds a round, a participant gives up the round of a lost coordinator, and all others elect
 * if it was the leader.
 *
 * <p>See "Failure detection" in docs/internals/protocol.md.
 */
final class LostMembers {
    private final GroupView group;
    private final Suspicions suspicions;
    private final Round round;
    private final BullyElection election;
    private final Participant participant;

    LostMembers(GroupView group, Suspicions suspicions, Round round, BullyElection election, Participant participant) {
        this.group = group;
        this.suspicions = suspicions;
        this.round = round;
        this.election = election;
        this.participant = participant;
    }

    /** That member of the view was killed, or hangs. Others are ignored. */
    void suspect(Identity peer, Failure reason) {
        View view = group.view();
        if (suspicions.add(peer, reason)) {
            goOnWithout(peer, reason.text(), view);
        }
    }

    /** That member is not in the view any more, and nothing is wrong with it: it left, or is in another view. */
    void onDeparted(Member member, String reason) {
        View view = group.view();
        if (suspicions.addDeparted(member, reason)) {
            goOnWithout(member.identity(), reason, view);
        }
    }

    private void goOnWithout(Identity peer, String reason, View view) {
        if (round.underWay()) {
            round.onGone(peer);
        } else if (group.leading()) {
            round.startWithout(peer, reason);
        } else if (group.phase() == Phase.FOLLOWING) {
            participant.onGone(peer, reason);
        } else {
            election.onGone(peer, reason);
        }
        if (peer.equals(view.leader())) {
            election.answerElectors(false);
        }
    }

    /**
     * That member of the view this peer leads says it is in another one. It is asked for its promise all the same: if it
     * refuses and nobody else is left here, it is this peer that was left out, and the round says so. Going on alone, a
     * leader that was only paused would get the later view and with it the healthy one's group (G9).
     */
    void onElsewhere(Member member, String reason) {
        suspicions.addElsewhere(member);
        round.startWith(List.of(), member.id() + ": " + reason);
    }

    /** The leader was asked whether it lives, because another peer elects or coordinates without it. */
    void onProbe(Identity peer, ProbeResult result) {
        if (group.view() == null || !peer.equals(group.view().leader()) || peer.equals(group.me())) {
            return;
        }
        boolean alive = result == ProbeResult.ALIVE;
        boolean electing = election.answerElectors(alive);
        participant.onLeaderProbed(alive);
        if (!alive && electing) {
            suspect(peer, result == ProbeResult.KILLED ? Failure.REFUSES : Failure.SUSPECTED);
        }
    }
}
