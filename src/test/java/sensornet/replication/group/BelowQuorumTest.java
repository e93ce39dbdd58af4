package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;
import static sensornet.replication.group.GroupFixture.D;
import static sensornet.replication.group.GroupFixture.ELECTION_TIMEOUT_MS;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.model.GroupOptions;
import sensornet.model.History;
import sensornet.model.Member;
import sensornet.model.Offer;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.replication.group.PeerEvents.ProbeResult;
import sensornet.replication.wire.Message;

/** A is in a view that B leads. The two are one short of the quorum. */
class BelowQuorumTest {
    private static final Standing NOTHING = new Standing(ViewId.NONE, 0);

    private final PeerFixture a = new PeerFixture(A, 3).in(B, A, B);

    private void wouldFollow(Member from, Standing standing) {
        a.hears(from, new Message.Join(ViewId.NONE, from, standing, 0, a.group.settings().options(), Message.Join.WOULD_FOLLOW));
    }

    private void isReady(Member from) {
        a.hears(from, new Message.JoinReady(ViewId.NONE, 0));
    }

    /** Both directions to B and C work for so long. */
    private void followed(Standing standing, long ms) {
        for (long left = ms; left > 0 && a.group.phase() == Phase.MEMBER; left -= 500) {
            hearFollowers(standing);
            a.passes(500);
        }
    }

    private void hearFollowers(Standing standing) {
        for (Member m : List.of(B, C)) {
            a.membership.heard(m.identity());
            wouldFollow(m, standing);
            isReady(m);
        }
    }

    @Test
    void aPeerTellsEachOneThatItHearsOfThatItWouldFollow() {
        a.membership.onRequest(new Message.NewPeerRequest(1, "test", C, NOTHING, 0, true));
        a.passes(2_050);
        assertEquals(3, a.count(B, Message.Join.class));
        assertEquals(3, a.count(C, Message.Join.class));
        assertEquals(Message.Join.WOULD_FOLLOW, a.sent(C, Message.Join.class).get(0).request());
        a.passes(4_000);
        assertEquals(3, a.count(C, Message.Join.class), "nothing was heard of it for three seconds");
        assertEquals(7, a.count(B, Message.Join.class));
    }

    @Test
    void whoWouldFollowLearnsThatItWasHeard() {
        wouldFollow(C, NOTHING);
        assertEquals(List.of(new Message.JoinReady(a.group.promised(), 0)), a.sent(C, Message.JoinReady.class));
        PeerFixture enough = new PeerFixture(A, 2).in(B, A, B);
        enough.hears(C, new Message.Join(ViewId.NONE, C, NOTHING, 0, enough.group.settings().options(), Message.Join.WOULD_FOLLOW));
        assertEquals(0, enough.count(C, Message.JoinReady.class), "this view has the quorum");
    }

    /** An interrupted round after a raised quorum leaves this state (attack F33). */
    @Test
    void rowsOfAFoundingPeerDoNotKeepEmptyFollowersFromCounting() {
        a.group.journal().mark(new ViewMark(new ViewId(1, A.identity()), 1));
        a.holding(9);
        a.group.setHistory(History.FOUNDING);
        followed(NOTHING, 2 * ELECTION_TIMEOUT_MS + 500);
        assertEquals(Phase.COORDINATING, a.group.phase());
    }

    @Test
    void whoIsFollowedByEnoughCoordinates() {
        followed(NOTHING, ELECTION_TIMEOUT_MS);
        assertEquals(Phase.MEMBER, a.group.phase(), "the usual ways come first");
        followed(NOTHING, ELECTION_TIMEOUT_MS + 500);
        assertEquals(Phase.COORDINATING, a.group.phase());
        for (Member m : List.of(B, C)) {
            assertEquals(Message.Election.ENOUGH_FOLLOW, a.sent(m, Message.Election.class).get(0).round());
            assertEquals(1, a.count(m, Message.Coordinator.class));
        }
    }

    /** They may have lost it, and must not outvote a record (F4). */
    @Test
    void peersWithoutHistoryDoNotCountWhereThereIsARecord() {
        PeerFixture before = new PeerFixture(A, 1);
        assertEquals(NOTHING, before.group.shown());
        wouldFollow(D, new Standing(new ViewId(1, D.identity()), 5));
        isReady(D);
        for (int i = 0; i < 30; i++) {
            wouldFollow(D, new Standing(new ViewId(1, D.identity()), 5));
            isReady(D);
            followed(NOTHING, 500);
        }
        assertEquals(Phase.MEMBER, a.group.phase());
    }

    @Test
    void aCandidateIsFollowedOnlyIfItWouldFollowToo() {
        a.hears(C, new Message.Election("c", ViewId.NONE, Message.Election.ENOUGH_FOLLOW));
        a.hears(C, new Message.Coordinator("c", a.next(C)));
        assertEquals(1, a.count(C, Message.Refuse.class));
        wouldFollow(C, NOTHING);
        a.hears(C, new Message.Election("c", ViewId.NONE, Message.Election.ENOUGH_FOLLOW));
        a.hears(C, new Message.Coordinator("c", a.next(C)));
        assertEquals(Phase.FOLLOWING, a.group.phase());
    }

    @Test
    void anOldCandidateIsNotFollowed() {
        wouldFollow(C, NOTHING);
        a.passes(3_050);
        a.hears(C, new Message.Election("c", ViewId.NONE, Message.Election.ENOUGH_FOLLOW));
        a.hears(C, new Message.Coordinator("c", a.next(C)));
        assertEquals(Phase.MEMBER, a.group.phase());
        wouldFollow(C, NOTHING);
        a.hears(C, new Message.Election("c", ViewId.NONE, Message.Election.ENOUGH_FOLLOW));
        a.passes(ELECTION_TIMEOUT_MS);
        a.hears(C, new Message.Coordinator("c", a.next(C)));
        assertEquals(Phase.MEMBER, a.group.phase());
    }

    @Test
    void aMemberGoesToAGroupWithTheQuorumThatItReaches() {
        ViewId view = new ViewId(4, D.identity());
        for (boolean quorate : new boolean[] {false, true}) {
            Offer offer = new Offer(D, view, quorate, new Standing(view, 0), List.of(), 4, a.group.settings().options(), 0, 1);
            a.hears(D, new Message.AddedToNetwork(offer));
            assertEquals(quorate ? List.of(D) : List.of(), a.outside.probed());
            a.probed(D, ProbeResult.SILENT);
            assertEquals(Phase.MEMBER, a.group.phase());
            a.hears(D, new Message.AddedToNetwork(offer));
            a.probed(D, ProbeResult.ALIVE);
            assertEquals(quorate ? Phase.JOINING : Phase.MEMBER, a.group.phase());
        }
        assertTrue(a.count(D, Message.Join.class) > 0);
    }

    @Test
    void oneGroupIsTriedAtATimeAndNoneByAMemberOfAWholeGroup() {
        PeerFixture whole = new PeerFixture(A, 2).in(B, A, B);
        for (Member leader : List.of(D, C)) {
            ViewId view = new ViewId(4, leader.identity());
            for (PeerFixture each : List.of(a, whole)) {
                each.hears(leader, new Message.AddedToNetwork(new Offer(leader, view, true, new Standing(view, 0), List.of(), 4,
                        each.group.settings().options(), 0, 1)));
            }
        }
        assertEquals(List.of(D), a.outside.probed());
        assertEquals(List.of(), whole.outside.probed());
    }

    @Test
    void aGroupThatDoesNotFitIsNotWorthLeavingFor() {
        ViewId view = new ViewId(4, D.identity());
        Standing standing = new Standing(view, 0);
        a.hears(D, new Message.AddedToNetwork(new Offer(D, view, true, standing, List.of(), 3, a.group.settings().options(), 0, 1)));
        a.hears(D, new Message.AddedToNetwork(new Offer(D, view, true, standing, List.of(), 4, new GroupOptions(2, "id", 5_000, 20_000), 0, 1)));
        assertEquals(List.of(), a.outside.probed());
    }

    /** Somebody seems to follow and does not. Each try disturbs the others. */
    @Test
    void afterEachTryInVainThePauseIsLonger() {
        List<Long> tries = new ArrayList<>();
        while (tries.size() < 4) {
            int before = a.count(B, Message.Election.class);
            hearFollowers(NOTHING);
            a.diskIsDone();
            a.passes(500);
            if (a.count(B, Message.Election.class) > before) {
                tries.add(a.group.now());
            }
            assertTrue(a.group.now() < 100 * ELECTION_TIMEOUT_MS, () -> tries + " in " + a.group.phase());
        }
        assertTrue(tries.get(3) - tries.get(2) >= 8 * ELECTION_TIMEOUT_MS, tries::toString);
        a.in(B, A, B, C);
        a.in(B, A, B);
        followed(NOTHING, 2 * ELECTION_TIMEOUT_MS + 500);
        assertEquals(Phase.COORDINATING, a.group.phase(), "with the quorum all is well again");
    }

    /** A peer asks only so many others at a time, and the answer may be lost. */
    @Test
    void aGroupThatIsNotReachedInTimeIsForgotten() {
        for (Member leader : List.of(D, C)) {
            ViewId view = new ViewId(4, leader.identity());
            a.hears(leader, new Message.AddedToNetwork(new Offer(leader, view, true, new Standing(view, 0), List.of(), 4, a.group.settings().options(), 0, 1)));
            a.passes(ELECTION_TIMEOUT_MS);
        }
        assertEquals(List.of(D, C), a.outside.probed());
    }
}
