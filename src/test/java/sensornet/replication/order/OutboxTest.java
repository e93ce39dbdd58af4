package sensornet.replication.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;
import static sensornet.replication.group.GroupFixture.C;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.base.LogLines;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.replication.group.GroupFixture;
import sensornet.replication.group.Membership;
import sensornet.replication.journal.StoreEvents.KeptResult;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.wire.Message;

class OutboxTest {
    private final GroupFixture member = new GroupFixture(B);
    private final Sequencer sequencer = new Sequencer(member.group(), new Membership(member.group()).heartbeat());
    private final Outbox outbox = new Outbox(member.group(), sequencer, false);

    @Test
    void whatTheJournalDoesNotHoldIsSubmittedAgainToANewLeader() {
        member.install(A, A, B, C);
        outbox.add(new byte[] {1}, 1);
        outbox.pump();
        assertEquals(1, member.sent(Message.SequencerRequest.class).size());
        member.install(C, B, C);
        assertEquals(List.of(false, false), member.sent(Message.SequencerRequest.class).stream().map(Message.SequencerRequest::afterGap).toList());
    }

    @Test
    void aNewLeaderOrdersItsOwnReadingsInItsNewView() {
        outbox.add(new byte[] {1}, 1);
        member.install(B, B, C);
        assertEquals(1, member.group().journal().last());
        assertEquals(1, sequencer.windowBytes(), "kept for members that miss it");
    }

    /** Without TLS anybody can send readings under this peer's name. That must not outlast the attack. */
    @Test
    void readingsAfterForgedOnesAreNotTakenForThem() {
        member.install(A, A, B, C);
        member.group().journal().append(new Entries(1, GroupFixture.run(B, 1_000, 5)));
        outbox.add(new byte[] {1}, 1);
        outbox.pump();
        assertEquals(1_005, member.sent(Message.SequencerRequest.class).get(0).run().firstN());
    }

    /** The group had a {@code --keep-for} once, and this peer was away at the time. */
    @Test
    void keptReadingsBehindAGapArePutInAlsoWithoutTheOptionThatLeftIt() {
        for (int trimmed = 0; trimmed < 2; trimmed++) {
            GroupFixture peer = new GroupFixture(B);
            Outbox kept = new Outbox(peer.group(), new Sequencer(peer.group(), new Membership(peer.group()).heartbeat()), true);
            peer.pass(1_000);
            peer.install(A, A, B);
            peer.group().journal().append(new Entries(1, GroupFixture.run(A, 1, 5)));
            peer.group().journal().commit(5);
            peer.group().journal().onTrimmed(trimmed);
            kept.onKept(new KeptResult(0, List.of(GroupFixture.run(C, 7, 2)), 100, true, false));
            peer.pass(2 * GroupFixture.HEARTBEAT_TIMEOUT_MS - 1);
            kept.pump();
            assertEquals(0, peer.sent(Message.SequencerRequest.class).size(), "another peer may have those before them");
            peer.pass(1);
            kept.pump();
            assertEquals(trimmed == 0 ? List.of() : List.of(true), peer.sent(Message.SequencerRequest.class).stream()
                    .map(Message.SequencerRequest::afterGap).toList());
        }
    }

    @Test
    void singleReadingsShareAMessageWhileManyAreUnderWay() {
        member.install(A, A, B);
        for (int i = 0; i < Outbox.UNDER_WAY_RUNS + 100; i++) {
            outbox.add(new byte[] {1}, 1);
        }
        assertEquals(Outbox.UNDER_WAY_RUNS, requested().size());
        member.group().journal().append(new Entries(1, GroupFixture.run(B, 1, 1)));
        outbox.pump();
        assertEquals(Outbox.UNDER_WAY_RUNS, requested().size(), "another member may be far behind");
        member.group().journal().commit(1);
        outbox.pump();
        assertEquals(100, member.sent(Message.SequencerRequest.class).get(Outbox.UNDER_WAY_RUNS).run().count());
    }

    @Test
    void whileACommitTakesLongReadingsGatherForAnEighthOfThatTime() {
        member.install(A, A, B);
        outbox.add(new byte[] {1}, 1);
        member.pass(70);
        for (int i = 0; i < Outbox.UNDER_WAY_RUNS; i++) {
            outbox.add(new byte[] {1}, 1);
        }
        member.pass(9);
        outbox.add(new byte[] {1}, 1);
        assertEquals(Outbox.UNDER_WAY_RUNS, requested().size());
        member.pass(1);
        outbox.add(new byte[] {1}, 1);
        assertEquals(3, member.sent(Message.SequencerRequest.class).get(Outbox.UNDER_WAY_RUNS).run().count());
    }

    @Test
    void aLeadersReadingsShareARunWhileManyAreNotCommittedButOnlyUntilTheTickOrTheNextView() {
        member.install(B, A, B);
        for (int i = 0; i < Outbox.UNDER_WAY_RUNS + 100; i++) {
            outbox.add(new byte[] {1}, 1);
        }
        assertEquals(Outbox.UNDER_WAY_RUNS, member.group().journal().last());
        outbox.flush();
        assertEquals(100, member.sent(Message.Append.class).get(Outbox.UNDER_WAY_RUNS).entries().run().count());
        outbox.add(new byte[] {1}, 1);
        assertEquals(1, outbox.waiting());
        member.install(B, B, C);
        assertEquals(0, outbox.waiting());
    }

    private static byte[] readings(int bytes) {
        return ";".repeat(bytes).getBytes(StandardCharsets.US_ASCII);
    }

    private List<Long> requested() {
        return member.sent(Message.SequencerRequest.class).stream().map(m -> m.run().firstN()).toList();
    }

    /** Somebody removed the kept file, or it was damaged. Else this peer's sensors would wait until it is started again. */
    @Test
    void ownReadingsGoOnThoughWhatWasCutIsLost() {
        GroupFixture peer = new GroupFixture(B);
        Outbox own = new Outbox(peer.group(), new Sequencer(peer.group(), new Membership(peer.group()).heartbeat()), false);
        own.add(readings(1), 2);
        peer.install(A, A, B);
        peer.group().journal().append(new Entries(1, GroupFixture.run(B, 1, 2)));
        own.pump();
        peer.promise(A);
        peer.cutAll();
        own.add(readings(0), 1);
        peer.install(A, A, B);
        own.pump();
        peer.pass(2 * GroupFixture.HEARTBEAT_TIMEOUT_MS - 1);
        own.pump();
        assertEquals(1, peer.sent(Message.SequencerRequest.class).size(), "another peer may have those before them");
        peer.pass(1);
        own.pump();
        assertEquals(2, peer.sent(Message.SequencerRequest.class).size());
    }

    /** G10. */
    @Test
    void aFullOutboxTakesNothingUntilTheJournalHasSomeOfIt() {
        int run = 50_000;
        int taken = 0;
        while (outbox.add(readings(run - 1), run)) {
            taken++;
        }
        assertEquals((1 << 20) / run, taken);
        assertEquals(taken * run, outbox.waiting());
        member.install(A, A, B, C);
        assertEquals((256 << 10) / run + 1, requested().size(), "on their way at a time");
        member.group().journal().append(new Entries(1, GroupFixture.run(B, 1, run)));
        outbox.pump();
        assertEquals((256 << 10) / run + 2, requested().size());
        assertEquals((taken - 1) * run, outbox.waiting());
        assertTrue(outbox.add(readings(run - 1), run));
    }

    /** G10. */
    @Test
    void readingsThatWaitToShareAMessageCountTowardsTheBound() {
        while (outbox.add(readings(999), 1_000)) {
            assertTrue(outbox.waitingBytes() <= (1 << 20) + 1, "and one separator");
        }
        assertTrue(outbox.waitingBytes() > (1 << 20) - 1_000);
    }

    @Test
    void whatHasNotGotOnSinceTheLastHeartbeatIsSentAgain() {
        member.install(A, A, B, C);
        outbox.add(readings(1), 2);
        outbox.onHeartbeat();
        assertEquals(List.of(1L), requested());
        member.group().journal().append(new Entries(1, GroupFixture.run(B, 1, 1)));
        outbox.onHeartbeat();
        assertEquals(List.of(1L), requested(), "one of the two has got on");
        outbox.onHeartbeat();
        assertEquals(List.of(1L, 2L), requested());
    }

    @Test
    void atTheEndOnlyWhatTheJournalDoesNotHoldIsParked() {
        member.install(A, A, B, C);
        outbox.add(readings(4), 5);
        member.group().journal().append(new Entries(1, GroupFixture.run(B, 1, 3)));
        outbox.onEnd();
        StoreOp.Park park = (StoreOp.Park) member.stored(member.stored() - 1);
        assertEquals(List.of(4L), park.runs().stream().map(Run::firstN).toList());
        assertEquals(2, park.runs().get(0).count());
    }

    /** Without {@code --keep-data}, this line is all that is left of them. */
    @Test
    void theWarningAtTheEndCountsOwnAndKeptReadingsThatTheJournalLacks() {
        member.install(A, A, B, C);
        outbox.add(readings(2), 3);
        outbox.onCut(10);
        outbox.pump();
        assertLeavesWith(3 + 10);
        outbox.onKept(new KeptResult(0, List.of(GroupFixture.run(C, 1, 2), GroupFixture.run(A, 1, 8)), 100, true, false));
        member.group().journal().append(new Entries(1, GroupFixture.run(A, 1, 8)));
        assertLeavesWith(3 + 2);
    }

    private void assertLeavesWith(int readings) {
        try (LogLines log = new LogLines(Outbox.class)) {
            outbox.onEnd();
            assertEquals(List.of("Leaving with " + readings + " readings that the group has not taken; they are submitted at the "
                    + "next startup, if it continues the data"), log.all());
        }
    }

    /** Sensors of this peer go on while what a merge has cut is put in again. */
    @Test
    void keptReadingsAreLoadedPutInAndForgotten() {
        Outbox kept = new Outbox(member.group(), sequencer, true);
        member.install(A, A, B, C);
        assertEquals(new StoreOp.ReadKept(0, 256 << 10), member.stored(member.stored() - 1));
        assertFalse(kept.isEmpty());
        kept.onKept(new KeptResult(7, List.of(GroupFixture.run(C, 1, 1)), 100, true, false));
        assertEquals(List.of(), requested(), "asked before a cut put something in front");
        kept.onKept(new KeptResult(0, List.of(GroupFixture.run(C, 1, 2)), 100, true, false));
        assertEquals(List.of(1L), requested());
        member.group().journal().append(new Entries(1, GroupFixture.run(C, 1, 2)));
        kept.pump();
        assertEquals(new StoreOp.ClearKept(), member.stored(member.stored() - 1));
        assertTrue(kept.isEmpty());
    }

    @Test
    void afterACutEverythingKeptIsReadFromTheBeginning() {
        member.install(A, A, B, C);
        assertTrue(outbox.isEmpty());
        outbox.onCut(5);
        outbox.pump();
        assertEquals(new StoreOp.ReadKept(0, 256 << 10), member.stored(member.stored() - 1));
        outbox.onKept(new KeptResult(0, List.of(GroupFixture.run(C, 1, 2)), 100, false, false));
        member.group().journal().append(new Entries(1, GroupFixture.run(C, 1, 2)));
        outbox.pump();
        assertEquals(new StoreOp.ReadKept(100, 256 << 10), member.stored(member.stored() - 1));
        outbox.onCut(5);
        outbox.pump();
        assertEquals(new StoreOp.ReadKept(0, 256 << 10), member.stored(member.stored() - 1));
    }

    /** Those before them are lost, and with them the order of that peer's readings (F24). */
    @Test
    void keptReadingsBehindAGapStayOnTheDisk() {
        Outbox kept = new Outbox(member.group(), sequencer, true);
        member.install(A, A, B, C);
        kept.onKept(new KeptResult(0, List.of(GroupFixture.run(C, 3, 2)), 100, true, false));
        kept.pump();
        assertEquals(List.of(), requested());
        assertTrue(kept.isEmpty());
        assertEquals(new StoreOp.ReadKept(0, 256 << 10), member.stored(member.stored() - 1), "and no ClearKept");
    }

    @Test
    void standInsWaitForTheTurnOfTheirMemberAndTheirGapsForNothing() {
        Outbox kept = new Outbox(member.group(), sequencer, true);
        member.install(A, A, B, C);
        Run standIn = new Run(Identity.standIn(1), 1, 2, readings(2));
        KeptResult piece = new KeptResult(0, List.of(standIn, GroupFixture.run(C, 3, 2), GroupFixture.run(C, 7, 1)), 100, true, true);
        for (int turn = 0; turn < 2; turn++) {
            kept.onKept(piece);
            assertEquals(List.of(), requested());
            member.pass(member.group().settings().electionTimeoutMs());
            kept.pump();
        }
        kept.onKept(piece);
        assertEquals(List.of(1L, 3L), requested());
    }

    /** With one byte more, its line would be too long for the others. */
    @Test
    void aRunIsAsLongAsALineHolds() {
        outbox.add(new byte[30_000], 1);
        outbox.add(new byte[Run.MAX_BYTES - 30_001], 1);
        outbox.add(new byte[30_000], 1);
        outbox.add(new byte[Run.MAX_BYTES - 30_000], 1);
        member.install(A, A, B, C);
        assertEquals(List.of(Run.MAX_BYTES, 30_000, Run.MAX_BYTES - 30_000),
                member.sent(Message.SequencerRequest.class).stream().map(m -> m.run().size()).toList());
    }

    /** With {@code --keep-for}, what is too old when it is cut does not come back. */
    @Test
    void ownReadingsBehindAGapWaitForThoseBeforeThemAndGoOn() {
        GroupFixture peer = new GroupFixture(B, 60_000);
        Outbox own = new Outbox(peer.group(), new Sequencer(peer.group(), new Membership(peer.group()).heartbeat()), false);
        own.add(readings(1), 2);
        peer.install(A, A, B);
        peer.group().journal().append(new Entries(1, GroupFixture.run(B, 1, 2)));
        own.pump();
        peer.promise(A);
        peer.cutAll();
        peer.install(A, A, B);
        own.add(readings(0), 1);
        own.pump();
        peer.pass(2 * GroupFixture.HEARTBEAT_TIMEOUT_MS - 1);
        own.pump();
        assertEquals(1, peer.sent(Message.SequencerRequest.class).size());
        peer.pass(1);
        own.pump();
        Message.SequencerRequest last = peer.sent(Message.SequencerRequest.class).get(1);
        assertEquals(3, last.run().firstN());
        assertTrue(last.afterGap());
    }

    /** G10. */
    @Test
    void aLeaderOrdersItsOwnReadingsOnlyAsFastAsTheMembersTakeThem() {
        member.install(B, B, C);
        int run = 50_000; // as many bytes
        int taken = 0;
        while (taken < 1_000 && outbox.add(readings(run - 1), run)) {
            taken++;
        }
        assertEquals((4 << 20) / run + 1, member.group().journal().last() / run);
        assertEquals((4 << 20) / run + 1 + (1 << 20) / run, taken);
    }
}
