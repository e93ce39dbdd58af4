package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;
import static sensornet.replication.group.GroupFixture.D;
import static sensornet.replication.group.GroupFixture.ELECTION_TIMEOUT_MS;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.model.Entries;
import sensornet.model.History;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.wire.Message;
import sensornet.replication.wire.Message.RefuseReason;

/** A leads the others and holds three readings. B is killed. */
class RoundTest {
    private final PeerFixture a = new PeerFixture(A).in(A, A, B, C, D).holding(3);
    private final Standing standing = a.group.journal().standing();

    private ViewId round() {
        a.membership.onGone(B.identity(), Failure.KILLED);
        return a.group.promised();
    }

    /** This peer and D have promised. */
    private ViewId roundThatWaitsForC() {
        ViewId round = round();
        a.diskIsDone();
        a.hears(D, PeerFixture.promise(round, standing, History.FULL));
        return round;
    }

    private void refused(ViewId round, RefuseReason reason) {
        a.hears(C, new Message.Refuse(round, round.epoch() + 7, reason));
    }

    /** For what is not there yet, so that nothing has to be read. */
    private static Message.Fetch fetch(ViewId round) {
        return new Message.Fetch(round, 99, Message.Fetch.NO_HASH);
    }

    @Test
    void theNextViewHasAllThatPromisedAndIsToldWhenTheOwnPromiseIsOnDisk() {
        ViewId round = round();
        assertEquals(List.of(new Message.Coordinator("a", round)), a.sent(C, Message.Coordinator.class));
        assertEquals(0, a.count(B, Message.Coordinator.class));
        a.hears(C, PeerFixture.promise(round, standing, History.FULL));
        a.hears(D, PeerFixture.promise(round, standing, History.FULL));
        assertEquals(0, a.count(C, Message.ViewChange.class));
        a.diskIsDone();
        Message.ViewChange change = a.sent(C, Message.ViewChange.class).get(0);
        assertEquals(List.of(A, C, D), change.view().members());
        assertEquals(4, change.first());
        assertEquals(standing.tag(), change.tag());
        assertEquals(Phase.LEADER, a.group.phase());
        assertEquals(round, a.group.view().id());
    }

    @Test
    void aPeerThatDoesNotAnswerIsAskedAgainAndThenLeftOut() {
        ViewId round = round();
        a.diskIsDone();
        a.hears(C, PeerFixture.promise(round, standing, History.FULL));
        a.passes(ELECTION_TIMEOUT_MS / 4 - 50);
        assertEquals(1, a.count(D, Message.Coordinator.class));
        a.passes(50);
        assertEquals(2, a.count(D, Message.Coordinator.class));
        assertEquals(1, a.count(C, Message.Coordinator.class));
        a.membership.onLinkRestored(D.identity());
        assertEquals(3, a.count(D, Message.Coordinator.class));
        a.passes(ELECTION_TIMEOUT_MS * 3 / 4 - 50);
        assertEquals(Phase.COORDINATING, a.group.phase());
        a.passes(50);
        assertEquals(List.of(A, C), a.group.view().members());
    }

    @Test
    void aPeerThatDiesIsNotWaitedFor() {
        ViewId round = round();
        a.diskIsDone();
        a.hears(C, PeerFixture.promise(round, standing, History.FULL));
        a.membership.onGone(D.identity(), Failure.KILLED);
        assertEquals(List.of(A, C), a.group.view().members());
    }

    @Test
    void allAreMadeLevelWithTheLongestJournal() {
        ViewId round = roundThatWaitsForC();
        a.hears(C, PeerFixture.promise(round, new Standing(standing.tag(), 2), History.FULL));
        assertEquals(List.of(new Message.Level(round, standing, a.group.journal().spans())), a.sent(C, Message.Level.class));
        assertEquals(0, a.count(D, Message.Level.class));
        a.hears(C, PeerFixture.promise(round, new Standing(standing.tag(), 2), History.FULL));
        assertEquals(2, a.count(C, Message.Level.class), "it may not have got the question");
        a.hears(C, new Message.Levelled(round, 2));
        a.hears(D, new Message.Levelled(round, 3));
        a.hears(C, new Message.Levelled(new ViewId(round.epoch(), B.identity()), 3));
        assertEquals(Phase.COORDINATING, a.group.phase());
        a.hears(C, new Message.Levelled(round, 3));
        assertEquals(List.of(A, C, D), a.group.view().members());
    }

    /** Its journal looks the same, but it does not know yet that it counts. */
    @Test
    void aPeerWithoutHistoryIsMadeLevelInAnyCase() {
        ViewId round = roundThatWaitsForC();
        a.hears(C, PeerFixture.promise(round, standing, History.NONE));
        assertEquals(1, a.count(C, Message.Level.class));
    }

    @Test
    void aLongerJournalIsFetchedAndTheRoundGoesOnWithoutItIfItsPeerDies() {
        ViewId round = roundThatWaitsForC();
        a.hears(C, PeerFixture.promise(round, new Standing(standing.tag(), 9), History.FULL));
        a.cutIsDone();
        assertEquals(List.of(4L), a.sent(C, Message.Fetch.class).stream().map(Message.Fetch::from).toList());
        assertEquals(0, a.count(D, Message.Level.class));
        a.membership.onGone(C.identity(), Failure.KILLED);
        assertEquals(List.of(A, D), a.group.view().members());
    }

    @Test
    void afterAHigherPromiseTheRoundBeginsAnewAboveIt() {
        ViewId round = round();
        a.hears(D, PeerFixture.promise(round, standing, History.FULL));
        refused(round, RefuseReason.HIGHER_PROMISE);
        a.diskIsDone();
        assertEquals(Phase.ELECTING, a.group.phase());
        a.passes(150);
        assertEquals(Phase.COORDINATING, a.group.phase());
        assertEquals(round.epoch() + 8, a.group.promised().epoch());
        assertEquals(2, a.count(C, Message.Coordinator.class));
    }

    @Test
    void whereOthersHearTheirLeaderAPeerLooksForTheGroup() {
        ViewId round = round();
        a.hears(D, PeerFixture.promise(round, standing, History.FULL));
        a.diskIsDone();
        refused(round, RefuseReason.LEADER_ALIVE);
        assertEquals(Phase.SEARCHING, a.group.phase());
    }

    @Test
    void aMemberOfAnotherViewIsLeftToIt() {
        ViewId round = round();
        a.hears(D, PeerFixture.promise(round, standing, History.FULL));
        a.diskIsDone();
        refused(round, RefuseReason.NOT_MEMBER);
        assertEquals(List.of(A, D), a.group.view().members());
    }

    @Test
    void ifNobodyElseIsLeftItIsThisPeerThatWasLeftOut() {
        ViewId round = round();
        a.membership.onGone(D.identity(), Failure.KILLED);
        a.diskIsDone();
        refused(round, RefuseReason.NOT_MEMBER);
        assertEquals(Phase.SEARCHING, a.group.phase());
    }

    @Test
    void aPromiseForAnotherRoundOrAboveThisOneDoesNotCount() {
        ViewId round = roundThatWaitsForC();
        a.hears(C, PeerFixture.promise(new ViewId(round.epoch(), C.identity()), standing, History.FULL));
        a.hears(C, PeerFixture.promise(round, new Standing(round, 9), History.FULL));
        a.hears(B, PeerFixture.promise(round, standing, History.FULL)); // was not asked
        assertEquals(List.of("absurd_standing"), a.outside.counted());
        refused(new ViewId(round.epoch(), C.identity()), RefuseReason.LEADER_ALIVE);
        assertEquals(Phase.COORDINATING, a.group.phase());
    }

    @Test
    void aMemberMayTakeItsTimeToBecomeLevelAndTheOthersAreToldToWait() {
        ViewId round = roundThatWaitsForC();
        a.hears(C, PeerFixture.promise(round, new Standing(standing.tag(), 1), History.FULL));
        for (int i = 0; i < 5; i++) {
            a.passes(ELECTION_TIMEOUT_MS - 50);
            a.hears(C, fetch(round));
        }
        assertEquals(Phase.COORDINATING, a.group.phase());
        assertTrue(a.count(D, Message.Coordinator.class) > 3);
        assertEquals(0, a.count(A, Message.Coordinator.class));
        a.passes(ELECTION_TIMEOUT_MS);
        assertEquals(List.of(A, D), a.group.view().members());
    }

    @Test
    void nobodyIsToldToWaitForARoundThatIsOver() {
        ViewId round = roundThatWaitsForC();
        a.hears(C, PeerFixture.promise(round, new Standing(standing.tag(), 1), History.FULL));
        int told = a.count(D, Message.Coordinator.class);
        a.outside.pass(10 * ELECTION_TIMEOUT_MS);
        a.membership.onTick();
        assertEquals(List.of(A, D), a.group.view().members());
        assertEquals(told, a.count(D, Message.Coordinator.class));
    }

    @Test
    void whoHasRefusedIsNotToldToWait() {
        ViewId round = round();
        a.diskIsDone();
        refused(round, RefuseReason.NOT_MEMBER);
        a.hears(D, PeerFixture.promise(round, new Standing(standing.tag(), 1), History.FULL));
        for (int i = 0; i < 5; i++) {
            a.passes(ELECTION_TIMEOUT_MS - 50);
            a.hears(D, fetch(round));
        }
        assertEquals(Phase.COORDINATING, a.group.phase());
        assertEquals(1, a.count(C, Message.Coordinator.class));
    }

    /** They begin a round of their own then. */
    @Test
    void nobodyIsToldToWaitForADiskThatHangs() {
        ViewId round = roundThatWaitsForC();
        a.hears(C, PeerFixture.promise(round, new Standing(standing.tag(), 1), History.FULL));
        a.group.journal().store(new StoreOp.ClearKept());
        a.outside.pass(a.group.settings().diskTimeoutMs() + 50);
        int told = a.count(D, Message.Coordinator.class);
        for (int i = 0; i < 5; i++) {
            a.passes(ELECTION_TIMEOUT_MS - 50);
            a.hears(C, fetch(round));
        }
        assertEquals(told, a.count(D, Message.Coordinator.class));
    }

    /** A and B have promised a view with C, which joins. */
    private static PeerFixture leaderThatWaitsForAJoiner() {
        PeerFixture leader = new PeerFixture(A).in(A, A, B).holding(3);
        leader.hears(C, new Message.Join(leader.group.promised(), C, new Standing(ViewId.NONE, 0), 1, leader.group.settings().options(), 1));
        leader.hears(C, new Message.JoinReady(leader.group.promised(), 1));
        leader.passes(50);
        leader.diskIsDone();
        leader.hears(B, PeerFixture.promise(leader.group.promised(), leader.group.journal().standing(), History.FULL));
        return leader;
    }

    @Test
    void aJoinerThatDiesIsNotWaitedFor() {
        PeerFixture leader = leaderThatWaitsForAJoiner();
        leader.membership.onGone(C.identity(), Failure.KILLED);
        assertEquals(List.of(A, B), leader.group.view().members());
        assertEquals(Phase.LEADER, leader.group.phase());
    }

    /** The stream waits for it. */
    @Test
    void aJoinerHasALimitedTimeToBecomeLevel() {
        PeerFixture leader = leaderThatWaitsForAJoiner();
        ViewId round = leader.group.promised();
        leader.hears(C, PeerFixture.promise(round, new Standing(ViewId.NONE, 0), History.NONE));
        assertEquals(1, leader.count(C, Message.Level.class));
        for (int i = 0; i < 4; i++) {
            leader.passes(ELECTION_TIMEOUT_MS / 2 - 50);
            leader.hears(C, fetch(round));
            assertEquals(Phase.COORDINATING, leader.group.phase());
        }
        leader.passes(200);
        assertEquals(Phase.LEADER, leader.group.phase());
        assertEquals(List.of(A, B), leader.group.view().members());
    }

    @Test
    void whoHasFetchedTheLongestJournalMakesTheOthersLevelWithIt() {
        ViewId round = roundThatWaitsForC();
        a.hears(C, PeerFixture.promise(round, new Standing(standing.tag(), 5), History.FULL));
        a.cutIsDone();
        a.hears(C, new Message.FetchedEntries(round, standing.tag(), new Entries(4, GroupFixture.run(C, 1, 2))));
        a.hears(C, new Message.Fetched(round, 4, 6, 5, 3, true));
        assertEquals(0, a.count(C, Message.Level.class));
        assertEquals(5, a.sent(D, Message.Level.class).get(0).standing().last());
        a.hears(D, new Message.Levelled(round, 5));
        assertEquals(6, a.sent(C, Message.ViewChange.class).get(0).first());
    }

    /** It is a stranger, and says what it likes. */
    @Test
    void whatAJoinerRefusesCostsNobodyTheView() {
        for (RefuseReason reason : RefuseReason.values()) {
            PeerFixture leader = leaderThatWaitsForAJoiner();
            ViewId round = leader.group.promised();
            leader.hears(C, new Message.Refuse(round, round.epoch(), reason));
            assertEquals(List.of(A, B), leader.group.view().members(), reason.toString());
            assertEquals(Phase.LEADER, leader.group.phase(), reason.toString());
        }
    }

    /** STALE would name the very round that lets it in. */
    @Test
    void aJoinerThatAsksOnceMoreIsNotSentAway() {
        PeerFixture leader = leaderThatWaitsForAJoiner();
        leader.outside.pass(50);
        leader.hears(C, new Message.Join(leader.group.promised(), C, new Standing(ViewId.NONE, 0), 1, leader.group.settings().options(), 1));
        assertEquals(0, leader.count(C, Message.Stale.class));
    }
}
