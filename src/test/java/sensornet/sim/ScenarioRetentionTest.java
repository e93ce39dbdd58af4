package sensornet.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;

/** What is older than {@code --keep-for} leaves all peers, and whoever was away finds its way back. See "Retention" in docs/internals/protocol.md. */
@FullTier
class ScenarioRetentionTest {
    private static final long KEPT_MS = 5_000;
    private static final long YEAR_MS = 365L * 86_400_000;

    private static ScenarioGroup group() {
        return ScenarioGroup.keepingFor(KEPT_MS, "A", "B", "C").withNineRows("A", "B", "C");
    }

    @Test
    void oldReadingsLeaveAllPeersAndYoungOnesStay() {
        ScenarioGroup group = group();
        group.run(KEPT_MS - 1_000);
        assertEquals(0, group.trimmed("A"));
        group.feed("B", 4);
        group.await("nine have left", () -> group.trimmed("A") == 9 && group.trimmed("B") == 9 && group.trimmed("C") == 9);
        group.awaitDelivered(13, "A", "B", "C");
        assertEquals(9, group.trimmed("C"));
        group.converge();
    }

    @Test
    void aWrongClockDeletesNothing() {
        for (long wrong : new long[] {YEAR_MS, -YEAR_MS}) {
            ScenarioGroup group = group();
            group.setClock("A", wrong);
            group.feed("B", 4);
            group.run(KEPT_MS - 2_000);
            assertEquals(0, group.trimmed("A") + group.trimmed("B") + group.trimmed("C"), "wrong by " + wrong);
        }
    }

    /**
     * A's clock is ahead, by too little to be noticed. A is alone, drops all that it has, and leads when the others come back. Then
     * C's clock is ahead as well, and B's is right: nothing leaves them until B calls it too old (seed 92006089), and then no more than that.
     */
    @Test
    void whatALeaderDroppedAloneStaysAtTheOthersUntilAllCallItTooOld() {
        ScenarioGroup group = ScenarioGroup.keepingFor(120_000, "A", "B", "C").withNineRows("A", "B", "C");
        group.run(4_000);
        group.feed("A", 20);
        group.awaitDelivered(29, "A", "B", "C");
        group.split("A | B C");
        group.setClock("A", 11_900);
        group.awaitWithin(120_000, "A has dropped its readings", () -> group.trimmed("A") == 29);
        group.feed("A", 4);
        group.awaitDelivered(33, "A");
        group.heal();
        group.awaitView("A", "B", "C");
        group.check("A leads", group.leads("A"));
        group.setClock("C", 11_900);
        group.run(3_000);
        group.check("B and C still have them", group.trimmed("B") == 0 && group.trimmed("C") == 0);
        group.await("the nine have left", () -> group.trimmed("B") == 9 && group.trimmed("C") == 9);
        group.await("all have left", () -> group.trimmed("B") == 29 && group.trimmed("C") == 29);
        group.converge();
    }

    /** The clock was set wrongly while the host was off. */
    @Test
    void aPeerThatStartsAloneWithAWrongClockDropsNothingForAWhile() {
        ScenarioGroup group = ScenarioGroup.keepingFor(20_000, "A", "B").withNineRows("A", "B");
        List.of("A", "B").forEach(group::crash);
        group.setClock("A", YEAR_MS);
        group.start("A");
        group.run(15_000);
        assertEquals(0, group.trimmed("A"));
    }

    @Test
    void aPeerThatWasAwayForLongerBeginsWhereTheOthersBegin() {
        ScenarioGroup group = group();
        group.crash("C");
        group.feed("A", 20);
        group.run(KEPT_MS);
        group.await("more has left than C ever had", () -> group.trimmed("A") == 29 && group.trimmed("B") == 29);
        group.feed("B", 3);
        group.start("C");
        group.awaitDelivered(32, "A", "B", "C");
        assertEquals(29, group.trimmed("C"));
        group.converge();
    }

    /** Readings of both sides are younger than they have to become when the sides meet; those in front of them have left. */
    @Test
    void sidesThatWereApartForLongerKeepWhatIsYoung() {
        ScenarioGroup group = group();
        group.split("A B | C");
        group.feed("A", 30);
        group.feed("C", 10);
        group.run(KEPT_MS);
        group.await("both sides have forgotten it", () -> group.trimmed("A") == 39 && group.trimmed("C") == 19);
        group.feed("A", 5);
        group.feed("C", 5);
        group.awaitDelivered(44, "A", "B");
        group.awaitDelivered(24, "C");
        group.heal();
        group.awaitView("A", "B", "C");
        group.awaitDelivered(49, "A", "B", "C");
        group.converge();
    }

    /** C's readings stand behind a gap, and are cut once more: the part of the journal that is left has a lower counter of C. */
    @Test
    void whatStandsBehindAGapIsPutInAgainAfterAnotherMerge() {
        ScenarioGroup group = ScenarioGroup.keepingFor(12_000, "A", "B", "C", "D").withNineRows("A", "B", "C", "D");
        group.split("A B D | C");
        group.feed("A", 30);
        group.feed("C", 10);
        group.run(12_000);
        group.await("both sides have forgotten it", () -> group.trimmed("A") == 39 && group.trimmed("C") == 19);
        group.feed("A", 5);
        group.feed("C", 5);
        group.awaitDelivered(44, "A", "B", "D");
        group.awaitDelivered(24, "C");
        group.heal();
        group.awaitView("A", "B", "C", "D");
        group.split("A B C | D"); // before anybody is sure that C's older readings will not come
        group.feed("D", 30);
        group.awaitDelivered(74, "D");
        group.awaitDelivered(49, "A", "B", "C");
        group.heal();
        group.awaitView("A", "B", "C", "D");
        group.awaitDelivered(79, "A", "B", "C", "D");
        group.converge();
    }
}
