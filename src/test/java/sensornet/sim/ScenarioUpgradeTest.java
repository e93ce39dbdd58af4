package sensornet.sim;

import static sensornet.sim.Flow.flow;

import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.wire.Message;

/**
 * Peers of the release that cannot read further quantities beside present ones, whose sensors have one in each reading here. See
 * "Versions" in docs/protocol.md.
 */
@FullTier
class ScenarioUpgradeTest {
    private static final long OLD_PEERS_ARE_EXPECTED_BACK_MS = 60_000;

    /** Each is stopped and started in the new release. Nothing is lost; what the last old one cannot read is left out. */
    @Test
    void furtherQuantitiesAreRecordedAsSoonAsTheLastPeerIsUpgraded() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C");
        group.useOldRelease(true, "A", "B", "C");
        group.withNineRows("A", "B", "C");
        int rows = 9;
        for (String next : new String[] {"C", "A", "B"}) {
            group.same(0L, group.withFurther("B"), "rows with further quantities");
            group.crash(next);
            group.useOldRelease(false, next);
            group.start(next);
            group.awaitView("A", "B", "C");
            group.feed(next, 5);
            rows += 5;
            group.awaitDelivered(rows, "A", "B", "C");
        }
        group.same(5L, group.withFurther("C"), "rows with further quantities");
        group.converge();
    }

    /** A reboot of the last old host does not shut it out: the others wait for it for a minute. */
    @Test
    void anOldPeerMayStartAgain() {
        ScenarioGroup group = mixed();
        group.crash("C");
        group.awaitView("A", "B");
        group.feed("A", 2);
        group.awaitDelivered(13, "A", "B");
        group.start("C");
        group.awaitView("A", "B", "C");
        group.same(0L, group.withFurther("C"), "rows with further quantities");
        group.converge();
    }

    /** The first peer that is upgraded does not find the others at once. It does not shut them out. */
    @Test
    void aNewPeerThatIsAloneForAMomentComesBackToTheOldOnes() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C");
        group.useOldRelease(true, "A", "B", "C");
        group.withNineRows("A", "B", "C");
        group.crash("B");
        group.isolate("B");
        group.useOldRelease(false, "B");
        group.start("B");
        group.awaitView("B");
        group.feed("B", 3);
        group.awaitDelivered(12, "B");
        group.heal();
        group.awaitView("A", "B", "C");
        group.awaitDelivered(12, "A", "B", "C");
        group.same(0L, group.withFurther("C"), "rows with further quantities");
        group.converge();
    }

    /** Once further quantities are recorded, a forgotten host records for itself until it is upgraded. Nobody's view changes. */
    @Test
    void anOldPeerThatComesBackTooLateStaysAloneUntilItIsUpgraded() {
        ScenarioGroup group = mixed();
        group.crash("C");
        group.awaitView("A", "B");
        group.run(OLD_PEERS_ARE_EXPECTED_BACK_MS);
        group.feed("B", 2);
        group.awaitDelivered(13, "A", "B");
        group.same(2L, group.withFurther("A"), "rows with further quantities");
        group.start("C");
        staysApart(group, new String[] {"A", "B"}, "C");
        group.feed("C", 3);
        group.awaitDelivered(14, "C");
        group.crash("C");
        group.useOldRelease(false, "C");
        group.start("C");
        group.awaitView("A", "B", "C");
        group.awaitDelivered(16, "A", "B", "C");
        group.converge();
    }

    /** C is let in while the first reading with a further quantity is ordered: it cannot read the journal, and is alone then. */
    @Test
    void theFirstFurtherQuantityWhileAnOldPeerJoins() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C");
        group.useOldRelease(true, "C");
        group.start("A", "B");
        group.awaitView("A", "B");
        group.start("C");
        group.awaitSent(flow(Message.JoinReady.class, "C", "A"));
        group.feed("B", 3);
        group.awaitDelivered(3, "A", "B");
        group.run(5_000);
        group.same(3L, group.withFurther("B"), "rows with further quantities");
        staysApart(group, new String[] {"A", "B"}, "C");
        group.converge();
    }

    /** A was upgraded first, and was alone for a moment: its record waits beside the others' until these are upgraded, too. */
    @Test
    void aNewPeerWithFurtherQuantitiesWaitsForAMixedGroup() {
        for (String oldLeader : new String[] {"B", "C"}) {
            ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C");
            group.useOldRelease(true, oldLeader);
            group.isolate("A");
            group.start("A");
            group.awaitView("A");
            group.feed("A", 4);
            group.awaitDelivered(4, "A");
            group.start("B");
            group.awaitView("B");
            group.start("C");
            group.awaitView("B", "C");
            group.feed("C", 8);
            group.awaitDelivered(8, "B", "C");
            group.heal();
            staysApart(group, new String[] {"B", "C"}, "A");
            group.same(0L, group.withFurther("B"), "rows with further quantities");
            group.crash(oldLeader);
            group.useOldRelease(false, oldLeader);
            group.start(oldLeader);
            group.awaitView("A", "B", "C");
            group.awaitDelivered(12, "A", "B", "C");
            group.same(4L, group.withFurther("C"), "rows with further quantities");
            group.converge();
        }
    }

    /** A and C ask B for its group at the same time, and B cannot know that C could not read what A has recorded. A does. */
    @Test
    void aPeerLeavesAViewInWhichItsRecordCannotBeRead() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C");
        group.useOldRelease(true, "B", "C");
        group.start("B");
        group.awaitView("B");
        group.feed("B", 9);
        group.awaitDelivered(9, "B");
        group.crash("B");
        group.useOldRelease(false, "B");
        group.start("A");
        group.awaitView("A");
        group.feed("A", 1);
        group.awaitDelivered(1, "A");
        group.crash("A");
        group.start("B");
        group.awaitView("B");
        group.start("A", "C");
        staysApart(group, new String[] {"B", "C"}, "A");
        group.same(1, group.counter("A", "view_not_readable"), "views that A has left");
        group.converge();
        group.same(1L, group.withFurther("C"), "rows with further quantities");
    }

    private static ScenarioGroup mixed() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C");
        group.useOldRelease(true, "C");
        group.withNineRows("A", "B", "C");
        group.feed("B", 2);
        group.awaitDelivered(11, "A", "B", "C");
        group.same(0L, group.withFurther("C"), "rows with further quantities");
        return group;
    }

    private static void staysApart(ScenarioGroup group, String[] together, String alone) {
        group.run(5_000);
        int before = group.sim.invariants.viewsInstalled();
        group.run(60_000);
        group.same(before, group.sim.invariants.viewsInstalled(), "views");
        group.check("together", group.inView(together));
        group.check("alone", group.inView(alone));
    }
}
