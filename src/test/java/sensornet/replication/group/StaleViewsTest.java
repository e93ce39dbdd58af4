package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;
import static sensornet.replication.group.GroupFixture.D;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.model.Member;
import sensornet.model.Offer;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.replication.group.PeerEvents.ProbeResult;
import sensornet.replication.wire.Message;

/** C leads A and B. */
class StaleViewsTest {
    private final PeerFixture a = new PeerFixture(A).in(C, A, B, C);
    private final PeerFixture c = new PeerFixture(C).in(C, A, B, C);

    private static void stale(PeerFixture to, Member from, ViewId installed, long epoch) {
        to.hears(from, new Message.Stale(installed, null, epoch));
    }

    @Test
    void aPeerThatItsLeaderHasLeftOutJoinsAgain() {
        stale(a, C, a.next(C), a.next(C).epoch());
        assertEquals(Phase.SEARCHING, a.group.phase());
    }

    @Test
    void whatIsNotAboveTheOwnViewIsNoNews() {
        stale(a, C, a.group.promised(), 9);
        stale(a, C, a.next(C), a.group.highestEpoch() - 1);
        stale(a, D, a.next(D), 20);
        assertEquals(Phase.MEMBER, a.group.phase());
        assertEquals(List.of(), a.outside.probed());
    }

    /** It may be the sender that went its own way (F14). */
    @Test
    void anotherMemberIsBelievedOnlyIfTheLeaderDoesNotAnswer() {
        stale(a, B, a.next(B), 9);
        assertEquals(List.of(C), a.outside.probed());
        a.probed(C, ProbeResult.ALIVE);
        a.probed(C, ProbeResult.SILENT);
        assertEquals(Phase.MEMBER, a.group.phase());
        stale(a, B, a.next(B), 20);
        a.probed(C, ProbeResult.SILENT);
        assertEquals(Phase.SEARCHING, a.group.phase());
    }

    /** Going on alone, a leader that was only paused would get the later view (G9). */
    @Test
    void aLeaderAsksAMemberOfAnotherViewForItsPromise() {
        stale(c, B, c.next(B), 9);
        assertEquals(Phase.COORDINATING, c.group.phase());
        assertEquals(1, c.count(B, Message.Coordinator.class));
        assertEquals(1, c.count(A, Message.Coordinator.class));
    }

    @Test
    void whoSendsInAViewThatIsOverIsTold() {
        ViewId old = new ViewId(1, D.identity());
        PeerFixture later = new PeerFixture(C).in(C, A, C).in(C, A, C);
        later.membership.onForeignView(D, old);
        later.membership.onForeignView(D, old);
        assertEquals(1, later.count(D, Message.Stale.class));
        later.passes(200);
        later.membership.onForeignView(D, old);
        assertEquals(2, later.count(D, Message.Stale.class));
        later.membership.onForeignView(A, old);
        assertEquals(0, later.count(A, Message.Stale.class), "a member will hear of the view anyway");
        later.membership.onForeignView(B, later.next(B));
        assertEquals(0, later.count(B, Message.Stale.class), "its view is later");
    }

    @Test
    void whoIsNotInTheNextViewIsTold() {
        c.outside.install(C, B, C);
        assertEquals(1, c.count(A, Message.Stale.class));
        assertEquals(0, c.count(B, Message.Stale.class));
    }

    @Test
    void theAnswerOfAnotherPeerSaysNothingOfTheLeader() {
        stale(a, B, a.next(B), 9);
        a.probed(B, ProbeResult.SILENT);
        a.probed(D, ProbeResult.KILLED);
        assertEquals(Phase.MEMBER, a.group.phase());
        a.probed(C, ProbeResult.KILLED);
        assertEquals(Phase.SEARCHING, a.group.phase());
    }

    /** Otherwise one peer with an old view would be answered by everybody. */
    @Test
    void aMemberTellsOnlyAnotherLeaderThatItsViewIsOver() {
        PeerFixture member = new PeerFixture(B).in(C, A, B, C).in(C, A, B, C);
        member.membership.onForeignView(D, new ViewId(1, C.identity()));
        assertEquals(0, member.count(D, Message.Stale.class));
        member.membership.onForeignView(D, new ViewId(9, D.identity()));
        assertEquals(0, member.count(D, Message.Stale.class), "it may be right");
        member.membership.onForeignView(D, new ViewId(1, D.identity()));
        assertEquals(1, member.count(D, Message.Stale.class));
    }

    /** It was paused, and reads in one go that its leader holds a round, and that this round has ended without it (F27). */
    @Test
    void whoPromisedARoundThatEndedWithoutItJoinsAgainAtOnce() {
        ViewId round = a.next(C);
        a.hears(C, new Message.Coordinator("c", round));
        a.diskIsDone();
        assertEquals(Phase.FOLLOWING, a.group.phase());
        stale(a, C, round, round.epoch());
        assertEquals(Phase.SEARCHING, a.group.phase());
    }

    /** The coordinator began the round anew without this joiner, or has held another one since. */
    @Test
    void aJoinerWhoseRoundWasReplacedLooksOnAtOnce() {
        PeerFixture d = new PeerFixture(D);
        d.membership.start();
        ViewId view = d.next(C);
        d.hears(C, new Message.AddedToNetwork(new Offer(C, view, true, new Standing(view, 0), List.of(), view.epoch(),
                d.group.settings().options(), 0, 1)));
        ViewId round = d.next(C);
        d.hears(C, new Message.Coordinator("c", round));
        assertEquals(Phase.FOLLOWING, d.group.phase());
        stale(d, C, view, round.epoch());
        stale(d, B, d.next(B), round.epoch() + 1);
        assertEquals(Phase.FOLLOWING, d.group.phase());
        stale(d, C, d.next(C), round.epoch() + 2);
        assertEquals(Phase.SEARCHING, d.group.phase());
    }
}
