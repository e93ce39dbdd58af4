package sensornet.replication.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.replication.group.GroupFixture;
import sensornet.replication.group.Membership;
import sensornet.replication.journal.StoreEvents.KeptResult;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.wire.Message;

/** A merge has cut readings from B's journal. The kept files may hold the only copy until B has resubmitted them. */
@FullTier
class OutboxAfterCutTest {
    private static final long KEEP_FOR_MS = 60_000;
    private static final long GAP_WAIT_MS = 2 * GroupFixture.HEARTBEAT_TIMEOUT_MS;
    /** Six runs of this many one-byte readings exceed the 256 KiB that may be in flight or loaded. */
    private static final int RUN_LENGTH = 50_000;

    private GroupFixture member;
    private Outbox outbox;

    @Test
    void readingCountsAsJournaledOnceAppendedButNotWhileTruncatedReadingsAwaitResubmission() {
        join(0);
        outbox.add(new byte[] {1}, 1);
        assertFalse(outbox.isInJournal(1));
        append(GroupFixture.run(B, 1, 1));
        assertTrue(outbox.isInJournal(1));

        cut(List.of(GroupFixture.run(C, 1, 2)), true);
        assertFalse(outbox.isInJournal(1));
        append(GroupFixture.run(C, 1, 2));
        assertTrue(outbox.isInJournal(1));
    }

    @Test
    void manyTruncatedReadingsAreResubmittedInBatchesAndStayOnDiskUntilAllAreJournaled() {
        join(0);
        List<Run> runs = IntStream.range(0, 8).mapToObj(i -> GroupFixture.run(C, 1L + i * RUN_LENGTH, RUN_LENGTH)).toList();
        cut(runs.subList(0, 7), false);
        assertEquals(6, submitted().size());
        assertEquals(1, operations(StoreOp.ReadKept.class));

        runs.subList(0, 7).forEach(this::append);
        assertEquals(2, operations(StoreOp.ReadKept.class));
        outbox.onKept(new KeptResult(100, List.of(runs.get(7)), 200, true, false));
        assertEquals(runs.stream().map(Run::firstN).toList(), submitted());
        assertEquals(0, operations(StoreOp.ClearKept.class));

        append(runs.get(7));
        assertEquals(1, operations(StoreOp.ClearKept.class));
    }

    /** If B skipped the gap too early, the leader would drop the other peer's remaining readings as duplicates. */
    @Test
    void resubmissionWaitsAFullTimeoutAgainWhenSomeMissingEarlierReadingsArrive() {
        join(KEEP_FOR_MS);
        cut(List.of(GroupFixture.run(C, 7, 2)), true);
        member.pass(GAP_WAIT_MS - 1);
        append(GroupFixture.run(C, 1, 3));

        member.pass(GAP_WAIT_MS - 1);
        outbox.pump();
        assertEquals(List.of(), submitted());
        member.pass(1);
        outbox.pump();
        assertEquals(List.of(7L), submitted());
    }

    /** If the request with C#7 were lost, the leader would accept C#20, and then take C#7 for a duplicate. */
    @Test
    void runAfterASecondGapWaitsUntilTheJournalHasTheRunBeforeIt() {
        join(KEEP_FOR_MS);
        cut(List.of(GroupFixture.run(C, 7, 2), GroupFixture.run(C, 20, 2)), true);
        member.pass(GAP_WAIT_MS);
        outbox.pump();
        assertEquals(List.of(7L), submitted());

        append(GroupFixture.run(C, 7, 2));
        member.pass(GAP_WAIT_MS);
        outbox.pump();
        assertEquals(List.of(7L, 20L), submitted());
    }

    @Test
    void runAfterAGapThatStandInsFillWaitsOnlyForTheRunBeforeIt() {
        join(KEEP_FOR_MS);
        outbox.onCut(4);
        outbox.pump();
        outbox.onKept(new KeptResult(0, List.of(GroupFixture.run(C, 7, 2), GroupFixture.run(C, 20, 2)), 100, true, true));
        assertEquals(List.of(7L), submitted());

        append(GroupFixture.run(C, 7, 2));
        assertEquals(List.of(7L, 20L), submitted());
    }

    @Test
    void readingsWhosePredecessorsMayBeStandInsInTheJournalAreResubmitted() {
        join(0);
        append(new Run(Identity.standIn(1), 1, 6, GroupFixture.run(C, 1, 6).payloads()));
        cut(List.of(GroupFixture.run(C, 7, 2)), true);
        member.pass(2 * GroupFixture.HEARTBEAT_TIMEOUT_MS);
        outbox.pump();
        assertEquals(List.of(7L), submitted());
    }

    @Test
    void readingsWithMissingPredecessorsStayOnDiskWhileAnotherPeersReadingsAreResubmitted() {
        join(0);
        cut(List.of(GroupFixture.run(C, 7, 2), GroupFixture.run(A, 1, 2)), true);
        assertEquals(List.of(1L), submitted());

        append(GroupFixture.run(A, 1, 2));
        assertTrue(outbox.isEmpty());
        assertEquals(0, operations(StoreOp.ClearKept.class));
    }

    private void join(long keepForMs) {
        member = new GroupFixture(B, keepForMs);
        outbox = new Outbox(member.group(), new Sequencer(member.group(), new Membership(member.group()).heartbeat()), false);
        member.install(A, A, B, C);
    }

    /** Reports a cut, and answers the outbox's first read of the kept files. */
    private void cut(List<Run> piece, boolean isLastPiece) {
        outbox.onCut(piece.stream().mapToLong(Run::count).sum());
        outbox.pump();
        outbox.onKept(new KeptResult(0, piece, 100, isLastPiece, false));
    }

    private void append(Run run) {
        member.group().journal().append(new Entries(member.group().journal().last() + 1, run));
        outbox.pump();
    }

    /** Returns the first counter of each run that was sent to the leader. */
    private List<Long> submitted() {
        return member.sent(Message.SequencerRequest.class).stream().map(request -> request.run().firstN()).toList();
    }

    private long operations(Class<? extends StoreOp> kind) {
        return IntStream.range(0, member.stored()).mapToObj(member::stored).filter(kind::isInstance).count();
    }
}
