package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sensornet.base.LogLines;
import sensornet.model.Entries;
import sensornet.model.History;
import sensornet.model.Identity;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.model.ViewSpan;
import sensornet.replication.journal.JournalSnapshot;
import sensornet.replication.journal.StoreEvents.CutResult;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.wire.Message;

class CatchUpTest {
    private static final ViewId VIEW = new ViewId(3, A.identity());

    private static final CatchUp.Listener NOBODY = new CatchUp.Listener() {
        @Override
        public void onLevel() {
        }

        @Override
        public void onCatchUpFailed(String reason) {
        }
    };

    private static CatchUp.Listener collecting(List<String> failures) {
        return new CatchUp.Listener() {
            @Override
            public void onLevel() {
                failures.add("level");
            }

            @Override
            public void onCatchUpFailed(String reason) {
                failures.add(reason);
            }
        };
    }

    private final GroupFixture peer = new GroupFixture(B);
    private final CatchUp catchUp = new CatchUp(peer.group());

    /** Without the mark, two journals that are the same would look different, or the other way round. */
    @Test
    void entriesCountOnlyAfterTheMarkOfTheirView() {
        catchUp.start(A, VIEW, List.of(), null, NOBODY);
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null));
        assertEquals(1, peer.sent(Message.Fetch.class).get(0).from());

        Message.FetchedEntries entries = new Message.FetchedEntries(VIEW, VIEW, new Entries(1, GroupFixture.run(A, 1, 4)));
        catchUp.onEntries(A, entries);
        assertEquals(0, peer.group().journal().last());
        catchUp.onMark(A, new Message.FetchedMark(VIEW, new ViewMark(VIEW, 1)));
        catchUp.onMark(A, new Message.FetchedMark(VIEW, new ViewMark(VIEW, 1))); // the answer to a question that was repeated
        catchUp.onEntries(A, entries);
        assertEquals(4, peer.group().journal().last());
    }

    @Test
    void onlyEntriesOfACatchUpReachTheStoreAsFetched() {
        catchUp.start(A, VIEW, List.of(), null, NOBODY);
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null));
        catchUp.onMark(A, new Message.FetchedMark(VIEW, new ViewMark(VIEW, 1)));
        catchUp.onEntries(A, new Message.FetchedEntries(VIEW, VIEW, new Entries(1, GroupFixture.run(A, 1, 4))));
        assertTrue(((StoreOp.Append) peer.stored(peer.stored() - 1)).fetched());

        peer.group().journal().append(new Entries(5, GroupFixture.run(A, 5, 1)));
        assertFalse(((StoreOp.Append) peer.stored(peer.stored() - 1)).fetched());
    }

    @Test
    void aLongFetchSaysHowFarItIsAndHowLongItWillTake() {
        catchUp.start(A, VIEW, List.of(), null, NOBODY);
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null));
        catchUp.onMark(A, new Message.FetchedMark(VIEW, new ViewMark(VIEW, 1)));
        try (LogLines log = new LogLines(FetchProgress.class)) {
            for (int second = 1; second <= 20; second++) {
                long first = 100L * second - 99;
                peer.pass(1_000);
                catchUp.onEntries(A, new Message.FetchedEntries(VIEW, VIEW, new Entries(first, GroupFixture.run(A, first, 100))));
                catchUp.onFetched(A, new Message.Fetched(VIEW, first, first + 100, 20_000, 20_000, true));
                assertEquals(second < 3, peer.group().fetching() == null);
            }
            assertEquals(2, log.all().size());
        }
        assertEquals("from a: 10 % done, about 3 min left", peer.group().fetching());
        catchUp.onSourceGone("killed");
        assertNull(peer.group().fetching());
    }

    @Test
    void theProgressOfAFetchCountsOnlyWhatWasMissing() {
        FetchProgress progress = new FetchProgress();
        progress.begin(1_000_000, 0);
        progress.onPiece("a", 1_001_000, 1_004_000, 10_000);
        assertEquals("from a: 25 % done, about 30 s left", progress.text());
    }

    @Test
    void aSourceThatIsSilentIsGivenUp() {
        List<String> failures = new ArrayList<>();
        catchUp.start(A, VIEW, List.of(), null, collecting(failures));
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null));
        peer.pass(GroupFixture.ELECTION_TIMEOUT_MS - 1);
        catchUp.onTick();
        assertEquals(List.of(), failures);
        peer.pass(1);
        catchUp.onTick();
        assertEquals(List.of("catching up from a: no progress in 5000ms"), failures);
    }

    /** It means that the quorum does not keep what it promises (G7). */
    @Test
    void withAQuorumItIsSaidWhenRowsChangeThatWereShown() {
        for (int quorum = 1; quorum <= 2; quorum++) {
            CatchUp each = new CatchUp(new GroupFixture(B, 0, quorum).group());
            each.start(A, VIEW, List.of(), null, NOBODY);
            try (LogLines log = new LogLines(CatchUp.class)) {
                JournalSnapshot empty = new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of());
                each.onCut(new CutResult(empty, 5, 0, "kept-1"));
                assertEquals(1, log.all().size());
                each.onCut(new CutResult(empty, 5, 3, "kept-1"));
                assertEquals(quorum == 1 ? 2 : 3, log.all().size());
            }
        }
    }

    /** The source has dropped what it is asked for. Journals with one view at its beginning are the same up to there. */
    @Test
    void whatTheSourceHasDroppedIsNoReasonToBeginAnew() {
        ViewId first = new ViewId(1, A.identity());
        for (ViewId toldByA : List.of(first, VIEW)) {
            GroupFixture peer = new GroupFixture(B);
            CatchUp catchUp = new CatchUp(peer.group());
            peer.group().journal().mark(new ViewMark(first, 1));
            peer.group().journal().append(new Entries(1, GroupFixture.run(A, 1, 10)));
            peer.group().journal().commit(10);
            startAndSample(catchUp, NOBODY);
            for (long seq : List.of(10L, 5L)) {
                assertEquals(seq, asked(peer));
                catchUp.onEntries(A, new Message.FetchedEntries(VIEW, VIEW, new Entries(seq, GroupFixture.run(A, seq, 1))));
                catchUp.onFetched(A, new Message.Fetched(VIEW, seq, seq + 1, 30, 30, true));
            }
            assertEquals(2, asked(peer));
            catchUp.onTrimmed(A, new Message.Trimmed(VIEW, 2, 4, toldByA));
            assertEquals(toldByA == first, peer.group().journal().cutting());
            assertEquals(toldByA == first ? 2 : Message.Fetch.BASE, asked(peer));
        }
    }

    /** The disk finishes in the middle of the search what the peer was told to drop as a member. */
    @Test
    void anEntryThatLeavesWhileItIsComparedEndsNothing() {
        OwnJournal journal = peer.group().journal();
        for (int epoch = 1; epoch <= 2; epoch++) {
            journal.mark(new ViewMark(new ViewId(epoch, A.identity()), 5 * epoch - 4));
            journal.append(new Entries(5 * epoch - 4, GroupFixture.run(A, 5 * epoch - 4, 5)));
        }
        journal.commit(10);
        startAndSample(catchUp, NOBODY);
        answer(10, VIEW);
        answer(5, new ViewId(1, A.identity()));
        assertEquals(7, asked());
        journal.onTrimmed(8);
        answer(7, new ViewId(2, A.identity()));
        assertEquals(10, asked());
    }

    /** Each origin has a reading in front of the base. A forged one could name any number, and fill the memory. */
    @Test
    void aBaseThatNamesTooManyOriginsIsNotCollected() {
        List<String> failures = new ArrayList<>();
        catchUp.start(A, VIEW, List.of(), null, collecting(failures));
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null));
        catchUp.onTrimmed(A, new Message.Trimmed(VIEW, 1, 700, VIEW));
        assertEquals(Message.Fetch.BASE, asked());
        catchUp.onOrigins(A, origins(700, 1));
        catchUp.onOrigins(A, origins(700, 1)); // the answer to a question that was repeated
        assertEquals(List.of(), failures);
        catchUp.onOrigins(A, origins(700, 501));
        assertEquals(1, failures.size());

        BaseTransfer small = new BaseTransfer(999);
        assertTrue(small.add(origins(1_000_000, 1)));
        assertFalse(small.add(origins(1_000_000, 501)));
    }

    private static Message.FetchedOrigins origins(long seq, int first) {
        Map<Identity, Long> lastOf = new HashMap<>();
        for (int i = first; i < first + 500; i++) {
            lastOf.put(Identity.drawn("x", i), 1L);
        }
        return new Message.FetchedOrigins(VIEW, seq, lastOf);
    }

    /** The source's view list does not reach back to the shown rows, so a sample of its 30 entries comes first. */
    private static void startAndSample(CatchUp catchUp, CatchUp.Listener listener) {
        catchUp.start(A, VIEW, List.of(new ViewSpan(VIEW, 20, 30)), null, listener);
        catchUp.onEntries(A, new Message.FetchedEntries(VIEW, VIEW, new Entries(1, GroupFixture.run(A, 1, 30))));
        catchUp.onFetched(A, new Message.Fetched(VIEW, 1, 31, 30, 30, true));
    }

    private long asked() {
        return asked(peer);
    }

    private static long asked(GroupFixture peer) {
        List<Message.Fetch> all = peer.sent(Message.Fetch.class);
        return all.get(all.size() - 1).from();
    }

    private void answer(long seq, ViewId view) {
        assertEquals(seq, asked());
        catchUp.onEntries(A, new Message.FetchedEntries(VIEW, view, new Entries(seq, GroupFixture.run(A, seq, 1))));
        catchUp.onFetched(A, new Message.Fetched(VIEW, seq, seq + 1, 30, 30, true));
    }

    /** A network can be faster than a disk, and what waits for the disk is in memory (G10). */
    @Test
    void aPeerFetchesAheadOfItsDiskButNotFar() {
        catchUp.start(A, VIEW, List.of(), null, NOBODY);
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null));
        catchUp.onMark(A, new Message.FetchedMark(VIEW, new ViewMark(VIEW, 1)));
        int readings = 50_000; // as many bytes
        int pieces = 0;
        while (asked() == pieces * readings + 1L) {
            long first = asked();
            catchUp.onEntries(A, new Message.FetchedEntries(VIEW, VIEW, new Entries(first, GroupFixture.run(A, first, readings))));
            catchUp.onFetched(A, new Message.Fetched(VIEW, first, first + readings, 10_000_000, 0, true));
            pieces++;
        }
        int ahead = pieces * readings;
        assertTrue(ahead > 1 << 20 && ahead < 3 << 20, ahead + " bytes");
        catchUp.onStored();
        peer.pass(4_000);
        catchUp.onTick();
        assertEquals(pieces, peer.sent(Message.Fetch.class).size());
        peer.diskIsDone();
        catchUp.onStored();
        assertEquals(ahead + 1, asked());
    }

    /** The round before it ended in the middle of a cut. Its numbers say nothing before that is over. */
    @Test
    void aCutThatIsUnderWayIsWaitedFor() {
        peer.group().cutJournal(0, null);
        int stored = peer.stored();
        catchUp.start(A, VIEW, List.of(), null, NOBODY);
        assertEquals(stored, peer.stored());
        CutResult nothing = new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null);
        catchUp.onCut(nothing);
        assertEquals(stored + 1, peer.stored(), "the cut to the common prefix");
        catchUp.onCut(nothing);
        assertEquals(1, asked());
    }

    /** A piece was lost with a link. */
    @Test
    void entriesBehindAGapAreNotTaken() {
        catchUp.start(A, VIEW, List.of(), null, NOBODY);
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null));
        catchUp.onMark(A, new Message.FetchedMark(VIEW, new ViewMark(VIEW, 1)));
        catchUp.onEntries(A, new Message.FetchedEntries(VIEW, VIEW, new Entries(4, GroupFixture.run(A, 4, 4))));
        assertEquals(0, peer.group().journal().last());
        assertEquals(List.of("fetched_out_of_order"), peer.counted());
        catchUp.onFetched(A, new Message.Fetched(VIEW, 1, 8, 8, 0, true));
        assertEquals(1, asked());
    }

    /** A repair has attributed the first reading to A. The source's second entry is the one that A really took. */
    @Test
    void entryWithACounterThatTheJournalAlreadyHasMakesItFetchEverythingAgain() {
        ViewMark mark = new ViewMark(VIEW, 1);
        peer.group().journal().mark(mark);
        peer.group().journal().append(new Entries(1, GroupFixture.run(A, 1, 1)));
        peer.group().setHistory(History.FULL);
        catchUp.start(A, VIEW, List.of(new ViewSpan(VIEW, 1, 2)), null, NOBODY);
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 1, 0, 1, Map.of(A.identity(), 1L), List.of(mark)), 0, 0, null));
        catchUp.onEntries(A, new Message.FetchedEntries(VIEW, VIEW, new Entries(2, GroupFixture.run(A, 1, 1))));
        assertEquals(new StoreOp.Cut(0, null), peer.stored(peer.stored() - 1));
        assertEquals(History.NONE, peer.group().report().history());

        CutResult empty = new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null);
        catchUp.onCut(empty);
        catchUp.onCut(empty);
        assertEquals(1, asked());
    }

    /** They were sent for a round that is over, and its journal may have been cut since. */
    @Test
    void answersInAnotherViewDoNotCount() {
        catchUp.start(A, VIEW, List.of(), null, NOBODY);
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null));
        ViewId other = new ViewId(2, A.identity());
        catchUp.onMark(A, new Message.FetchedMark(other, new ViewMark(other, 1)));
        catchUp.onMark(B, new Message.FetchedMark(VIEW, new ViewMark(VIEW, 1)));
        assertEquals(ViewId.NONE, peer.group().journal().tag());
        catchUp.onMark(A, new Message.FetchedMark(VIEW, new ViewMark(VIEW, 1)));
        assertEquals(VIEW, peer.group().journal().tag());
    }

    /** Seed 99073972: the rest came one at a time, and the group waited in vain for a peer that had said it was ready. */
    @Test
    void oneAnswerWithManyReadingsIsNoSignThatTheRestComesSoon() {
        List<String> ends = new ArrayList<>();
        catchUp.start(A, VIEW, List.of(), null, collecting(ends));
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null));
        catchUp.onMark(A, new Message.FetchedMark(VIEW, new ViewMark(VIEW, 1)));
        answerAfter50Ms(1);
        answerAfter50Ms(290);
        answerAfter50Ms(1);
        assertEquals(List.of(), ends);
        answerAfter50Ms(50);
        answerAfter50Ms(50);
        assertEquals(List.of("level"), ends, "two in a row are one");
    }

    private void answerAfter50Ms(int readings) {
        peer.pass(50);
        long first = asked();
        catchUp.onEntries(A, new Message.FetchedEntries(VIEW, VIEW, new Entries(first, GroupFixture.run(A, first, readings))));
        catchUp.onFetched(A, new Message.Fetched(VIEW, first, first + readings, 400, 0, true));
    }

    /** What has come of the answer is not asked for again. */
    @Test
    void aQuestionWhoseAnswerDoesNotEndIsAskedAgain() {
        catchUp.start(A, VIEW, List.of(), null, NOBODY);
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null));
        peer.pass(500);
        catchUp.onTick();
        assertEquals(List.of(1L, 1L), peer.sent(Message.Fetch.class).stream().map(Message.Fetch::from).toList());
        catchUp.onMark(A, new Message.FetchedMark(VIEW, new ViewMark(VIEW, 1)));
        answerAfter50Ms(4);
        catchUp.onEntries(A, new Message.FetchedEntries(VIEW, VIEW, new Entries(5, GroupFixture.run(A, 5, 2))));
        assertEquals(5, asked());
        peer.pass(1_000);
        catchUp.onTick();
        assertEquals(7, asked());
    }

    @Test
    void aCutThatEndsAfterTheCatchUpWasGivenUpAsksNobody() {
        catchUp.start(A, VIEW, List.of(), null, NOBODY);
        catchUp.cancel();
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null));
        assertEquals(0, peer.sent(Message.Fetch.class).size());
    }

    /** The coordinator goes on without it, so it has to join anew. */
    @Test
    void aRoundWhoseViewIsInTheJournalOfTheCoordinatorIsOverForThisPeer() {
        List<String> ends = new ArrayList<>();
        catchUp.start(A, VIEW, List.of(), new Standing(new ViewId(2, A.identity()), 4), collecting(ends));
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null));
        catchUp.onMark(A, new Message.FetchedMark(VIEW, new ViewMark(new ViewId(2, A.identity()), 1)));
        assertEquals(List.of(), ends);
        catchUp.onMark(A, new Message.FetchedMark(VIEW, new ViewMark(VIEW, 1)));
        assertEquals(1, ends.size());
        assertEquals(2, peer.group().journal().tag().epoch());
    }

    /** Each answer alone is a sign of life. */
    @Test
    void aSourceWhoseEntriesNeverFitIsGivenUp() {
        List<String> ends = new ArrayList<>();
        catchUp.start(A, VIEW, List.of(), null, collecting(ends));
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null));
        for (int i = 0; i < 10; i++) {
            assertEquals(List.of(), ends);
            peer.pass(GroupFixture.ELECTION_TIMEOUT_MS / 10);
            catchUp.onEntries(A, new Message.FetchedEntries(VIEW, VIEW, new Entries(1, GroupFixture.run(A, 1, 4))));
            catchUp.onFetched(A, new Message.Fetched(VIEW, 1, 5, 400, 0, true));
            catchUp.onTick();
        }
        assertEquals(1, ends.size());
    }

    @Test
    void anAnswerMayTakeLongAsLongAsSomeOfItComes() {
        List<String> ends = new ArrayList<>();
        catchUp.start(A, VIEW, List.of(), null, collecting(ends));
        catchUp.onCut(new CutResult(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()), 0, 0, null));
        catchUp.onMark(A, new Message.FetchedMark(VIEW, new ViewMark(VIEW, 1)));
        for (int i = 1; i <= 10; i++) {
            peer.pass(GroupFixture.ELECTION_TIMEOUT_MS - 1);
            catchUp.onEntries(A, new Message.FetchedEntries(VIEW, VIEW, new Entries(i, GroupFixture.run(A, i, 1))));
            catchUp.onTick();
        }
        assertEquals(List.of(), ends);
    }

    @Test
    void aComparisonMayTakeSeveralSlowAnswers() {
        List<String> ends = new ArrayList<>();
        peer.group().journal().mark(new ViewMark(new ViewId(1, A.identity()), 1));
        peer.group().journal().append(new Entries(1, GroupFixture.run(A, 1, 10)));
        peer.group().journal().commit(10);
        startAndSample(catchUp, collecting(ends));
        for (long seq : List.of(10L, 5L, 2L)) {
            peer.pass(GroupFixture.ELECTION_TIMEOUT_MS - 1);
            answer(seq, VIEW);
            catchUp.onTick();
        }
        assertEquals(List.of(), ends);
    }
}
