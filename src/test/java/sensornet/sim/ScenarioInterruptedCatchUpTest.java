package sensornet.sim;

import static sensornet.sim.Flow.flow;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.model.ViewId;
import sensornet.replication.wire.Message;
import sensornet.sim.ScenarioMessages.Held;

/** F31: the source of a catch-up fails after the cut. No disk is lost, so no shown row may change. */
@FullTier
class ScenarioInterruptedCatchUpTest {
    private static final List<String> FIVE = List.of("A", "B", "C", "D", "E");

    private ScenarioGroup group;

    @Test
    void f31ShownRowSurvivesIfThePeerHadMissedARow() {
        aAndCShowRowTenWhileBHasAnother();
        cMissesARow();
        aFailsBeforeItAnswersTheFetchOfC();
        assertRowTenSurvivesWithBAndC();
    }

    @Test
    void f31ShownRowSurvivesIfThePeerHadMissedAView() {
        aAndCShowRowTenWhileBHasAnother();
        group.crash("C");
        Held viewChange = group.hold(flow(Message.ViewChange.class, "A", "C"));
        group.start("C");
        group.await("A installs a view", viewChange::any);
        group.crash("C");
        aFailsBeforeItAnswersTheFetchOfC();
        assertRowTenSurvivesWithBAndC();
    }

    /** B still leads its old view when it resumes, so C meets it as a newcomer and not in a round. */
    @Test
    void f31ShownRowSurvivesIfAStaleLeaderReturns() {
        aAndBOrderDifferentRows();
        group.pause("B");
        aAndCShowRowTen();
        cMissesARow();
        aFailsBeforeItAnswersTheFetchOfC();
        group.heal("B", "C");
        group.resume("B");
        assertRowTenSurvivesWithBAndC();
    }

    @Test
    void f31ShownRowSurvivesIfThePeerAlsoLosesPowerAfterItsCut() {
        aAndCShowRowTenWhileBHasAnother();
        cMissesARow();
        aFailsBeforeItAnswersTheFetchOfC();
        group.powerCut("C");
        group.start("C");
        assertRowTenSurvivesWithBAndC();
    }

    /** Afterwards, only the mark of their view puts the journals of A and C ahead of B's. */
    private void aAndCShowRowTenWhileBHasAnother() {
        aAndBOrderDifferentRows();
        aAndCShowRowTen();
    }

    /** A orders row 10 alone. B installs a view that C never hears of, and orders another row 10. */
    private void aAndBOrderDifferentRows() {
        group = ScenarioGroup.withQuorum(2, "A", "B", "C").withNineRows("A", "B", "C");
        group.isolate("A");
        group.feed("A", 1);
        group.awaitJournal(10, "A");
        group.lose(flow(Message.ViewChange.class, "B", "C"));
        group.await("B leads {B,C}", () -> group.leads("B") && group.view("B").quorate());
        group.isolate("B");
        group.feed("B", 1);
        group.awaitJournal(10, "B");
    }

    private void aAndCShowRowTen() {
        group.heal("A", "C");
        group.awaitView("A", "C");
        group.awaitDelivered(10, "A", "C");
    }

    private void cMissesARow() {
        group.feed("A", 1);
        group.crash("C");
        group.awaitJournal(11, "A");
    }

    private void aFailsBeforeItAnswersTheFetchOfC() {
        Held fetch = group.hold(flow(Message.Fetch.class, "C", "A"));
        group.start("C");
        group.await("C fetches", fetch::any);
        group.crash("A");
    }

    private void assertRowTenSurvivesWithBAndC() {
        group.heal("B", "C");
        group.awaitView("B", "C");
        group.awaitDelivered(10, "B", "C");
        group.same("A#10", group.row("C", 10), "row 10 at C");
        group.converge();
    }

    /**
     * The view that committed row 10 has no entries, so a later view that came to nothing replaces its mark. The source has an older mark
     * there. It is therefore not enough for a peer to keep its own mark.
     */
    @Test
    void f31ShownRowSurvivesIfALaterViewHasReplacedTheMark() {
        group = ScenarioGroup.withQuorum(3, "A", "B", "C", "D", "E").withNineRows("A", "B", "C", "D", "E");
        group.isolate("A");
        group.feed("A", 1);
        String stale = awaitNextLeader(without(FIVE, "A"));
        List<String> four = without(FIVE, stale);

        // Three peers show A's row 10, and their leader orders row 11 alone.
        List<String> three = four.subList(0, 3);
        connectOnly(three);
        group.awaitView(three.toArray(String[]::new));
        group.awaitDelivered(10, three.toArray(String[]::new));
        String writer = awaitOneOf(three, group::leads);
        connectOnly(without(four, writer));
        group.feed(writer, 1);

        // Only their leaders hear of the next two views. The first lacks row 11, and the second has it.
        String shorter = awaitNextLeader(without(four, writer));
        ViewId emptyView = group.tag(shorter);
        connectOnly(without(four, shorter));
        String longer = awaitNextLeader(without(four, shorter));
        connectOnly(without(four, longer));
        String copier = awaitOneOf(without(without(four, longer), shorter), peer -> group.tag(peer).equals(emptyView));

        // Both peers with the mark of the empty view catch up from the longer journal, whose host fails after their cuts.
        connectOnly(List.of(longer, shorter, copier));
        group.ignore(flow(Message.Fetch.class, shorter, longer));
        group.ignore(flow(Message.Fetch.class, copier, longer));
        group.await("both have cut", () -> emptyView.isAbove(group.tag(shorter)) && emptyView.isAbove(group.tag(copier)));
        group.crash(longer);
        connectOnly(List.of(stale, shorter, copier));
        group.awaitView(stale, shorter, copier);
        group.awaitDelivered(10, stale, shorter, copier);
        group.same("A#10", group.row(stale, 10), "row 10");
    }

    /** Returns at the instant in which one of the peers installs a new quorate view, while its VIEW_CHANGE is still under way. */
    private String awaitNextLeader(List<String> peers) {
        ViewId before = peers.stream().map(peer -> group.state(peer).promised()).max(ViewId::compareTo).orElseThrow();
        return awaitOneOf(peers, peer -> group.leads(peer) && group.view(peer).quorate() && group.view(peer).id().isAbove(before));
    }

    private String awaitOneOf(List<String> peers, Predicate<String> condition) {
        group.await("one of " + peers, () -> peers.stream().anyMatch(condition));
        return peers.stream().filter(condition).findFirst().orElseThrow();
    }

    /** These peers reach each other, and every other peer is alone. */
    private void connectOnly(List<String> peers) {
        List<String> sides = new ArrayList<>(FIVE);
        sides.removeAll(peers);
        sides.add(String.join(" ", peers));
        group.split(String.join(" | ", sides));
    }

    private static List<String> without(List<String> peers, String one) {
        return peers.stream().filter(peer -> !peer.equals(one)).toList();
    }
}
