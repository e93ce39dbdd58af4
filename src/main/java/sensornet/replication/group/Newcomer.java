package sensornet.replication.group;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Offer;
import sensornet.model.Standing;
import sensornet.replication.journal.JournalOrder;
import sensornet.replication.wire.Message;

/**
 * A peer without a view: asks for a group, takes an offer, catches up, waits to be admitted by the leader's round. The
 * same path for a first start, a restart with history, an excluded member and the losers of a merge. A peer with a
 * longer history than the group that makes the offer does not take it: it leads alone, and the two groups merge.
 *
 * <p>See "Joining and rejoining" in docs/internals/protocol.md.
 */
final class Newcomer implements CatchUp.Listener, ViewListener {
    private static final Logger LOG = LoggerFactory.getLogger(Newcomer.class);
    private static final long ASK_EVERY_MS = 250;
    private static final long ASK_SEEDS_EVERY_MS = 1_000;
    private static final long READY_EVERY_MS = 500;
    /** Longer than the second in which a peer says WAIT again. */
    private static final long WAIT_LASTS_MS = 1_500;

    private final GroupView group;
    private final SelfDescription self;
    private final CatchUp catchUp;
    private final AvoidedLeaders avoided;

    private long askAt;
    private long askSeedsAt;
    private long aloneAt;
    /** Hints by datagram put off leading alone, but never beyond this: anybody can forge a datagram. */
    private long hintsCountUntil;
    /** The same for WAIT: longer than a group needs to elect, and no longer, since anybody can say it without TLS. */
    private long waitsCountUntil;
    private boolean toldToWait;
    /** Why the last group that made an offer does not fit the options of this peer; null if none did since the search began. */
    private String conflict;
    private boolean wasInView;
    private Offer target;
    /** Counts the JOINs of this start; the answer to an earlier one is too old. */
    private long request;
    private boolean answered;
    private boolean ready;
    private long repeatAt;
    /** For the answer, and for the admission. In between, CatchUp has its own deadline. */
    private long joinDeadline;
    /** Leaders that offer and do not answer a JOIN: they reach this peer, and it does not reach them. */
    private final Shunned unreached = new Shunned(16);

    Newcomer(GroupView group, SelfDescription self, CatchUp catchUp, AvoidedLeaders avoided) {
        this.group = group;
        this.self = self;
        this.catchUp = catchUp;
        this.avoided = avoided;
        group.addListener(this);
    }

    /** Gives up whatever view or offer there was and looks for a group. */
    void search(String reason) {
        search(PhaseReason.other(reason));
    }

    void search(PhaseReason reason) {
        long patience = group.settings().joinTimeoutMs();
        aloneAt = group.now() + patience + group.randomPart(patience / 8 + 1);
        hintsCountUntil = group.now() + 3 * patience;
        waitsCountUntil = group.now() + 2 * group.settings().heartbeatTimeoutMs() + 4 * group.settings().electionTimeoutMs();
        conflict = null;
        searchOn(reason);
    }

    /** Looks on, and the time after which this peer leads alone runs on. */
    private void searchOn(PhaseReason reason) {
        group.dissolve();
        catchUp.cancel();
        target = null;
        group.enter(Phase.SEARCHING, reason);
        askAt = group.now();
        askSeedsAt = group.now();
    }

    /**
     * The JOIN was not answered. This leader's offers come over its own connection, and a firewall that lets it dial and
     * keeps it from being dialled would lure this peer for ever; so the time for leading alone runs on.
     */
    private void shunUnreached() {
        Member leader = target.leader();
        long patience = group.settings().electionTimeoutMs();
        group.count("join_unanswered");
        if (unreached.add(leader.identity().toString(), 2 * patience, group.now())) {
            LOG.warn("{} at {} offers its group and {}; going on without it for now", leader.id(), leader.address(),
                    toldToWait ? "does not let this peer in" : "does not answer: it reaches this peer, and this peer does "
                            + "not reach it (a firewall on that host?)");
        }
        aloneAt = Math.max(aloneAt, group.now() + 2 * ASK_EVERY_MS + group.randomPart(ASK_EVERY_MS));
        searchOn(PhaseReason.other("no answer of " + leader.id() + " to JOIN"));
    }

    boolean isJoining(Identity leader) {
        return group.phase() == Phase.JOINING && target.leader().identity().equals(leader);
    }

    /** Whether nobody has offered for so long that this peer shall lead alone. */
    boolean shallLeadAlone() {
        return group.phase() == Phase.SEARCHING && group.now() >= aloneAt && !group.journal().cutting();
    }

    void onTick() {
        if (group.journal().cutting()) { // Offers are ignored meanwhile, so this time must not count as silence.
            aloneAt = Math.max(aloneAt, group.now() + group.settings().joinTimeoutMs());
        }
        if (shallLeadAlone() && conflict != null && !wasInView) {
            group.stop(1, conflict);
        } else if (group.phase() == Phase.SEARCHING) {
            ask();
        } else if (group.phase() == Phase.JOINING) {
            if (group.now() >= joinDeadline && !answered) {
                shunUnreached();
            } else if (group.now() >= joinDeadline && ready) {
                search("not admitted by " + target.leader().id() + " in time");
            } else if (group.now() >= repeatAt) {
                repeat();
            }
        }
    }

    private void repeat() {
        if (!answered) {
            sayJoin();
        } else if (ready) {
            sayReady();
        } else if (group.isStoring()) { // The leader forgets a joiner that is silent during a long cut.
            repeatAt = group.now() + READY_EVERY_MS;
            group.send(target.leader(), new Message.Wait());
        }
    }

    private boolean ignores(Member leader) {
        return unreached.contains(leader.identity().toString(), group.now()) || avoids(leader);
    }

    boolean avoids(Member leader) {
        return avoided.contains(leader.identity());
    }

    /** Finds out, if that is due, whether copying from an avoided leader works again. This peer keeps its view, and goes on recording. */
    void tryAgain(Offer offer) {
        Member leader = offer.leader();
        avoided.onOffer(leader);
        if (avoided.isTrialDue(leader)) {
            avoided.postponeTrial(leader);
            group.send(leader, self.join(offer.view(), ++request)); // A leader serves only peers that have sent JOIN.
            catchUp.sample(offer, () -> avoided.onTrialPassed(leader));
        }
    }

    private void ask() {
        if (group.now() >= askAt) {
            askAt = group.now() + ASK_EVERY_MS;
            group.broadcast(self.request());
        }
        if (group.now() >= askSeedsAt) {
            askSeedsAt = group.now() + ASK_SEEDS_EVERY_MS;
            for (Settings.Seed seed : group.settings().seeds()) {
                group.sendTo(seed.host(), seed.port(), self.request());
            }
            group.knownHosts().forEach(address -> group.sendTo(address.host(), address.port(), self.request()));
        }
    }

    /** Another peer asks or beacons while this one searches. If that one is further, it should lead, so wait a little. */
    void onOthersRequest(Message.NewPeerRequest request) {
        Standing theirs = request.standing();
        boolean ahead = request.leading() ? isFurtherThan(theirs)
                : compare(theirs, request.from().identity()) > 0;
        if (group.phase() != Phase.SEARCHING || ahead || ignores(request.from())) {
            return;
        }
        long patience = request.leading() ? 1_000 : 2 * ASK_EVERY_MS;
        aloneAt = Math.max(aloneAt, Math.min(group.now() + patience, hintsCountUntil));
        if (request.leading()) {
            askAt = Math.min(askAt, group.now() + 20);
        }
    }

    /** There is a group, but it is in an election, or lets this peer wait. */
    void onWait() {
        if (group.phase() == Phase.SEARCHING) {
            long lasts = Math.max(WAIT_LASTS_MS, group.settings().joinTimeoutMs());
            aloneAt = Math.max(aloneAt, Math.min(group.now() + lasts, waitsCountUntil));
        } else if (group.phase() == Phase.JOINING) {
            toldToWait = true;
            joinDeadline = Math.max(joinDeadline,
                    Math.min(group.now() + 2 * group.settings().electionTimeoutMs(), waitsCountUntil));
        }
    }

    private int compare(Standing theirs, Identity them) {
        return JournalOrder.compareGroups(group.settings().options().quorum(), group.settings().priority(),
                group.shown(), group.me(), theirs, them);
    }

    /**
     * Whether the own history is really further. Priority does not count against a leader: a higher peer that comes
     * back to a group with the same history must not depose its healthy leader (G9, attack F16).
     */
    private boolean isFurtherThan(Standing theirs) {
        return !group.shown().equals(theirs) && compare(theirs, Identity.NOBODY) > 0;
    }

    /** A leader invites. While joining, a new invitation of the same leader means that its view changed: go on from here. */
    void onOffer(Offer offer) {
        if (offer.answers() != 0) {
            onAnswer(offer);
            return;
        }
        boolean again = isJoining(offer.leader().identity()) && offer.view().isAbove(target.view());
        if (group.phase() != Phase.SEARCHING && !again || group.journal().cutting() || !again && ignores(offer.leader())) {
            return;
        }
        if (isAbsurd(offer)) {
            return;
        }
        String differs = group.settings().options().conflictWith(offer.options());
        if (differs != null) {
            onUnsuitable(offer, differs);
            return;
        }
        if (!group.raiseEpoch(offer.epoch())) {
            return;
        }
        if (!again && isFurtherThan(offer.standing())) {
            LOG.debug("not taking the offer of {}: own history is further", offer.leader());
            return;
        }
        join(offer);
    }

    /**
     * That group has other options. Perhaps it is one peer that somebody started with wrong ones, and this peer's own group answers
     * next. If nobody else does, a start ends: the mistake is probably here. A peer that was in a view goes on beside that group:
     * a stranger's options must not end it.
     */
    private void onUnsuitable(Offer offer, String differs) {
        group.count("unsuitable_offer");
        conflict = differs + "; start it with the group's options (group " + group.settings().group()
                + ", led by " + offer.leader().id() + " at " + offer.leader().address() + ")";
        if (offer.options().keepForMs() != group.settings().options().keepForMs()) {
            String leader = offer.leader().id();
            conflict += ", or, if " + leader + " is a spare host with the wrong options, switch " + leader + " off and start this peer"
                    + " again. Adopting a shorter --keep-for permanently deletes all older readings, which may be years of history";
        }
        hintsCountUntil = Math.min(hintsCountUntil, aloneAt); // the beacons of that leader do not put off the end
    }

    @Override
    public void onInstalled() {
        wasInView = true;
    }

    /** Whether a peer that has a view could join on this offer. */
    boolean mayTake(Offer offer) {
        return !isAbsurd(offer) && !unreached.contains(offer.leader().identity().toString(), group.now())
                && offer.options().conflictWith(group.settings().options()) == null && !isFurtherThan(offer.standing())
                && group.raiseEpoch(offer.epoch());
    }

    /** No leader has seen a lower epoch than that of its own view, or has a journal that is ahead of it. */
    boolean isAbsurd(Offer offer) {
        boolean absurd = offer.view().epoch() > offer.epoch() || offer.standing().tag().isAbove(offer.view());
        if (absurd) {
            group.count("absurd_offer");
        }
        return absurd;
    }

    /**
     * The answer to the JOIN: what the leader has now, at least as much as when this peer gave up its view. Only by such
     * numbers may a journal be cut. An invitation can lie in a stalled link until rows that it does not count yet were
     * shown everywhere.
     */
    private void onAnswer(Offer offer) {
        if (offer.answers() != request || answered || !isJoining(offer.leader().identity()) || isAbsurd(offer)
                || !group.raiseEpoch(offer.epoch())) {
            return;
        }
        if (offer.quorate() && isFurtherThan(offer.standing())) {
            search("own history is further than that of " + offer.leader().id());
            return;
        }
        answered = true;
        unreached.forget(offer.leader().identity().toString());
        target = offer;
        if (offer.quorate()) {
            group.onQuorateOffer();
            catchUp.start(offer.leader(), offer.view(), offer.spans(), null, this);
        } else {
            onLevel(); // below the quorum nothing is cut or fetched: the round will see who is best (F3)
        }
    }

    private void sayJoin() {
        repeatAt = group.now() + READY_EVERY_MS;
        group.send(target.leader(), self.join(target.view(), request));
    }

    /** Takes the invitation. */
    void join(Offer offer) {
        group.dissolve();
        catchUp.cancel();
        target = offer;
        ready = false;
        answered = false;
        toldToWait = false;
        request++;
        avoided.onAttempt(offer.leader());
        group.enter(Phase.JOINING, new PhaseReason(PhaseReason.Kind.OFFER, offer.leader().id(), "offer of " + offer.leader()));
        joinDeadline = group.now() + group.settings().electionTimeoutMs();
        sayJoin();
    }

    @Override
    public void onLevel() {
        ready = true;
        joinDeadline = group.now() + 2 * group.settings().electionTimeoutMs();
        sayReady();
    }

    private void sayReady() {
        repeatAt = group.now() + READY_EVERY_MS;
        group.send(target.leader(), new Message.JoinReady(target.view(), group.journal().last()));
    }

    @Override
    public void onCatchUpFailed(String reason) {
        search(reason);
    }

    void onTargetGone(Identity peer, String reason) {
        if (isJoining(peer)) {
            search(reason);
        }
    }

    /**
     * The leader refuses for good. The cause is a taken id, because this peer sends no JOIN to a leader whose options do not fit. The log
     * says whose words these are.
     */
    void onRefused(Member from, String reason) {
        if (isJoining(from.identity()) || group.phase() == Phase.SEARCHING) {
            group.stopAsDuplicate("refused by " + from.id() + " at " + from.address() + ": " + reason);
        }
    }
}
