package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;
import static sensornet.replication.group.GroupFixture.D;
import static sensornet.replication.group.GroupFixture.ELECTION_TIMEOUT_MS;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.model.History;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.replication.group.PeerEvents.ProbeResult;
import sensornet.replication.wire.Message;

/** D leads A, B and C, of which C has the highest priority. */
class BullyElectionTest {
    private final PeerFixture a = new PeerFixture(A).in(D, A, B, C, D);

    private long lost(PeerFixture peer, Member highest) {
        peer.membership.onGone(D.identity(), Failure.KILLED);
        return peer.sent(highest, Message.Election.class).get(0).round();
    }

    @Test
    void theHighestMemberIsAskedFirstAndTheOthersIfItDoesNotAnswer() {
        lost(a, C);
        assertEquals(Phase.ELECTING, a.group.phase());
        assertEquals(0, a.count(B, Message.Election.class));
        a.passes(ELECTION_TIMEOUT_MS / 8);
        assertEquals(1, a.count(B, Message.Election.class));
        a.passes(ELECTION_TIMEOUT_MS * 7 / 8 - 50);
        assertEquals(Phase.ELECTING, a.group.phase());
        a.passes(50);
        assertEquals(Phase.COORDINATING, a.group.phase());
    }

    @Test
    void theHighestMemberCoordinatesAtOnce() {
        PeerFixture c = new PeerFixture(C).in(D, A, B, C, D);
        c.membership.onGone(D.identity(), Failure.KILLED);
        assertEquals(Phase.COORDINATING, c.group.phase());
    }

    @Test
    void oneOkThatLeadsToNothingIsBelievedOnce() {
        long round = lost(a, C);
        a.hears(C, new Message.Ok(round + 1));
        a.hears(D, new Message.Ok(round));
        a.passes(ELECTION_TIMEOUT_MS / 2);
        a.hears(C, new Message.Ok(round));
        a.passes(ELECTION_TIMEOUT_MS - 50);
        assertEquals(Phase.ELECTING, a.group.phase());
        a.passes(50);
        assertEquals(Phase.COORDINATING, a.group.phase());
        // B's round does not end, and this peer does not ask again: C would say OK again (F15c).
        a.hears(B, new Message.Coordinator("b", a.next(B)));
        a.membership.onGone(B.identity(), Failure.KILLED);
        assertEquals(Phase.COORDINATING, a.group.phase());
    }

    /** A death is an answer (F15b). */
    @Test
    void aHigherMemberThatDiesIsNotWaitedFor() {
        lost(a, C);
        a.membership.onGone(C.identity(), Failure.KILLED);
        assertEquals(1, a.count(B, Message.Election.class));
        a.membership.onGone(B.identity(), Failure.KILLED);
        assertEquals(Phase.COORDINATING, a.group.phase());
    }

    @Test
    void whoSaidOkAndDiesIsReplaced() {
        a.hears(C, new Message.Ok(0));
        long round = lost(a, C);
        a.hears(C, new Message.Ok(round));
        a.membership.onGone(C.identity(), Failure.KILLED);
        assertEquals(List.of(round + 1), a.sent(B, Message.Election.class).stream().map(Message.Election::round).toList());
    }

    @Test
    void ifAllHigherMembersHearTheLeaderThisOneAsksTheRest() {
        long round = lost(a, C);
        a.hears(C, new Message.LeaderAlive(round - 1));
        assertEquals(0, a.count(B, Message.Election.class));
        a.hears(C, new Message.LeaderAlive(round));
        assertEquals(1, a.count(B, Message.Election.class));
        a.hears(B, new Message.LeaderAlive(round));
        assertEquals(Phase.COORDINATING, a.group.phase());
    }

    @Test
    void aQuestionThatMayBeLostWithALinkIsRepeated() {
        lost(a, C);
        a.membership.onLinkRestored(D.identity());
        assertEquals(1, a.count(C, Message.Election.class));
        a.membership.onLinkRestored(C.identity());
        assertEquals(2, a.count(C, Message.Election.class));
        assertEquals(0, a.count(B, Message.Election.class));
    }

    /** F16. */
    @Test
    void anElectorIsAnsweredWhenItIsKnownWhetherTheLeaderLives() {
        PeerFixture c = new PeerFixture(C).in(D, A, B, C, D);
        c.hears(A, new Message.Election("a", c.group.view().id(), 5));
        assertEquals(List.of(D), c.outside.probed());
        assertEquals(0, c.count(A, Message.Ok.class));
        c.probed(D, ProbeResult.ALIVE);
        assertEquals(List.of(new Message.LeaderAlive(5)), c.sent(A, Message.LeaderAlive.class));
        assertEquals(Phase.MEMBER, c.group.phase());

        c.hears(A, new Message.Election("a", c.group.view().id(), 6));
        c.probed(D, ProbeResult.SILENT);
        assertEquals(List.of(new Message.Ok(6)), c.sent(A, Message.Ok.class));
        assertEquals(Phase.COORDINATING, c.group.phase());
    }

    @Test
    void whoHasLostTheLeaderTooSaysOkAtOnce() {
        PeerFixture b = new PeerFixture(B).in(D, A, B, C, D);
        lost(b, C);
        b.hears(A, new Message.Election("a", b.group.view().id(), 5));
        assertEquals(List.of(new Message.Ok(5)), b.sent(A, Message.Ok.class));
        assertEquals(1, b.count(C, Message.Election.class), "it elects already");
    }

    @Test
    void whoFollowsACoordinatorSaysOkAndGoesOnFollowing() {
        PeerFixture b = new PeerFixture(B).in(D, A, B, C, D);
        lost(b, C);
        b.hears(C, new Message.Coordinator("c", b.next(C)));
        b.hears(A, new Message.Election("a", b.group.view().id(), 5));
        assertEquals(List.of(new Message.Ok(5)), b.sent(A, Message.Ok.class));
        assertEquals(Phase.FOLLOWING, b.group.phase());
    }

    @Test
    void aLeaderSaysThatItLives() {
        PeerFixture d = new PeerFixture(D).in(D, A, B, C, D);
        d.hears(A, new Message.Election("a", d.group.view().id(), 5));
        assertEquals(List.of(new Message.LeaderAlive(5)), d.sent(A, Message.LeaderAlive.class));
        assertEquals(Phase.LEADER, d.group.phase());
    }

    @Test
    void aMemberThatElectsInAnOlderViewIsLeftOutOfThisOne() {
        PeerFixture d = new PeerFixture(D).in(D, A, B, C, D).in(D, A, B, C, D);
        ViewId older = new ViewId(1, D.identity());
        d.hears(A, new Message.Election("a", older, 5));
        assertEquals(Phase.COORDINATING, d.group.phase());
        assertEquals(1, d.count(B, Message.Coordinator.class));
        assertEquals(0, d.count(A, Message.Coordinator.class));
    }

    /** Its view was installed there, and its coordinator died before this peer could install it (F17). */
    @Test
    void whoIsInTheViewThatWasPromisedHereGoesOnWithThisPeer() {
        Member e = new Member(Identity.drawn("e", 5), "127.0.0.1", 5005);
        ViewId round = a.next(D);
        a.hears(D, new Message.Coordinator("d", round));
        a.hears(e, new Message.Election("e", round, 5));
        assertEquals(List.of(new Message.Ok(5)), a.sent(e, Message.Ok.class));
        a.membership.onGone(D.identity(), Failure.KILLED);
        a.membership.onGone(C.identity(), Failure.KILLED);
        a.membership.onGone(B.identity(), Failure.KILLED);
        assertEquals(1, a.count(e, Message.Coordinator.class));
        a.hears(e, new Message.Election("e", round, 6)); // before it has read that
        assertEquals(0, a.count(e, Message.Stale.class));
        a.hears(C, new Message.Election("c", new ViewId(1, C.identity()), 5));
        Member f = new Member(Identity.drawn("f", 6), "127.0.0.1", 5006);
        a.hears(f, new Message.Election("f", new ViewId(1, C.identity()), 5));
        assertEquals(1, a.count(f, Message.Stale.class));
    }

    /** Otherwise it would begin the round anew that is under way. */
    @Test
    void anOkThatComesTooLateChangesNothing() {
        a.holding(3);
        long number = lost(a, C);
        a.passes(ELECTION_TIMEOUT_MS);
        ViewId round = a.group.promised();
        a.hears(C, new Message.Ok(number));
        a.diskIsDone();
        a.hears(B, PeerFixture.promise(round, a.group.journal().standing(), History.FULL));
        a.hears(C, PeerFixture.promise(round, new Standing(a.group.journal().tag(), 1), History.FULL));
        for (int i = 0; i < 3; i++) {
            a.passes(ELECTION_TIMEOUT_MS - 50);
            a.hears(C, new Message.Fetch(round, 99, Message.Fetch.NO_HASH));
        }
        assertEquals(round, a.group.promised());
    }

    /** It was asked in an election that is over. */
    @Test
    void aMemberThatDiesUnderAHealthyLeaderBeginsNoElection() {
        lost(a, C);
        a.passes(ELECTION_TIMEOUT_MS / 2);
        a.in(C, A, B, C);
        a.membership.onGone(B.identity(), Failure.KILLED);
        assertEquals(Phase.MEMBER, a.group.phase());
        assertEquals(0, a.count(C, Message.Election.class));
    }
}
