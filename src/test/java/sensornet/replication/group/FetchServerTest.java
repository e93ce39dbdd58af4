package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;
import static sensornet.replication.group.GroupFixture.D;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.model.Entries;
import sensornet.model.Member;
import sensornet.model.ViewId;
import sensornet.replication.journal.StoreEvents.ReadResult;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.wire.Message;

/** A leads B and C, and holds 100,000 readings. */
class FetchServerTest {
    private static final int SMALLEST = 4_096;

    private final PeerFixture a = new PeerFixture(A).in(A, A, B, C).holding(100_000);

    private void asks(Member who, long from) {
        a.hears(who, new Message.Fetch(a.group.view().id(), from, Message.Fetch.NO_HASH));
    }

    /** The last thing that the disk was asked for. */
    private StoreOp.Read read() {
        return (StoreOp.Read) a.outside.stored(a.outside.stored() - 1);
    }

    private void answers(int readings) {
        StoreOp.Read read = read();
        Entries entries = new Entries(read.from(), GroupFixture.run(A, read.from(), readings));
        a.membership.onRead(new ReadResult(read.tag(), read.from(), List.of(entries), read.from() + readings, true));
    }

    private List<Long> answered(Member who) {
        return a.sent(who, Message.Fetched.class).stream().map(Message.Fetched::next).toList();
    }

    @Test
    void thereIsOneReadAtATimeAndTheAskersTakeTurns() {
        asks(B, 1);
        int reads = a.outside.stored();
        asks(B, 5);
        asks(B, 7);
        asks(C, 1);
        assertEquals(reads, a.outside.stored());
        answers(3);
        assertEquals(List.of(4L), answered(B));
        assertEquals(7, read().from(), "of its questions, the newest counts");
        answers(3);
        assertEquals(List.of(4L, 10L), answered(B));
        answers(3);
        assertEquals(List.of(4L), answered(C));
        assertEquals(reads + 2, a.outside.stored());
    }

    @Test
    void nothingIsReadForAPeerWhoseLinkHasNotTakenThePieceBefore() {
        int reads = a.outside.stored();
        a.outside.waiting(16 * 1024 + 1);
        asks(B, 1);
        a.passes(1_000);
        assertEquals(reads, a.outside.stored());
        a.outside.waiting(16 * 1024);
        a.passes(50);
        assertEquals(reads + 1, a.outside.stored());
    }

    /** What shares the link, as heartbeats do, shall not wait for long. */
    @Test
    void aPieceIsAsLargeAsTheLinkTakesInAMoment() {
        long from = 1;
        int[] pieces = new int[12];
        for (int i = 0; i < pieces.length; i++) {
            asks(B, from);
            pieces[i] = read().maxBytes();
            answers(1_000);
            from += 1_000;
            a.outside.pass(i < 8 ? 10 : 700);
        }
        assertEquals(SMALLEST, pieces[0]);
        assertEquals(512 * 1024, pieces[8]);
        assertEquals(64 * 1024, pieces[11]);
        asks(B, from);
        int slow = read().maxBytes();
        answers(1_000);
        a.outside.pass(400);
        asks(B, from + 1_000);
        assertEquals(slow, read().maxBytes(), "as it should be");
        answers(1_000);
        asks(B, 5);
        assertEquals(SMALLEST, read().maxBytes(), "it begins anew");
    }

    @Test
    void onlyAnAskerThatIsAloneGetsTheLargestPieces() {
        long first = servesUntilReadingAhead();
        assertEquals(1024 * 1024, read().maxBytes());
        answers(10);
        for (long from = first; from < first + 120; from += 10) {
            asks(C, from + 1_000);
            answers(10);
            asks(B, from);
            assertEquals(256 * 1024, read().maxBytes());
            answers(10);
        }
    }

    /** Serves B until its pieces have the largest size, and returns the sequence number that B will ask for next. */
    private long servesUntilReadingAhead() {
        long from = 1;
        do {
            asks(B, from);
            answers(10);
            from += 10;
        } while (read().from() != from && from < 200);
        assertEquals(from, read().from(), "the next piece is read before it is requested");
        return from;
    }

    @Test
    void pieceThatWasReadAheadIsSentOnlyOnRequestAndWithoutAnotherRead() {
        long from = servesUntilReadingAhead();
        int answers = answered(B).size();
        answers(10);
        a.passes(100);
        assertEquals(answers, answered(B).size());
        asks(B, from);
        assertEquals(from + 10, answered(B).get(answers));
        assertEquals(from + 10, read().from());
    }

    @Test
    void requestThatOvertakesTheReadAheadIsAnsweredWhenTheReadEnds() {
        long from = servesUntilReadingAhead();
        int answers = answered(B).size();
        asks(B, from);
        answers(10);
        assertEquals(List.of(from + 10), answered(B).subList(answers, answered(B).size()));
    }

    @Test
    void requestForAnotherPlaceIsReadFromTheDisk() {
        long from = servesUntilReadingAhead();
        answers(10);
        int answers = answered(B).size();
        asks(B, from - 5);
        assertEquals(answers, answered(B).size());
        assertEquals(from - 5, read().from());
    }

    @Test
    void requestWithAHashIsReadFromTheDisk() {
        long from = servesUntilReadingAhead();
        answers(10);
        a.hears(B, new Message.Fetch(a.group.view().id(), from, 4711));
        assertEquals(4711, read().hash());
    }

    @Test
    void pieceThatWasReadAheadInAnEarlierViewIsNotSent() {
        long from = servesUntilReadingAhead();
        answers(10);
        ViewId earlier = a.group.view().id();
        a.in(A, A, B, C);
        assertNotEquals(earlier, a.group.view().id());
        int answers = answered(B).size();
        asks(B, from);
        assertEquals(answers, answered(B).size());
        assertEquals(from, read().from());
    }

    @Test
    void memberDoesNotReadAheadBecauseItsJournalMayBeCut() {
        PeerFixture b = new PeerFixture(B).in(A, A, B, C).holding(100_000);
        StoreOp.Read read = null;
        for (long from = 1; from < 200; from += 10) {
            b.hears(A, new Message.Fetch(b.group.view().id(), from, Message.Fetch.NO_HASH));
            int reads = b.outside.stored();
            read = (StoreOp.Read) b.outside.stored(reads - 1);
            Entries entries = new Entries(from, GroupFixture.run(A, from, 10));
            b.membership.onRead(new ReadResult(read.tag(), from, List.of(entries), from + 10, true));
            assertEquals(reads, b.outside.stored());
        }
        assertEquals(1024 * 1024, read.maxBytes());
    }

    @Test
    void pieceThatExpiredAfterItWasReadAheadIsNotSent() {
        long from = servesUntilReadingAhead();
        answers(10);
        int lines = a.count(B, Message.FetchedEntries.class);
        a.group.journal().onTrimmed(from + 5);
        asks(B, from);
        assertEquals(lines, a.count(B, Message.FetchedEntries.class));
        assertEquals(1, a.count(B, Message.Trimmed.class));
    }

    @Test
    void aStrangerIsNotServedAndToldOnceInAWhile() {
        int before = a.outside.stored();
        asks(D, 1);
        asks(D, 1);
        assertEquals(before, a.outside.stored());
        assertEquals(List.of("fetch_of_a_stranger", "fetch_of_a_stranger"), a.outside.counted());
        assertEquals(1, a.count(D, Message.Stale.class));
        a.hears(B, new Message.Fetch(new ViewId(1, C.identity()), 1, Message.Fetch.NO_HASH));
        a.hears(B, new Message.Fetch(a.group.view().id(), 100_002, Message.Fetch.NO_HASH));
        assertEquals(before, a.outside.stored());
        assertEquals(1, a.count(B, Message.Stale.class));
    }

    /** A journal that may be cut meanwhile says nothing (F9c). */
    @Test
    void whatWasReadForAViewThatIsOverIsNotSent() {
        PeerFixture b = new PeerFixture(B).in(A, A, B, C).holding(10);
        b.hears(A, new Message.Fetch(b.group.view().id(), 1, Message.Fetch.NO_HASH));
        StoreOp.Read read = (StoreOp.Read) b.outside.stored(b.outside.stored() - 1);
        b.hears(A, new Message.Coordinator("a", b.next(A)));
        b.membership.onRead(new ReadResult(read.tag(), 1, List.of(new Entries(1, GroupFixture.run(A, 1, 3))), 4, true));
        assertEquals(0, b.count(A, Message.FetchedEntries.class));
        assertEquals(0, b.count(A, Message.Fetched.class));
        assertEquals(1, b.count(A, Message.Stale.class));
    }

    @Test
    void whatHasLeftTheRecordIsNamed() {
        a.group.journal().onTrimmed(50);
        asks(B, 50);
        a.membership.onRead(new ReadResult(read().tag(), 50, List.of(), 50, false));
        assertEquals(List.of(new Message.Trimmed(a.group.view().id(), 50, 50, a.group.journal().viewAt(50))), a.sent(B, Message.Trimmed.class));
    }
}
