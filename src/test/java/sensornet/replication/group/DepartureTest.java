package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;

import org.junit.jupiter.api.Test;
import sensornet.model.Entries;

class DepartureTest {
    private final GroupFixture peer = new GroupFixture(B);
    private final Departure departure = new Departure(peer.group());

    @Test
    void aPeerGoesWhenItsReadingsAreCommittedAndNotBefore() {
        peer.install(A, A, B);
        peer.group().journal().append(new Entries(1, GroupFixture.run(B, 1, 1)));
        departure.begin();
        assertFalse(departure.isDue(true));
        peer.group().journal().commit(1);
        assertTrue(departure.isDue(true));
    }

    @Test
    void aPeerThatCannotDeliverGoesAfterASecond() {
        peer.install(A, A, B);
        peer.diskIsDone();
        departure.begin();
        peer.pass(999);
        assertFalse(departure.isDue(false));
        peer.pass(1);
        assertTrue(departure.isDue(false));
    }

    @Test
    void peerWaitsSevenSecondsForASlowDisk() {
        leaveWithAFlushUnderWay();
        peer.pass(3_000);
        assertFalse(departure.isDue(true));
        peer.diskIsDone();
        peer.pass(3_999);
        assertFalse(departure.isDue(true));
        peer.pass(1);
        assertTrue(departure.isDue(true));
    }

    @Test
    void peerWaitsFiveSecondsForAHungDisk() {
        leaveWithAFlushUnderWay();
        peer.pass(4_999);
        assertFalse(departure.isDue(true));
        peer.pass(1);
        assertTrue(departure.isDue(true));
    }

    private void leaveWithAFlushUnderWay() {
        peer.install(A, A, B);
        peer.group().journal().append(new Entries(1, GroupFixture.run(B, 1, 1)));
        departure.begin();
    }

    /** They are ordered after others that came before them. */
    @Test
    void whatIsStillInTheOutboxCountsToo() {
        peer.install(A, A, B);
        peer.group().journal().append(new Entries(1, GroupFixture.run(A, 1, 1)));
        departure.begin();
        assertFalse(departure.isDue(false));
        peer.group().journal().append(new Entries(2, GroupFixture.run(B, 1, 1)));
        peer.group().journal().commit(1);
        assertFalse(departure.isDue(true));
        peer.group().journal().commit(2);
        assertTrue(departure.isDue(true));
    }
}
