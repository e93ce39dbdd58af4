package sensornet.sim;

import java.util.List;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Reproduces the bugs that a seed has found and that are not fixed yet. Each scenario demands the correct result, so it is disabled, and
 * listed in config/expected-skips.txt and docs/internals/evidence.md. With its fix, a scenario moves to the class for its subject.
 */
@Tag("long")
class ScenarioOpenBugsTest {
    /**
     * B's repair swaps the origins of rows 11 and 12. The merge cuts row 12, which B then resubmits as A#10, so the group drops it as a
     * duplicate.
     */
    @Test
    @Disabled("A repair while the peer runs can swap the origins of two readings, and the next merge then loses a shown row.")
    void shownRowOfASharedSensorSurvivesARunningRepairAndAMerge() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B").withNineRows("A", "B");
        group.feedFrom("door", "B");
        group.awaitDelivered(10, "A", "B");
        group.feedFrom("door", "A");
        group.awaitDelivered(11, "A", "B");
        group.split("A | B");
        group.crash("A"); // With further readings of the same origin, B would notice the gap in its counters.
        group.start("A");
        group.awaitView("A");
        group.awaitView("B");
        group.feed("A", 5);
        group.feedFrom("door", "B");
        group.awaitDelivered(12, "B");
        group.damageJournalWhileRunning("B", 11, 12);
        group.converge();
        group.same(List.of("B#2", "B#3"), group.rows("A", 17, 18), "the rows that B took during the partition");
    }

    /**
     * B resubmits only the stand-ins with the counters 10 to 12. A's repair takes the missing counters 1 to 9 for a sign that the
     * stand-in origin took row 10, and still counts its journal as verified.
     */
    @Test
    @Disabled("A repair while the peer runs can give a real reading a stand-in's origin, and the host passes it on as verified.")
    void readingBeforeResubmittedStandInsKeepsItsOriginInARunningRepair() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C").withNineRows("A", "B");
        group.split("A | B");
        group.awaitView("A");
        group.awaitView("B");
        group.feedFrom("door", "A");
        group.feed("B", 3);
        group.awaitDelivered(12, "B");
        group.restartWithEmptyJournal("B");
        group.heal();
        group.awaitDelivered(13, "A", "B");
        group.crash("A"); // After a restart, A sends old entries from its file instead of from memory.
        group.start("A");
        group.awaitView("A", "B");
        group.crash("B");
        group.awaitView("A");
        group.damageJournalWhileRunning("A", 10, 10);
        group.start("C");
        group.converge();
        group.same("A#10", group.row("C", 10), "row 10");
    }

    /** A has 49 rows. B and C have 39, of which nine are stand-ins for rows that have expired on A. */
    @Test
    @Disabled("A stand-in that a merge has renumbered is recorded a second time if its other copy has expired.")
    void renumberedStandInsOfExpiredRowsAreNotRecordedAgain() {
        ScenarioGroup group = ScenarioRepairLimitsTest.partitionedGroupWithRenumberedStandIns();
        group.converge();
        group.same(49 + 30, group.last("A"), "rows");
    }

    /** The merge moves B's row from number 11 to 16. The power failure brings it back as row 11, where the journal has another one. */
    @Test
    @Disabled("A power failure can undo a merge's truncation of a CSV file, and the host then reports damage on an intact disk.")
    void powerFailureAfterAMergeIsNotReportedAsDamage() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B").withNineRows("A", "B");
        group.feedFrom("door", "B");
        group.awaitDelivered(10, "A", "B");
        group.split("A | B");
        group.awaitView("A");
        group.awaitView("B");
        group.feed("A", 5);
        group.feedFrom("door", "B");
        group.awaitDelivered(11, "B");
        group.run(100);
        group.crash("B");
        group.host("B").disk().restore(group.host("B").disk().backup()); // The operating system has written the rows back by now.
        group.start("B");
        group.heal();
        group.awaitDelivered(16, "A", "B");
        group.run(100);
        group.powerCutUndoingTruncations("B");
        group.start("B");
        group.same(0, group.host("B").disk().findings(), "reports of damage on B");
        group.converge();
    }
}
