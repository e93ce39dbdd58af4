package sensornet.replication.group;

import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.BoundedMap;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Offer;
import sensornet.replication.group.PeerEvents.ProbeResult;
import sensornet.replication.journal.JournalOrder;
import sensornet.replication.wire.Message;

/**
 * Two leaders meet, at a first start or after a partition. Of each pair only the one of higher priority asks, one
 * other at a time; the one that is asked decides in one step, with the asker's numbers as they were sent; the asker
 * obeys. So two leaders can never dissolve into each other (attack F22). The side that loses becomes newcomers of the
 * winner, each of its members for itself; what only it had is kept, and put in after the winner's history.
 *
 * <p>See "Partition merge" in docs/internals/protocol.md.
 */
final class Merge implements ViewListener {
    private static final Logger LOG = LoggerFactory.getLogger(Merge.class);
    private static final long CALL_EVERY_MS = 1_000;
    private static final long WARN_EVERY_MS = 60_000;
    private static final int MAX_BEACONS = 16;

    private final GroupView group;
    private final SelfDescription self;
    private final Newcomer newcomer;

    /** Leaders that were heard of by a beacon, which anybody can forge; each is being asked whether it is there. */
    private final Map<Identity, Member> beacons = BoundedMap.of(MAX_BEACONS);
    /** The leader that was asked and whose decision this one will obey, null if none. */
    private Identity asked;
    /** The epoch of the offer that asked it. Each such offer has its own, and only the decision on the last one is obeyed. */
    private long askedEpoch;
    private long askedUntil;
    /** Leaders that were told to join this one, and the epochs of the offers that this answered. */
    private final Map<Identity, Long> declined = BoundedMap.of(MAX_BEACONS);
    /** The offer of a leader that this one shall join, while it is being asked whether this host reaches it. */
    private Offer winner;
    private long winnerUntil;
    private long notBefore;
    /** The members of the view that this peer gave up when it last gave way, and what it told them. */
    private List<Member> told = List.of();
    private Message.Go go;
    private final RareWarnings warnings = new RareWarnings(WARN_EVERY_MS);
    private long callLeaderAt;

    Merge(GroupView group, SelfDescription self, Newcomer newcomer) {
        this.group = group;
        this.self = self;
        this.newcomer = newcomer;
        group.addListener(this);
    }

    /**
     * A beacon is only a hint, and costs one dial. Only a leader that answers the handshake is asked: one is asked at a time, and
     * forged beacons would otherwise keep groups apart for ever.
     */
    void onForeignLeader(Message.NewPeerRequest beacon) {
        Member other = beacon.from();
        if (!asks(group.self(), other)) {
            if (group.now() >= callLeaderAt) {
                callLeaderAt = group.now() + CALL_EVERY_MS; // only the other one may ask, and it may not have heard this peer
                group.send(other, self.beacon());
            }
        } else if (mayAsk()) {
            beacons.put(other.identity(), other);
            group.probe(other);
        }
    }

    /** Whether the first of these two leaders is the one that asks. */
    private boolean asks(Member one, Member other) {
        return group.outranks(one.id(), other.id())
                || one.id().equals(other.id()) && one.identity().compareTo(other.identity()) > 0;
    }

    private boolean mayAsk() {
        return asked == null && group.settled() && group.now() >= notBefore;
    }

    /** The leader behind a beacon answers, or does not. */
    void onProbe(Identity peer, ProbeResult result) {
        if (winner != null && winner.leader().identity().equals(peer)) {
            onWinnerProbed(result);
        }
        Member other = beacons.remove(peer);
        if (other != null && result == ProbeResult.ALIVE && group.leading() && mayAsk()
                && !group.view().contains(peer)) {
            asked = peer;
            group.mergeLog().onMerging(peer);
            askedEpoch = group.highestEpoch() + 1;
            group.raiseEpoch(askedEpoch);
            askedUntil = group.now() + group.settings().electionTimeoutMs();
            group.send(other, self.invitation());
        }
    }

    /** Another leader asks this one: decide. */
    void onLeadersOffer(Member from, Offer offer) {
        if (group.view().contains(from.identity())) {
            group.count("offer_of_own_member"); // sent when it still led a group of its own
            return;
        }
        boolean hasOwnId = from.id().equals(group.self().id());
        if (hasOwnId && from.identity().equals(asked)) {
            stopFor(from); // It answers with an offer only if its group stays.
            return;
        }
        if (!asks(from, group.self())) {
            group.count("late_invitation"); // sent when this peer was a newcomer
            return;
        }
        if (offer.epoch() <= declined.getOrDefault(from.identity(), 0L)) {
            // That leader obeys already. This is an invitation from the time when this peer was a newcomer, and has its epoch.
            group.count("late_invitation");
            return;
        }
        if (isBusyFor(from.identity())) {
            group.send(from, new Message.Busy());
            return;
        }
        String conflict = offer.options().conflictWith(group.settings().options());
        if (conflict != null) {
            if (warnings.allows(group.now())) {
                LOG.warn("Not merging with the group of {} at {}: {}", from.id(), from.address(), conflict);
            }
            group.send(from, new Message.Busy());
            return;
        }
        if (hasOwnId) {
            onDuplicatesOffer(from, offer);
            return;
        }
        winner = null; // this offer comes instead of an earlier one
        if (staysBeside(offer)) {
            decline(offer);
        } else {
            winner = offer;
            winnerUntil = group.now() + group.settings().electionTimeoutMs();
            group.probe(from);
        }
    }

    /** The leader that would lose the merge stops, so that a clone that has started without a network does not oust its original. */
    private void onDuplicatesOffer(Member from, Offer offer) {
        if (staysBeside(offer)) {
            group.send(from, self.invitation());
        } else {
            stopFor(from);
        }
    }

    private void stopFor(Member duplicate) {
        group.stopAsDuplicate("another peer with the id " + duplicate.id() + " leads a group at " + duplicate.address()
                + "; start this one with another --peer-id");
    }

    private void decline(Offer offer) {
        group.mergeLog().onMerging(offer.leader().identity());
        declined.remove(offer.leader().identity());
        declined.put(offer.leader().identity(), offer.epoch());
        group.send(offer.leader(), self.go(offer.epoch()));
    }

    private boolean isBusyFor(Identity other) {
        boolean another = asked != null && !asked.equals(other)
                || winner != null && !winner.leader().identity().equals(other);
        return another || !group.settled();
    }

    private boolean staysBeside(Offer offer) {
        return JournalOrder.compareGroups(group.settings().options().quorum(), group.settings().priority(),
                group.shown(), group.me(), offer.standing(), offer.leader().identity()) > 0;
    }

    /**
     * A leader that makes an offer reaches this host, which says nothing about the other direction. A peer that gave up its group
     * for a leader that it cannot dial would be lured away again and again, with all its members.
     */
    private void onWinnerProbed(ProbeResult result) {
        Offer offer = winner;
        winner = null;
        if (!group.leading() || group.view().contains(offer.leader().identity())) {
            return;
        }
        if (result != ProbeResult.ALIVE) {
            group.count("merge_unreached");
            if (warnings.allows(group.now())) {
                LOG.warn("Not merging with the group of {} at {}: it reaches this peer, and this peer does not reach it "
                        + "(a firewall on that host?)", offer.leader().id(), offer.leader().address());
            }
        } else if (isBusyFor(offer.leader().identity())) {
            group.send(offer.leader(), new Message.Busy());
        } else if (staysBeside(offer)) { // this group has grown since
            decline(offer);
        } else {
            dissolveInto(offer);
        }
    }

    /**
     * The decision: from the leader that was asked, or from this member's own leader. An offer can arrive late, after it
     * was given up and the same leader asked again. If that leader decided differently then, both would dissolve into each
     * other by obeying both decisions (F22). Peers that do not name the offer they decide on say 0.
     */
    void onGo(Member from, Offer offer) {
        boolean onTheLastOffer = offer.answers() == askedEpoch || offer.answers() == 0;
        boolean fromAsked = group.leading() && from.identity().equals(asked)
                && offer.leader().identity().equals(asked) && onTheLastOffer;
        boolean fromLeader = group.active() && !group.leading() && from.identity().equals(group.view().leader())
                && !offer.leader().identity().equals(group.me())
                && !offer.leader().identity().equals(group.view().leader());
        if (fromAsked || fromLeader) {
            dissolveInto(offer);
        } else {
            group.count("foreign_go");
        }
    }

    private void dissolveInto(Offer winner) {
        asked = null;
        if (!fits(winner)) {
            if (!group.leading()) {
                newcomer.search("its leader gives way to a group that this member cannot join");
            }
            return;
        }
        if (group.leading() && newcomer.avoids(winner.leader())) {
            newcomer.tryAgain(winner);
            return;
        }
        if (group.leading()) {
            LOG.info("Merging into the group of {} at {}, which has {} readings to our {}", winner.leader().id(),
                    winner.leader().address(), winner.standing().last(), group.journal().committed());
            go = new Message.Go(winner);
            told = group.others();
            group.sendToOthers(go);
        }
        group.mergeLog().onMerging(group.me());
        newcomer.join(winner);
    }

    /** The options may fit a leader's and not those of its member, which the winner would refuse for good, and so end (F26). */
    private boolean fits(Offer winner) {
        return !newcomer.isAbsurd(winner)
                && winner.options().conflictWith(group.settings().options()) == null && group.raiseEpoch(winner.epoch());
    }

    /** GO may have been lost with the link. A member that did not get it would wait for this peer until the heartbeat timeout. */
    void onLinkRestored(Identity peer) {
        told.stream().filter(m -> m.identity().equals(peer)).forEach(m -> group.send(m, go));
    }

    /** Whether that leader is deciding on an offer. It must get no other one, because it would obey that, and this peer its decision (F22). */
    boolean hasAsked(Member other) {
        return other.identity().equals(asked);
    }

    void onBusy(Member from) {
        if (from.identity().equals(asked)) {
            asked = null;
            notBefore = group.now() + 200 + group.randomPart(1_000);
        }
    }

    void onTick() {
        if (asked != null && group.now() >= askedUntil) {
            asked = null;
        }
        if (winner != null && group.now() >= winnerUntil) {
            winner = null;
        }
    }

    void onGone(Identity peer) {
        beacons.remove(peer);
        if (peer.equals(asked)) {
            asked = null;
        }
        if (winner != null && winner.leader().identity().equals(peer)) {
            winner = null;
        }
    }

    @Override
    public void onDissolved() {
        asked = null;
        winner = null;
    }

    @Override
    public void onInstalled() {
        asked = null;
        winner = null;
        if (group.leading()) {
            told = List.of(); // they may be its members again
        }
    }
}
