package sensornet.replication.group;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import sensornet.base.BoundedMap;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Offer;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.replication.group.PeerEvents.ProbeResult;
import sensornet.replication.wire.Message;

/**
 * The way out of a view below the quorum (G11). Where not every peer reaches every other, the leader that a small group
 * agrees on may reach too few peers, while one of its members reaches enough: the hub of a star, or a peer between two
 * halves (attack F15c).
 *
 * <p>So below the quorum each peer tells every peer that it hears of, once a second, that it would follow it (JOIN), and
 * answers each such JOIN with JOIN_READY. A peer that receives JOIN_READY knows that both directions work. Once it has
 * that from enough peers it tells them (ELECTION) and coordinates a round with them, whoever leads them now: nothing is
 * ordered below the quorum, so nothing is lost by leaving such a view. This is the pre-vote of Raft (Ongaro 2014, section
 * 9.6): only a peer that can win disturbs the others.
 *
 * <p>See "Regaining a quorum" in docs/internals/protocol.md.
 */
final class BelowQuorum implements ViewListener {
    private static final long SAY_EVERY_MS = 1_000;
    /** After this long without a word a peer is not counted on any more. */
    private static final long FRESH_MS = 3 * SAY_EVERY_MS;
    private static final int MAX_CONTACTS = 64;
    /** How many times as long a peer waits before another try, at most, after tries that failed. */
    private static final int MAX_FACTOR = 8;

    private static final class Contact {
        final Member member;
        long heardAt;
        Standing standing = new Standing(ViewId.NONE, 0);
        long followsAt = Long.MIN_VALUE / 2;
        long toldAt = Long.MIN_VALUE / 2;

        Contact(Member member) {
            this.member = member;
        }
    }

    private final GroupView group;
    private final SelfDescription self;
    private final Newcomer newcomer;
    private final Round round;
    private final BullyElection election;
    private final Map<Identity, Contact> contacts = BoundedMap.of(MAX_CONTACTS);
    private long sayAt;
    /** When to coordinate if enough peers still follow then; -1 while there are not enough. */
    private long coordinateAt = -1;
    private int factor = 1;
    /** Whose COORDINATOR is followed although it is in another view. */
    private Identity candidate;
    private long candidateUntil;
    /** The offer of a group with the quorum, while its leader is being asked whether this peer reaches it. */
    private Offer better;
    private long betterUntil;

    BelowQuorum(GroupView group, SelfDescription self, Newcomer newcomer, Round round, BullyElection election) {
        this.group = group;
        this.self = self;
        this.newcomer = newcomer;
        this.round = round;
        this.election = election;
        group.addListener(this);
    }

    private boolean applies() {
        return group.active() && !group.view().quorate();
    }

    /** A peer asks for a group or beacons. That is a datagram, and so only a hint that the peer is there. */
    void onHeardOf(Member other) {
        if (applies()) {
            contact(other).heardAt = group.now();
        }
    }

    private Contact contact(Member other) {
        return contacts.computeIfAbsent(other.identity(), i -> new Contact(other));
    }

    /** {@code from} would follow this peer. */
    void onWouldFollow(Member from, Message.Join m) {
        if (applies() && group.raiseEpoch(m.epoch())
                && m.options().conflictWith(group.settings().options()) == null) {
            Contact contact = contact(from);
            contact.heardAt = group.now();
            contact.standing = m.standing();
            contact.toldAt = group.now();
            group.send(from, new Message.JoinReady(group.promised(), group.journal().last()));
        }
    }

    /** {@code from} has heard this peer's JOIN, so both directions work. */
    void onReady(Identity from) {
        Contact contact = contacts.get(from);
        if (contact != null && applies()) {
            contact.followsAt = group.now();
        }
    }

    /** Enough peers would follow {@code from}, and its COORDINATOR comes next. */
    void onCandidate(Identity from) {
        Contact contact = contacts.get(from);
        if (applies() && contact != null && group.now() - contact.toldAt <= FRESH_MS) {
            candidate = from;
            candidateUntil = group.now() + group.settings().electionTimeoutMs();
        }
    }

    /** Whether to leave the own view, if any, for the round of that peer. */
    boolean isCandidate(Identity coordinator) {
        return coordinator.equals(candidate) && group.now() < candidateUntil && applies();
    }

    /** A member is offered a place in another group: worth leaving this view for if that one has the quorum. */
    void onOffer(Offer offer) {
        if (applies() && offer.quorate() && better == null && newcomer.mayTake(offer)) {
            better = offer;
            betterUntil = group.now() + group.settings().electionTimeoutMs();
            group.probe(offer.leader());
        }
    }

    void onProbe(Identity peer, ProbeResult result) {
        Offer offer = better;
        if (offer != null && offer.leader().identity().equals(peer)) {
            better = null;
            if (result == ProbeResult.ALIVE && applies() && !group.leading()) {
                newcomer.join(offer);
            }
        }
    }

    void onTick() {
        if (!applies()) {
            return;
        }
        if (better != null && group.now() >= betterUntil) {
            better = null;
        }
        if (group.now() >= sayAt) {
            sayAt = group.now() + SAY_EVERY_MS;
            group.others().forEach(this::onHeardOf);
            contacts.values().removeIf(c -> group.now() - c.heardAt > FRESH_MS);
            for (Contact c : contacts.values()) {
                group.send(c.member, self.wouldFollow());
            }
            if (!group.leading()) {
                group.broadcast(self.request()); // leaders beacon instead
            }
        }
        List<Member> followers = followers();
        if (followers.isEmpty()) {
            coordinateAt = -1;
        } else if (coordinateAt < 0) {
            long wait = factor * group.settings().electionTimeoutMs(); // the usual ways are faster, and come first
            coordinateAt = group.now() + wait + group.randomPart(wait);
        } else if (group.now() >= coordinateAt) {
            coordinateAt = -1;
            factor = Math.min(2 * factor, MAX_FACTOR);
            followers.forEach(f -> group.send(f, new Message.Election(group.self().id(), group.promised(),
                    Message.Election.ENOUGH_FOLLOW)));
            election.forget();
            round.startAmong(followers, "below the quorum, and enough peers would follow");
        }
    }

    /**
     * All peers that would follow, if they are enough. Peers without history do not count if there is a record that they may have lost
     * (F4). Of an empty one nothing can be lost (seed 94031758).
     */
    private List<Member> followers() {
        List<Member> all = new ArrayList<>();
        int withHistory = self.atStake().tag().isNone() ? 0 : 1;
        boolean isEmpty = self.atStake().last() == 0;
        for (Contact c : contacts.values()) {
            if (group.now() - c.followsAt <= FRESH_MS) {
                all.add(c.member);
                withHistory += c.standing.tag().isNone() ? 0 : 1;
                isEmpty &= c.standing.last() == 0;
            }
        }
        int counted = isEmpty ? all.size() + 1 : withHistory;
        return counted >= group.settings().options().quorum() ? all : List.of();
    }

    @Override
    public void onInstalled() {
        better = null;
        coordinateAt = -1;
        if (group.view().quorate()) {
            factor = 1;
            contacts.clear();
        }
    }

    @Override
    public void onDissolved() {
        better = null;
        coordinateAt = -1;
    }
}
