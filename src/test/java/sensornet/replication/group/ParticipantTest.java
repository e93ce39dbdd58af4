package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;
import static sensornet.replication.group.GroupFixture.D;
import static sensornet.replication.group.GroupFixture.ELECTION_TIMEOUT_MS;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Standing;
import sensornet.model.View;
import sensornet.model.ViewId;
import sensornet.replication.group.PeerEvents.ProbeResult;
import sensornet.replication.wire.Message;
import sensornet.replication.wire.Message.RefuseReason;

/** C leads A and B. */
class ParticipantTest {
    private final PeerFixture a = new PeerFixture(A).in(C, A, B, C);

    private ViewId coordinates(Member coordinator) {
        ViewId round = a.next(coordinator);
        a.hears(coordinator, new Message.Coordinator(coordinator.id(), round));
        return round;
    }

    private List<RefuseReason> refusals(Member to) {
        return a.sent(to, Message.Refuse.class).stream().map(Message.Refuse::reason).toList();
    }

    private static Message.ViewChange change(ViewId round, long first, ViewId tag, Member... members) {
        return new Message.ViewChange(new View(round, List.of(members), true), first, tag, List.of());
    }

    @Test
    void aPromiseIsToldWhenItIsOnDiskAndThenOnce() {
        ViewId round = coordinates(C);
        assertEquals(Phase.FOLLOWING, a.group.phase());
        assertEquals(0, a.count(C, Message.Promise.class));
        a.diskIsDone();
        a.diskIsDone();
        assertEquals(List.of(new Message.Promise(round, a.group.report())), a.sent(C, Message.Promise.class));
    }

    @Test
    void aCoordinatorDoesNotWaitForTheProbeOfALeaderThatIsKnownToBeDead() {
        ViewId round = coordinates(B);
        a.membership.onGone(D.identity(), Failure.KILLED);
        assertEquals(Phase.MEMBER, a.group.phase(), "the death of another peer says nothing of the leader");
        a.membership.onGone(C.identity(), Failure.KILLED);
        assertEquals(round, a.group.promised());
    }

    @Test
    void aPromiseThatMayBeLostIsToldAgain() {
        ViewId round = coordinates(C);
        a.diskIsDone();
        a.hears(C, new Message.Coordinator("c", round));
        assertEquals(2, a.count(C, Message.Promise.class), "the coordinator asks again");
        a.membership.onLinkRestored(B.identity());
        assertEquals(2, a.count(C, Message.Promise.class), "another link");
        a.membership.onLinkRestored(C.identity());
        assertEquals(3, a.count(C, Message.Promise.class), "its link broke and stands again");
        a.passes(ELECTION_TIMEOUT_MS / 4);
        assertEquals(4, a.count(C, Message.Promise.class), "nothing has come for a while");
    }

    @Test
    void aPromiseIsToldAgainIfNothingComes() {
        coordinates(C);
        a.diskIsDone();
        a.passes(ELECTION_TIMEOUT_MS / 4 - 50);
        assertEquals(1, a.count(C, Message.Promise.class));
        a.passes(50);
        assertEquals(2, a.count(C, Message.Promise.class));
    }

    @Test
    void aNewRoundOfTheSameCoordinatorIsAnotherOne() {
        coordinates(C);
        ViewId second = coordinates(C);
        a.diskIsDone();
        assertEquals(second, a.group.promised());
        assertEquals(List.of(second), a.sent(C, Message.Promise.class).stream().map(Message.Promise::proposed).toList());
    }

    /** Leadership is sticky (F1, F16). */
    @Test
    void aMemberAsksItsLeaderBeforeItFollowsAnotherOne() {
        coordinates(B);
        assertEquals(List.of(C), a.outside.probed());
        assertEquals(Phase.MEMBER, a.group.phase());
        a.probed(C, ProbeResult.ALIVE);
        assertEquals(List.of(RefuseReason.LEADER_ALIVE), refusals(B));
        a.probed(C, ProbeResult.SILENT);
        assertEquals(Phase.MEMBER, a.group.phase(), "nobody waits for the answer any more");

        ViewId second = coordinates(B);
        a.probed(C, ProbeResult.SILENT);
        assertEquals(Phase.FOLLOWING, a.group.phase());
        assertEquals(second, a.group.promised());
    }

    @Test
    void ofSeveralThatWantToReplaceTheLeaderOneIsFollowed() {
        ViewId first = coordinates(B);
        PeerFixture d = new PeerFixture(D).in(C, A, B, C, D);
        d.hears(B, new Message.Coordinator("b", first));
        ViewId second = new ViewId(first.epoch() + 1, A.identity());
        d.hears(A, new Message.Coordinator("a", second));
        d.probed(C, ProbeResult.KILLED);
        assertEquals(first, d.group.promised());
        assertEquals(0, d.count(A, Message.Refuse.class));
        assertEquals(0, d.count(B, Message.Refuse.class));
    }

    @Test
    void whoFollowsItsLeadersNextRoundHasForgottenTheOthers() {
        ViewId higher = new ViewId(a.next(B).epoch() + 5, B.identity());
        a.hears(B, new Message.Coordinator("b", higher));
        ViewId round = new ViewId(higher.epoch(), C.identity());
        a.hears(C, new Message.Coordinator("c", round));
        assertEquals(round, a.group.promised());
        a.probed(C, ProbeResult.ALIVE);
        assertEquals(0, a.count(B, Message.Refuse.class));
    }

    @Test
    void aLeaderIsNotDeposed() {
        PeerFixture leader = new PeerFixture(C).in(C, A, B, C);
        leader.hears(B, new Message.Coordinator("b", leader.next(B)));
        assertEquals(RefuseReason.LEADER_ALIVE, leader.sent(B, Message.Refuse.class).get(0).reason());
        assertEquals(Phase.LEADER, leader.group.phase());
    }

    @Test
    void aLowerRoundIsRefusedWithTheHighestEpoch() {
        ViewId lower = a.next(B);
        ViewId higher = coordinates(C);
        a.hears(B, new Message.Coordinator("b", lower));
        assertEquals(List.of(new Message.Refuse(lower, higher.epoch(), RefuseReason.HIGHER_PROMISE)), a.sent(B, Message.Refuse.class));
    }

    @Test
    void aStrangerIsNotFollowed() {
        coordinates(D);
        assertEquals(List.of(RefuseReason.NOT_MEMBER), refusals(D));
        a.hears(B, new Message.Coordinator("b", a.next(C)));
        assertEquals(List.of("foreign_coordinator"), a.outside.counted(), "it speaks for another peer");
        assertEquals(Phase.MEMBER, a.group.phase());
    }

    /** F9b. */
    @Test
    void aViewIsInstalledOnlyByAPeerThatIsLevel() {
        ViewId tag = a.group.journal().tag();
        ViewId old = a.group.promised();
        ViewId round = coordinates(C);
        a.diskIsDone();
        a.hears(C, change(round, 5, tag, A, C));
        a.hears(C, change(round, 1, round, A, C));
        a.hears(C, change(round, 1, tag, B, C));
        assertEquals(List.of("view_change_not_level", "view_change_not_level", "view_change_not_level"), a.outside.counted());
        a.hears(C, change(new ViewId(round.epoch() + 1, C.identity()), 1, tag, A, C));
        a.hears(B, change(round, 1, tag, A, B));
        assertEquals(old, a.group.view().id());
        a.hears(C, change(round, 1, tag, A, C));
        assertEquals(round, a.group.view().id());
        assertEquals(Phase.MEMBER, a.group.phase());
    }

    @Test
    void aPeerThatIsLevelAlreadySaysSoOnceItIsOnDisk() {
        ViewId round = coordinates(C);
        a.diskIsDone();
        Standing standing = a.group.journal().standing();
        a.hears(B, new Message.Level(round, standing, List.of()));
        assertEquals(0, a.count(C, Message.Levelled.class));
        a.hears(C, new Message.Level(new ViewId(round.epoch() + 1, C.identity()), standing, List.of()));
        assertEquals(0, a.count(C, Message.Levelled.class));
        a.hears(C, new Message.Level(round, new Standing(round, 0), List.of()));
        assertEquals(List.of("absurd_standing"), a.outside.counted());
        a.hears(C, new Message.Level(round, standing, List.of()));
        assertEquals(List.of(new Message.Levelled(round, 0)), a.sent(C, Message.Levelled.class));
    }

    @Test
    void aPeerThatLacksReadingsFetchesThem() {
        ViewId round = coordinates(C);
        a.diskIsDone();
        a.hears(C, new Message.Level(round, new Standing(a.group.journal().tag(), 7), List.of()));
        a.cutIsDone();
        a.hears(C, new Message.Level(round, new Standing(a.group.journal().tag(), 7), List.of()));
        assertEquals(1, a.count(C, Message.Fetch.class), "it is on its way already");
        assertEquals(0, a.count(C, Message.Levelled.class));
    }

    @Test
    void aRoundThatDoesNotEndIsGivenUpForAnElection() {
        coordinates(C);
        a.diskIsDone();
        a.passes(2 * ELECTION_TIMEOUT_MS - 50);
        assertEquals(Phase.FOLLOWING, a.group.phase());
        assertEquals(0, a.count(B, Message.Election.class));
        a.passes(50);
        assertEquals(Phase.ELECTING, a.group.phase());
        assertEquals(1, a.count(B, Message.Election.class));
    }

    @Test
    void aLostCoordinatorEndsItsRoundAtOnce() {
        coordinates(C);
        a.membership.onGone(B.identity(), Failure.KILLED);
        assertEquals(Phase.FOLLOWING, a.group.phase());
        a.membership.onGone(C.identity(), Failure.KILLED);
        assertEquals(Phase.COORDINATING, a.group.phase(), "nobody higher is left");
    }

    /** Its round is not over, and nobody has lost it. */
    @Test
    void aMemberAsksItsLeaderAlsoDuringALeadersRound() {
        ViewId round = coordinates(C);
        coordinates(B);
        assertEquals(List.of(C), a.outside.probed());
        assertEquals(round, a.group.promised());
    }

    @Test
    void aViewMayHaveAsManyMembersAsTheLimitSays() {
        for (int more = 0; more <= 1; more++) {
            ViewId round = coordinates(C);
            a.diskIsDone();
            List<Member> members = new ArrayList<>(List.of(A, C));
            while (members.size() < GroupView.MAX_MEMBERS + more) {
                members.add(new Member(Identity.drawn("m" + members.size(), 1), "127.0.0.1", 6_000 + members.size()));
            }
            a.hears(C, new Message.ViewChange(new View(round, members, true), a.group.journal().last() + 1, a.group.journal().tag(), List.of()));
            assertEquals(more == 0 ? Phase.MEMBER : Phase.FOLLOWING, a.group.phase());
        }
    }
}
