package sensornet.replication.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.model.Entries;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.model.ViewSpan;
import sensornet.replication.journal.JournalSnapshot;
import sensornet.replication.journal.StoreEvents.CutResult;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.wire.Message;

/** B catches up from A, whose journal is not what its list of views suggests. B starts with five entries in each of two views. */
@FullTier
class CatchUpMismatchTest {
    private static final ViewMark FIRST = new ViewMark(new ViewId(1, A.identity()), 1);
    private static final ViewMark SECOND = new ViewMark(new ViewId(2, A.identity()), 6);
    private static final ViewId ROUND = new ViewId(3, A.identity());
    private static final long HASH = 77;

    private final GroupFixture peer = new GroupFixture(B);
    private final CatchUp catchUp = new CatchUp(peer.group());
    private final List<String> outcomes = new ArrayList<>();

    @BeforeEach
    void startCatchingUpToSequence12() {
        for (ViewMark view : List.of(FIRST, SECOND)) {
            peer.group().journal().mark(view);
            peer.group().journal().append(new Entries(view.first(), GroupFixture.run(A, view.first(), 5)));
        }
        List<ViewSpan> spans = List.of(new ViewSpan(FIRST.id(), 1, 5), new ViewSpan(SECOND.id(), 6, 12));
        catchUp.start(A, ROUND, spans, new Standing(SECOND.id(), 12), new CatchUp.Listener() {
            @Override
            public void onLevel() {
                outcomes.add("caught up");
            }

            @Override
            public void onCatchUpFailed(String reason) {
                outcomes.add(reason);
            }
        });
        finishCuts();
    }

    @Test
    void hashMismatchRefetchesTheLastView() {
        reportMismatch(11);
        assertEquals(List.of(fetch(11), fetch(6)), peer.sent(Message.Fetch.class));
        assertEquals(0, peer.group().journal().committed(), "the source's commit mark does not apply to a journal that differs");

        serve(SECOND, 7);
        assertThat(outcomes).containsExactly("caught up");
    }

    @Test
    void hashMismatchInEveryViewRefetchesTheWholeJournal() {
        reportMismatch(11);
        reportMismatch(6);
        assertEquals(List.of(fetch(11), fetch(6), fetch(1)), peer.sent(Message.Fetch.class));

        serve(FIRST, 5);
        serve(SECOND, 7);
        assertThat(outcomes).containsExactly("caught up");
    }

    @Test
    void reachingTheTargetSequenceInAnotherViewFailsTheCatchUp() {
        serve(new ViewMark(new ViewId(2, B.identity()), 11), 2);
        assertThat(outcomes).singleElement().asString().startsWith("catching up from a: its journal ends at");
        assertEquals(List.of(fetch(11)), peer.sent(Message.Fetch.class));
    }

    private static Message.Fetch fetch(long from) {
        return new Message.Fetch(ROUND, from, HASH);
    }

    private void reportMismatch(long from) {
        catchUp.onFetched(A, new Message.Fetched(ROUND, from, from, 12, 12, false));
        finishCuts();
    }

    private void serve(ViewMark view, int count) {
        long first = view.first();
        catchUp.onMark(A, new Message.FetchedMark(ROUND, view));
        catchUp.onEntries(A, new Message.FetchedEntries(ROUND, view.id(), new Entries(first, GroupFixture.run(A, first, count))));
        catchUp.onFetched(A, new Message.Fetched(ROUND, first, first + count, 12, 12, true));
    }

    /** Acts as the store. The end of one cut can start a second one. */
    private void finishCuts() {
        for (int i = 0; i < 2 && peer.group().journal().cutting(); i++) {
            long last = ((StoreOp.Cut) peer.stored(peer.stored() - 1)).to();
            List<ViewMark> views = List.of(FIRST, SECOND).stream().filter(view -> view.first() <= last).toList();
            peer.diskIsDone();
            catchUp.onCut(new CutResult(new JournalSnapshot(0, last, 0, HASH, Map.of(A.identity(), last), views), 0, 0, null));
        }
    }
}
