package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;
import static sensornet.replication.group.GroupFixture.D;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.model.History;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.replication.wire.Message;

/** A has made a view with B and C. */
class ViewAnnouncementTest {
    private final PeerFixture a = new PeerFixture(A).in(A, A, B, C, D);
    private final Standing standing = a.group.journal().standing();
    private ViewId round;

    @BeforeEach
    void aViewIsMade() {
        a.membership.onGone(D.identity(), Failure.KILLED);
        round = a.group.promised();
        a.diskIsDone();
        a.hears(B, PeerFixture.promise(round, standing, History.FULL));
        a.hears(C, PeerFixture.promise(round, standing, History.FULL));
        assertEquals(1, a.count(B, Message.ViewChange.class));
    }

    @Test
    void aMemberIsToldAgainUntilItSendsSomethingInTheView() {
        a.membership.heard(C.identity());
        a.passes(200);
        assertEquals(1, a.count(B, Message.ViewChange.class));
        a.passes(50);
        assertEquals(2, a.count(B, Message.ViewChange.class));
        a.passes(250);
        assertEquals(3, a.count(B, Message.ViewChange.class));
        assertEquals(1, a.count(C, Message.ViewChange.class));
        a.membership.onLinkRestored(C.identity());
        a.membership.onLinkRestored(B.identity());
        assertEquals(4, a.count(B, Message.ViewChange.class));
        assertEquals(1, a.count(C, Message.ViewChange.class));
    }

    @Test
    void whoIsStillInTheRoundIsToldThatItIsOver() {
        a.hears(B, PeerFixture.promise(round, standing, History.FULL));
        a.hears(B, new Message.Levelled(round, 0));
        assertEquals(3, a.count(B, Message.ViewChange.class));
        a.hears(D, new Message.Levelled(round, 0));
        assertEquals(0, a.count(D, Message.ViewChange.class), "it is not in the view");
        assertEquals(2, a.count(D, Message.Stale.class), "once when the view began, and again now");
    }

    /** It slept through this round and the next one, and was told of the end of the first one only (F27). */
    @Test
    void whoIsStillInAnEarlierRoundIsToldOfTheViewInForce() {
        a.membership.onGone(C.identity(), Failure.KILLED);
        a.diskIsDone();
        a.hears(B, PeerFixture.promise(a.group.promised(), a.group.journal().standing(), History.FULL));
        a.outside.forget();
        a.hears(D, PeerFixture.promise(round, standing, History.FULL));
        assertEquals(a.group.promised(), a.sent(D, Message.Stale.class).get(0).installed());
        a.hears(C, PeerFixture.promise(new ViewId(round.epoch(), B.identity()), standing, History.FULL));
        assertEquals(0, a.count(C, Message.Stale.class), "that was a round of another peer");
    }

    /** It has joined another peer's view since. */
    @Test
    void whoIsStillInTheRoundOfAFormerLeaderIsTold() {
        a.in(C, A, B, C);
        a.hears(D, PeerFixture.promise(round, standing, History.FULL));
        a.hears(B, PeerFixture.promise(round, standing, History.FULL));
        assertEquals(a.group.promised(), a.sent(D, Message.Stale.class).get(0).installed());
        assertEquals(0, a.count(B, Message.Stale.class) + a.count(B, Message.ViewChange.class), "its leader tells it");
    }
}
