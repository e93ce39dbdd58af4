package sensornet.replication.group;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.View;
import sensornet.model.ViewId;
import sensornet.replication.group.PeerEvents.ProbeResult;
import sensornet.replication.wire.Message;

/**
 * Peers in different views: STALE tells one of them that its view is over. It is believed only from those it can come from, and
 * only if it is above what is in force here (attack F14).
 *
 * <p>A peer that was paused may read COORDINATOR and STALE in one go, and then STALE names the very view that it has just promised. It
 * believes that from the coordinator.
 *
 * <p>See "Stale views" in docs/internals/protocol.md.
 */
final class StaleViews implements ViewListener {
    private static final Logger LOG = LoggerFactory.getLogger(StaleViews.class);
    private static final long TELL_EVERY_MS = 200;

    private final GroupView group;
    private final SelfDescription self;
    private final CatchUp catchUp;
    private final Newcomer newcomer;
    private final Round round;
    private final LostMembers lostMembers;
    private final Throttle told = new Throttle(TELL_EVERY_MS);
    /** A member that is not the leader says that this view is over; the leader is being asked whether it lives. */
    private ViewId excludedFrom;
    private View previous;

    StaleViews(GroupView group, SelfDescription self, CatchUp catchUp, Newcomer newcomer, Round round,
               LostMembers lostMembers) {
        this.group = group;
        this.self = self;
        this.catchUp = catchUp;
        this.newcomer = newcomer;
        this.round = round;
        this.lostMembers = lostMembers;
        group.addListener(this);
    }

    /** The fence met an ordering message of {@code theirs}, which is not in force here. */
    void onForeignView(Member from, ViewId theirs) {
        boolean claimsToLead = theirs.leader().equals(from.identity());
        boolean member = group.view() != null && group.view().contains(from.identity());
        if (group.active() && !member && (claimsToLead || group.leading()) && group.promised().isAbove(theirs)
                && told.allows(from.identity(), group.now())) {
            self.tellStale(from);
        }
    }

    void onStale(Member from, Message.Stale m) {
        if (!group.raiseEpoch(m.epoch()) || m.installed().epoch() > m.epoch()) {
            return;
        }
        if (group.phase() == Phase.FOLLOWING && group.promised().leader().equals(from.identity())
                && !group.promised().isAbove(m.installed())) {
            joinAgain(m.installed()); // the round that this peer has promised has ended without it
        } else if (catchUp.isFrom(from) && group.phase() != Phase.SEARCHING) {
            catchUp.onSourceGone("it serves another view now");
        } else if (group.view() == null) {
            newcomer.onTargetGone(from.identity(), "it does not lead any more");
        } else if (group.view().contains(from.identity()) && m.installed().isAbove(group.promised())) {
            if (group.leading()) {
                lostMembers.onElsewhere(from, "it is in " + m.installed());
            } else if (group.active() && !from.identity().equals(group.view().leader())) {
                // It may be this peer that was left out, or the sender that went its own way: the leader knows.
                excludedFrom = m.installed();
                group.probe(group.view().leaderMember());
            } else {
                joinAgain(m.installed());
            }
        }
    }

    void onProbe(Identity peer, ProbeResult result) {
        if (group.view() != null && !peer.equals(group.view().leader())) {
            return;
        }
        ViewId excluding = excludedFrom;
        excludedFrom = null;
        if (excluding != null && result != ProbeResult.ALIVE && group.active() && !group.leading()) {
            joinAgain(excluding);
        }
    }

    private void joinAgain(ViewId installed) {
        LOG.info("This peer is not in the group's view {}; joining again", installed);
        round.abandon();
        newcomer.search("excluded");
    }

    /** A peer that was left out of the new view is told, so that it joins at once instead of after a timeout. */
    @Override
    public void onInstalled() {
        if (group.leading() && previous != null) {
            for (Member m : previous.without(group.me())) {
                if (!group.view().contains(m.identity())) {
                    self.tellStale(m);
                }
            }
        }
        previous = group.view();
    }
}
