package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;
import static sensornet.replication.group.GroupFixture.D;
import static sensornet.replication.group.GroupFixture.ELECTION_TIMEOUT_MS;
import static sensornet.replication.group.GroupFixture.HEARTBEAT_TIMEOUT_MS;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.model.GroupOptions;
import sensornet.model.History;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.replication.group.PeerEvents.ProbeResult;
import sensornet.replication.wire.Message;

/** A leads B. */
class AdmissionTest {
    private static final Standing NOTHING = new Standing(ViewId.NONE, 0);

    private final PeerFixture a = new PeerFixture(A).in(A, A, B);

    private static Message.NewPeerRequest request(Member from) {
        return new Message.NewPeerRequest(1, "test", from, NOTHING, 0, false);
    }

    private void joins(Member newcomer) {
        a.hears(newcomer, new Message.Join(a.group.view().id(), newcomer, NOTHING, 0, a.group.settings().options(), 7));
    }

    private void isReady(Member newcomer) {
        a.hears(newcomer, new Message.JoinReady(a.group.view().id(), 0));
    }

    @Test
    void aLeaderInvitesWhoAsksFiveTimesASecondAtMost() {
        a.membership.onRequest(request(C));
        a.membership.onRequest(request(C));
        assertEquals(1, a.count(C, Message.AddedToNetwork.class));
        a.passes(200);
        a.membership.onRequest(request(C));
        assertEquals(2, a.count(C, Message.AddedToNetwork.class));
        assertEquals(0, a.sent(C, Message.AddedToNetwork.class).get(0).offer().answers());
    }

    @Test
    void readyJoinerIsToldToWaitDuringARoundWithoutIt() {
        joins(C);
        a.membership.onGone(B.identity(), Failure.KILLED);
        assertEquals(Phase.COORDINATING, a.group.phase());
        int before = a.count(C, Message.Wait.class);
        isReady(C);
        assertEquals(before + 1, a.count(C, Message.Wait.class));
    }

    @Test
    void hostOfAnOldReleaseGetsNoOffer() {
        Member old = new Member(new Identity("c", 0x5e4509L << 40), C.host(), C.port());
        a.membership.onRequest(request(old));
        assertEquals(0, a.count(old, Message.AddedToNetwork.class));
    }

    @Test
    void aMemberPassesTheRequestOnOnceASecond() {
        PeerFixture b = new PeerFixture(B).in(A, A, B);
        b.membership.onRequest(request(C));
        b.passes(950);
        b.membership.onRequest(request(C));
        assertEquals(List.of(request(C)), b.sent(A, Message.NewPeerRequest.class));
        b.passes(50);
        b.membership.onRequest(request(C));
        assertEquals(2, b.count(A, Message.NewPeerRequest.class));
        assertEquals(0, b.count(C, Message.Wait.class));
    }

    @Test
    void whileAGroupElectsItLetsNewcomersWait() {
        a.membership.onGone(B.identity(), Failure.KILLED);
        a.membership.onRequest(request(C));
        a.membership.onRequest(request(C));
        assertEquals(1, a.count(C, Message.Wait.class));
        assertEquals(0, a.count(C, Message.AddedToNetwork.class));
        a.membership.onRequest(new Message.NewPeerRequest(1, "test", D, NOTHING, 0, true));
        assertEquals(0, a.count(D, Message.Wait.class), "it leads a group of its own");
    }

    @Test
    void aJoinIsAnsweredAndARepeatedOneNotAtOnce() {
        joins(C);
        joins(C);
        assertEquals(1, a.count(C, Message.AddedToNetwork.class));
        assertEquals(7, a.sent(C, Message.AddedToNetwork.class).get(0).offer().answers());
        a.passes(50);
        joins(C);
        assertEquals(2, a.count(C, Message.AddedToNetwork.class));
    }

    @Test
    void joinersThatAreReadyTogetherShareARound() {
        joins(C);
        joins(D);
        isReady(C);
        isReady(D);
        assertEquals(Phase.LEADER, a.group.phase());
        a.passes(50);
        assertEquals(Phase.COORDINATING, a.group.phase());
        assertEquals(1, a.count(C, Message.Coordinator.class));
        assertEquals(1, a.count(D, Message.Coordinator.class));
    }

    @Test
    void aJoinerThatIsNotReadyIsWaitedForOnlyAMoment() {
        joins(C);
        joins(D);
        isReady(C);
        a.passes(250);
        isReady(C);
        assertEquals(Phase.LEADER, a.group.phase());
        a.passes(50);
        assertEquals(1, a.count(C, Message.Coordinator.class));
        assertEquals(0, a.count(D, Message.Coordinator.class));
    }

    @Test
    void aJoinerThatBeginsAnewIsNotReadyAnyMore() {
        joins(C);
        isReady(C);
        a.outside.pass(60); // no tick meanwhile
        joins(C);
        a.passes(1_000);
        assertEquals(Phase.LEADER, a.group.phase());
    }

    /** The group has waited for one in vain, and works for as long before it waits for another one. */
    @Test
    void afterAJoinerThatFellSilentNobodyIsAdmittedForAWhile() {
        a.hears(B, new Message.Fetch(a.group.promised(), 99, Message.Fetch.NO_HASH));
        joins(C);
        isReady(C);
        a.passes(50);
        a.diskIsDone();
        a.hears(B, PeerFixture.promise(a.group.promised(), a.group.journal().standing(), History.FULL));
        a.passes(ELECTION_TIMEOUT_MS);
        assertEquals(Phase.LEADER, a.group.phase());
        joins(D);
        isReady(D);
        a.passes(ELECTION_TIMEOUT_MS - 100);
        assertEquals(Phase.LEADER, a.group.phase());
        a.passes(200);
        assertEquals(Phase.COORDINATING, a.group.phase());
        assertEquals(1, a.count(D, Message.Coordinator.class));
    }

    @Test
    void aSilentJoinerIsForgotten() {
        joins(C);
        a.passes(2 * ELECTION_TIMEOUT_MS + 50);
        a.hears(C, new Message.JoinReady(a.group.view().id(), 0));
        a.passes(1_000);
        assertEquals(Phase.LEADER, a.group.phase());
    }

    @Test
    void whoIsReadyForAnEarlierViewIsInvitedToThisOne() {
        joins(C);
        a.hears(C, new Message.JoinReady(new ViewId(1, B.identity()), 0));
        assertEquals(List.of(7L, 0L), a.sent(C, Message.AddedToNetwork.class).stream().map(m -> m.offer().answers()).toList());
        a.hears(C, new Message.Fetch(new ViewId(1, B.identity()), 1, Message.Fetch.NO_HASH));
        assertEquals(2, a.count(C, Message.AddedToNetwork.class), "not so soon again");
        a.passes(50);
        a.hears(C, new Message.Fetch(new ViewId(1, B.identity()), 1, Message.Fetch.NO_HASH));
        assertEquals(3, a.count(C, Message.AddedToNetwork.class));
        a.hears(D, new Message.Fetch(new ViewId(1, B.identity()), 1, Message.Fetch.NO_HASH));
        assertEquals(0, a.count(D, Message.AddedToNetwork.class), "it is not joining");
    }

    /** The member may be gone, and nobody has noticed yet (F20). */
    @Test
    void whoHasTheIdOfAMemberWaitsUntilThatOneHasAnswered() {
        Member again = new Member(Identity.drawn("b", 9), "127.0.0.1", 5009);
        a.membership.onRequest(request(again));
        assertEquals(1, a.count(again, Message.Wait.class));
        assertEquals(List.of(B), a.outside.probed());
        a.probed(B, ProbeResult.SILENT);
        assertEquals(Phase.LEADER, a.group.phase());
        a.passes(200);
        a.membership.onRequest(request(again));
        a.probed(B, ProbeResult.ALIVE);
        assertEquals(List.of(new Message.Refused("peer id b is already in use by the live peer at 127.0.0.1:5002; "
                + "start this one with another --peer-id")), a.sent(again, Message.Refused.class));
        a.passes(200);
        a.membership.onRequest(request(again));
        a.probed(B, ProbeResult.KILLED);
        assertEquals(Phase.COORDINATING, a.group.phase());
        assertEquals(0, a.count(again, Message.AddedToNetwork.class));
    }

    @Test
    void theLeadersOwnIdIsRefusedAtOnce() {
        Member other = new Member(Identity.drawn("a", 9), "127.0.0.1", 5009);
        joins(other);
        assertEquals(1, a.count(other, Message.Refused.class));
        assertEquals(0, a.count(other, Message.AddedToNetwork.class));
    }

    @Test
    void ofTwoNewcomersWithOneIdOneWaits() {
        Member other = new Member(Identity.drawn("c", 9), "127.0.0.1", 5009);
        joins(C);
        joins(other);
        assertEquals(1, a.count(other, Message.Wait.class));
        a.membership.onGone(C.identity(), Failure.KILLED);
        a.passes(50);
        joins(other);
        assertEquals(1, a.count(other, Message.AddedToNetwork.class));
    }

    @Test
    void otherOptionsAreRefused() {
        a.hears(C, new Message.Join(a.group.view().id(), C, NOTHING, 0, new GroupOptions(2, "id", 5_000, HEARTBEAT_TIMEOUT_MS), 1));
        assertEquals(List.of(new Message.Refused("the group runs with --quorum 1, this peer with --quorum 2")), a.sent(C, Message.Refused.class));
    }

    @Test
    void aMemberThatJoinsAgainHasLostItsViewAndLeavesIt() {
        joins(B);
        assertEquals(Phase.COORDINATING, a.group.phase());
        assertEquals(0, a.count(B, Message.Coordinator.class));
        assertEquals(0, a.count(B, Message.AddedToNetwork.class));
    }

    @Test
    void whoDoesNotLeadSaysWhoDoes() {
        PeerFixture b = new PeerFixture(B).in(A, A, B);
        b.hears(C, new Message.Join(b.group.view().id(), C, NOTHING, 0, b.group.settings().options(), 1));
        assertEquals(List.of(new Message.Stale(b.group.promised(), A, b.group.highestEpoch())), b.sent(C, Message.Stale.class));
    }

    @Test
    void aPeerWhoseDiskHangsLetsNobodyIn() {
        a.group.journal().mark(new ViewMark(a.next(A), 1));
        a.outside.pass(HEARTBEAT_TIMEOUT_MS / 2 + 1);
        a.membership.onRequest(request(C));
        joins(C);
        assertEquals(0, a.count(C, Message.AddedToNetwork.class));
    }

    /** Each time costs the group two rounds. Below the quorum nothing is ordered that they could hold up. */
    @Test
    void aMemberThatLosesItsViewAgainAndAgainWaits() {
        assertEquals(List.of(1, 0), waitsAfterLosingItsView(new PeerFixture(A)));
        assertEquals(List.of(0, 0), waitsAfterLosingItsView(new PeerFixture(A, 3)));
    }

    /** How often B is told to wait: at once, and three seconds later. */
    private static List<Integer> waitsAfterLosingItsView(PeerFixture leader) {
        for (int i = 0; i < 12; i++) {
            leader.in(A, A, B);
            joins(leader);
        }
        leader.in(A, A);
        joins(leader);
        int atOnce = leader.count(B, Message.Wait.class);
        leader.outside.pass(3_000);
        joins(leader);
        return List.of(atOnce, leader.count(B, Message.Wait.class) - atOnce);
    }

    private static void joins(PeerFixture leader) {
        leader.outside.pass(50);
        leader.hears(B, new Message.Join(leader.group.view().id(), B, NOTHING, 0, leader.group.settings().options(), 7));
    }

    @Test
    void whileARoundIsUnderWayNobodyIsInvited() {
        joins(C);
        a.membership.onGone(B.identity(), Failure.KILLED);
        a.outside.pass(50);
        a.hears(C, new Message.Fetch(new ViewId(1, B.identity()), 1, Message.Fetch.NO_HASH));
        assertEquals(1, a.count(C, Message.AddedToNetwork.class));
    }

    /** Broadcasts come back to their sender. */
    @Test
    void aPeerDoesNotAnswerItself() {
        a.membership.onRequest(request(A));
        assertEquals(List.of(), a.sent(A, Message.class));
    }
}
