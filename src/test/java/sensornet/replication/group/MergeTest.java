package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;
import static sensornet.replication.group.GroupFixture.D;
import static sensornet.replication.group.GroupFixture.ELECTION_TIMEOUT_MS;
import static sensornet.replication.group.GroupFixture.JOIN_TIMEOUT_MS;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.model.GroupOptions;
import sensornet.model.Member;
import sensornet.model.Offer;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.replication.group.PeerEvents.ProbeResult;
import sensornet.replication.wire.Message;

/** Of two leaders the one of higher priority asks. A leads B and holds three readings; C and D lead groups of their own. */
class MergeTest {
    private final PeerFixture a = new PeerFixture(A).in(A, A, B).holding(3);
    private final PeerFixture c = new PeerFixture(C).in(C, B, C).holding(3);

    private static Message.NewPeerRequest beacon(Member from) {
        return new Message.NewPeerRequest(1, "test", from, new Standing(ViewId.NONE, 0), 0, true);
    }

    private static Offer offer(Member leader, long last, long epoch, long answers) {
        ViewId view = new ViewId(2, leader.identity());
        return new Offer(leader, view, true, new Standing(view, last), List.of(), epoch, new GroupOptions(1, "id", 5_000,
                GroupFixture.HEARTBEAT_TIMEOUT_MS), answers, 1);
    }

    private static void offers(PeerFixture to, Offer offer) {
        to.hears(offer.leader(), new Message.AddedToNetwork(offer));
    }

    private long asks() {
        c.membership.onRequest(beacon(A));
        c.probed(A, ProbeResult.ALIVE);
        List<Message.AddedToNetwork> invitations = c.sent(A, Message.AddedToNetwork.class);
        return invitations.isEmpty() ? -1 : invitations.get(invitations.size() - 1).offer().epoch();
    }

    @Test
    void theLowerLeaderOnlyMakesItselfHeard() {
        a.membership.onRequest(beacon(C));
        a.membership.onRequest(beacon(C));
        assertEquals(1, a.count(C, Message.NewPeerRequest.class));
        a.passes(1_000);
        a.membership.onRequest(beacon(C));
        assertEquals(2, a.count(C, Message.NewPeerRequest.class));
        assertEquals(0, a.count(C, Message.AddedToNetwork.class));
        assertEquals(List.of(), a.outside.probed());
    }

    /** Anybody can forge a beacon. */
    @Test
    void theHigherLeaderAsksOneThatAnswersAndOneAtATime() {
        PeerFixture d = new PeerFixture(D).in(D, D);
        d.membership.onRequest(beacon(A));
        d.membership.onRequest(beacon(C));
        assertEquals(List.of(A, C), d.outside.probed());
        d.probed(A, ProbeResult.SILENT);
        assertEquals(0, d.count(A, Message.AddedToNetwork.class));
        d.probed(C, ProbeResult.ALIVE);
        assertEquals(1, d.count(C, Message.AddedToNetwork.class));
        d.membership.onRequest(beacon(A));
        d.probed(A, ProbeResult.ALIVE);
        assertEquals(0, d.count(A, Message.AddedToNetwork.class));
        assertEquals(List.of(A, C), d.outside.probed());
        d.passes(ELECTION_TIMEOUT_MS);
        d.membership.onRequest(beacon(A));
        d.probed(A, ProbeResult.ALIVE);
        assertEquals(1, d.count(A, Message.AddedToNetwork.class));
    }

    /** An answer to an earlier offer would let both groups dissolve into each other (F22). */
    @Test
    void theAskerObeysTheDecisionOnItsLastOfferOnly() {
        long epoch = asks();
        c.hears(D, new Message.Go(offer(D, 9, 2, epoch)));
        c.hears(A, new Message.Go(offer(A, 9, 2, epoch - 1)));
        assertEquals(List.of("foreign_go", "foreign_go"), c.outside.counted());
        assertEquals(Phase.LEADER, c.group.phase());
        c.hears(A, new Message.Go(offer(A, 9, 2, epoch)));
        assertEquals(Phase.JOINING, c.group.phase());
        assertEquals(1, c.count(A, Message.Join.class));
        assertEquals(List.of(new Message.Go(offer(A, 9, 2, epoch))), c.sent(B, Message.Go.class));
    }

    @Test
    void aBusyLeaderIsAskedAgainLater() {
        long epoch = asks();
        c.hears(B, new Message.Busy());
        assertEquals(epoch, asks(), "it still waits");
        c.hears(A, new Message.Busy());
        assertEquals(epoch, asks(), "not so soon");
        c.passes(1_200);
        assertTrue(asks() > epoch);
    }

    @Test
    void theLongerHistoryStays() {
        offers(a, offer(C, 2, 5, 0));
        Message.Go go = a.sent(C, Message.Go.class).get(0);
        assertEquals(5, go.offer().answers());
        assertEquals(A, go.offer().leader());
        assertEquals(Phase.LEADER, a.group.phase());
        offers(a, offer(C, 9, 5, 0));
        assertEquals(List.of("late_invitation"), a.outside.counted(), "it obeys already");
        assertEquals(List.of(), a.outside.probed());
        offers(a, offer(D, 9, 4, 0));
        assertEquals(List.of(D), a.outside.probed(), "nobody has told that one anything yet");
    }

    /** A firewall may let it dial, and keep it from being dialled. */
    @Test
    void aGroupDissolvesOnlyIntoOneThatItReaches() {
        offers(a, offer(C, 9, 5, 0));
        assertEquals(List.of(C), a.outside.probed());
        offers(a, offer(D, 9, 5, 0));
        assertEquals(1, a.count(D, Message.Busy.class));
        a.probed(C, ProbeResult.SILENT);
        assertEquals(List.of("merge_unreached"), a.outside.counted());
        assertEquals(Phase.LEADER, a.group.phase());
        offers(a, offer(C, 9, 6, 0));
        a.passes(100);
        a.probed(C, ProbeResult.ALIVE);
        assertEquals(Phase.JOINING, a.group.phase());
        assertEquals(1, a.count(B, Message.Go.class));
    }

    @Test
    void whatHasGrownMeanwhileStays() {
        offers(a, offer(C, 4, 5, 0));
        a.holding(9);
        a.probed(C, ProbeResult.ALIVE);
        assertEquals(Phase.LEADER, a.group.phase());
        assertEquals(1, a.count(C, Message.Go.class));
    }

    @Test
    void anOfferThatWasNotDecidedOnInTimeIsForgotten() {
        offers(a, offer(C, 9, 5, 0));
        a.passes(ELECTION_TIMEOUT_MS);
        a.probed(C, ProbeResult.ALIVE);
        assertEquals(Phase.LEADER, a.group.phase());
        offers(a, offer(C, 9, 6, 0));
        a.membership.onGone(C.identity(), Failure.KILLED);
        a.probed(C, ProbeResult.ALIVE);
        assertEquals(Phase.LEADER, a.group.phase());
    }

    @Test
    void aMemberFollowsItsLeaderIntoAnotherGroup() {
        PeerFixture b = new PeerFixture(B).in(A, A, B);
        b.hears(C, new Message.Go(offer(C, 9, 5, 0)));
        b.hears(A, new Message.Go(offer(A, 9, 5, 0)));
        b.hears(A, new Message.Go(offer(B, 9, 5, 0)));
        assertEquals(Phase.MEMBER, b.group.phase());
        PeerFixture elsewhere = new PeerFixture(B).in(A, A, B);
        elsewhere.hears(A, new Message.Coordinator("a", elsewhere.next(A)));
        elsewhere.hears(A, new Message.Go(offer(C, 9, 5, 0)));
        assertEquals(Phase.FOLLOWING, elsewhere.group.phase(), "said before the round");
        b.hears(A, new Message.Go(offer(C, 9, 5, 0)));
        assertEquals(Phase.JOINING, b.group.phase());
        assertEquals(1, b.count(C, Message.Join.class));
        assertEquals(0, b.count(A, Message.Go.class));
    }

    @Test
    void whoIsBetweenTwoViewsIsBusy() {
        PeerFixture b = new PeerFixture(B).in(A, A, B);
        b.hears(A, new Message.Coordinator("a", b.next(A)));
        offers(b, offer(C, 9, 5, 0));
        assertEquals(1, b.count(C, Message.Busy.class));
        assertEquals(Phase.FOLLOWING, b.group.phase());
    }

    @Test
    void groupsWithOtherOptionsStayApart() {
        Offer theirs = offer(C, 9, 5, 0);
        offers(a, new Offer(C, theirs.view(), true, theirs.standing(), List.of(), 5, new GroupOptions(2, "id", 5_000, 20_000), 0, 1));
        assertEquals(1, a.count(C, Message.Busy.class));
        assertEquals(List.of(), a.outside.probed());
    }

    @Test
    void aLowerLeadersOfferIsAnInvitationFromBefore() {
        offers(c, offer(A, 9, 5, 0));
        offers(c, offer(B, 9, 5, 0));
        assertEquals(List.of("late_invitation", "offer_of_own_member"), c.outside.counted());
    }

    /** It was sent to this peer when that was a newcomer. */
    @Test
    void aLeaderTakesNoAnswerToAJoin() {
        offers(a, offer(C, 9, 5, 3));
        assertEquals(List.of("answer_too_late"), a.outside.counted());
        assertEquals(List.of(), a.outside.probed());
    }

    @Test
    void whoeverElseDiesTheAskedLeaderStillHasItsTime() {
        long epoch = asks();
        c.membership.onGone(D.identity(), Failure.KILLED);
        assertEquals(epoch, asks());
    }

    @Test
    void aLeaderThatIsInARoundByNowAsksNobody() {
        c.membership.onRequest(beacon(A));
        c.membership.onGone(B.identity(), Failure.KILLED);
        c.probed(A, ProbeResult.ALIVE);
        assertEquals(0, c.count(A, Message.AddedToNetwork.class));
    }

    /** That leader would obey the invitation, and this one the decision that is on its way (F22). */
    @Test
    void aLeaderThatDecidesOnAnOfferGetsNoOther() {
        asks();
        int sent = c.count(A, Message.AddedToNetwork.class);
        c.outside.pass(1_000);
        c.membership.onRequest(new Message.NewPeerRequest(1, "test", A, new Standing(ViewId.NONE, 0), 0, false));
        assertEquals(sent, c.count(A, Message.AddedToNetwork.class));
    }

    @Test
    void eachLeaderThatWasToldToJoinIsRemembered() {
        offers(a, offer(C, 2, 5, 0));
        offers(a, offer(D, 2, 6, 0));
        offers(a, offer(C, 9, 5, 0));
        assertEquals(List.of("late_invitation"), a.outside.counted());
        assertEquals(List.of(), a.outside.probed());
    }

    /**
     * C's heartbeat interval fits A's timeout, and not that of A's member B. C would refuse B for good, and B would end. It records on beside
     * that group, as if it had met it alone (F26).
     */
    @Test
    void aMemberDoesNotFollowItsLeaderToOptionsThatItCannotHave() {
        PeerFixture b = new PeerFixture(B).in(A, A, B);
        Offer fitting = offer(C, 9, 5, 0);
        b.hears(A, new Message.Go(new Offer(C, fitting.view(), true, fitting.standing(), List.of(), 5,
                new GroupOptions(1, "id", GroupFixture.HEARTBEAT_TIMEOUT_MS, 60_000), 0, 1)));
        assertEquals(0, b.count(C, Message.Join.class));
        b.passes(JOIN_TIMEOUT_MS * 9 / 8 + 50);
        b.diskIsDone();
        assertEquals(Phase.LEADER, b.group.phase());
    }

    /** It may have been lost with the link. As a leader with the same member again, A must not send it away. */
    @Test
    void aMemberIsToldAgainThatItsLeaderHasGivenWay() {
        offers(a, offer(C, 9, 5, 0));
        a.probed(C, ProbeResult.ALIVE);
        a.membership.onLinkRestored(B.identity());
        a.membership.onLinkRestored(D.identity());
        assertEquals(2, a.count(B, Message.Go.class));
        assertEquals(0, a.count(D, Message.Go.class));
        a.in(C, A, C);
        a.membership.onLinkRestored(B.identity());
        assertEquals(1, a.count(B, Message.Go.class));
        a.in(A, A, B);
        a.membership.onLinkRestored(B.identity());
        assertEquals(0, a.count(B, Message.Go.class));
    }
}
