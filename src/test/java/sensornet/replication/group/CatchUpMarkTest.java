package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.group.GroupFixture.A;
import static sensornet.replication.group.GroupFixture.B;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.model.Entries;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.model.ViewSpan;
import sensornet.replication.journal.JournalState;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.wire.Message;

/** Which view mark a catch-up keeps after its cut (F31). Both journals begin with nine entries of the view with epoch 1. */
class CatchUpMarkTest {
    private static final ViewId CONTEXT = view(1_000);

    private final GroupFixture peer = withNineEntries(new GroupFixture(B));
    private final JournalState source = withNineEntries(new GroupFixture(A)).group().journal();

    @ParameterizedTest
    @CsvSource({"3, 3, 3", "3, 5, 3", "5, 3, 3"})
    void f31OlderOfTheTwoMarksStays(int own, int ofSource, int stays) {
        peer.group().journal().mark(new ViewMark(view(own), 10));
        addViewWithAnEntry(ofSource);
        assertEquals(new StoreOp.Cut(9, new ViewMark(view(stays), 10)), cut());
    }

    /** The source would send entry 10 with its older view, which a journal with the later mark cannot take. */
    @Test
    void markGoesIfNoViewBeginsThereAtTheSource() {
        peer.group().journal().mark(new ViewMark(view(3), 10));
        source.append(new Entries(10, GroupFixture.run(A, 10, 1)));
        addViewWithAnEntry(5);
        assertEquals(new StoreOp.Cut(9, null), cut());
    }

    @Test
    void journalWithoutAMarkThereGetsNone() {
        addViewWithAnEntry(3);
        assertEquals(new StoreOp.Cut(9, null), cut());
    }

    @Test
    void journalWithNothingInCommonKeepsNoMark() {
        new CatchUp(peer.group()).start(A, CONTEXT, List.of(new ViewSpan(view(2), 1, 9)), null, null);
        assertEquals(new StoreOp.Cut(0, null), peer.stored(peer.stored() - 1));
    }

    /** This is the bound that docs/internals/protocol.md states. */
    @ParameterizedTest
    @CsvSource({"60, true", "61, false"})
    void markStaysIfAtMostSixtyViewsFollowItAtTheSource(int laterViews, boolean stays) {
        ViewMark mark = new ViewMark(view(3), 10);
        peer.group().journal().mark(mark);
        for (int i = 0; i <= laterViews; i++) {
            addViewWithAnEntry(3 + i);
        }
        assertEquals(new StoreOp.Cut(9, stays ? mark : null), cut());
    }

    private static GroupFixture withNineEntries(GroupFixture fixture) {
        fixture.group().journal().mark(new ViewMark(view(1), 1));
        fixture.group().journal().append(new Entries(1, GroupFixture.run(A, 1, 9)));
        return fixture;
    }

    private static ViewId view(int epoch) {
        return new ViewId(epoch, A.identity());
    }

    private void addViewWithAnEntry(int epoch) {
        long seq = source.last() + 1;
        source.mark(new ViewMark(view(epoch), seq));
        source.append(new Entries(seq, GroupFixture.run(A, seq, 1)));
    }

    /** Starts the catch-up, answers its question if the source's view list leaves one open, and returns its cut. */
    private StoreOp cut() {
        CatchUp catchUp = new CatchUp(peer.group());
        catchUp.start(A, CONTEXT, source.spans(), null, null);
        for (Message.Fetch question : List.copyOf(peer.sent(Message.Fetch.class))) {
            long seq = question.from();
            catchUp.onEntries(A, new Message.FetchedEntries(CONTEXT, source.viewAt(seq), new Entries(seq, GroupFixture.run(A, seq, 1))));
            catchUp.onFetched(A, new Message.Fetched(CONTEXT, seq, seq + 1, source.last(), 9, true));
        }
        return peer.stored(peer.stored() - 1);
    }
}
