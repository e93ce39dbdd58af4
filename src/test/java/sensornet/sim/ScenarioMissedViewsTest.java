package sensornet.sim;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A peer that was away while the group went through many views. View lists on the wire are thinned out (attack F21a), so
 * the list of the group may be silent about the place where this peer's journal ends.
 */
class ScenarioMissedViewsTest {

    /** Its journal is a prefix of the group's: nothing of it is cut, however many views it missed. */
    @ParameterizedTest
    @CsvSource({"1, 30", "1, 44", "1, 100", "2, 44", "2, 70", "2, 100"})
    @Tag("long")
    void aJournalThatIsAPrefixIsNotCut(int quorum, int restarts) {
        ScenarioGroup group = ScenarioGroup.withQuorum(quorum, "A", "B", "C").withNineRows("A", "B", "C");
        group.crash("C");
        missViews(group, restarts);
        int rows = group.delivered("A");
        group.start("C");
        group.awaitView("A", "B", "C");
        group.awaitDelivered(rows, "C");
        group.same(0L, group.sim.happened().getOrDefault("entries cut", 0L), "entries cut");
        group.converge();
    }

    /** It went its own way meanwhile: just that is cut, and put in after the group's history. */
    @Test
    @Tag("long")
    void onlyWhatTheGroupDoesNotHaveIsCut() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C").withNineRows("A", "B", "C");
        group.isolate("C");
        group.awaitView("C");
        group.feed("C", 5);
        group.awaitDelivered(14, "C");
        missViews(group, 60);
        group.crash("C");
        group.heal();
        int rows = group.delivered("A");
        group.start("C");
        group.awaitView("A", "B", "C");
        group.awaitDelivered(rows + 5, "A", "B", "C");
        group.same(5L, group.sim.happened().getOrDefault("entries cut", 0L), "entries cut");
        group.converge();
    }

    /** The one that missed the views is the coordinator of the next round, and has to fetch the best journal. */
    @ParameterizedTest
    @ValueSource(ints = {30, 80})
    @Tag("long")
    void aCoordinatorWhoseJournalIsAPrefixCutsNothing(int restarts) {
        ScenarioGroup group = ScenarioGroup.withQuorum(2, "A", "B", "C").withNineRows("B", "A", "C");
        group.isolate("A");
        group.awaitView("B", "C");
        for (int i = 0; i < restarts; i++) {
            group.crash("C");
            group.awaitView("B");
            group.start("C");
            group.awaitView("B", "C");
            group.feed("B", 1);
            group.awaitDelivered(10 + i, "B", "C");
        }
        int rows = group.delivered("B");
        group.crash("C");
        group.crash("B");
        group.heal();
        group.start("B");
        group.awaitView("A", "B");
        group.awaitDelivered(rows, "A");
        group.same(0L, group.sim.happened().getOrDefault("entries cut", 0L), "entries cut");
        group.converge();
    }

    private static void missViews(ScenarioGroup group, int restarts) {
        for (int i = 0; i < restarts; i++) {
            int rows = group.delivered("A");
            group.crash("B");
            if (group.sim.plan.quorum() == 1) {
                group.awaitView("A");
                group.feed("A", 1);
                group.awaitDelivered(++rows, "A");
            }
            group.start("B");
            group.awaitView("A", "B");
            group.feed("A", 1);
            group.awaitDelivered(rows + 1, "A", "B");
        }
    }
}
