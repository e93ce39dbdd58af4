package sensornet.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;

/** Reproduces rare limitations of "Corruption repair" in docs/internals/protocol.md, and checks that the invariants recognize them. */
@FullTier
class ScenarioRepairLimitsTest {
    private static final long KEPT_MS = 60_000;

    @Test
    void renumberedStandInsAreRecordedAgainIfTheirOtherCopiesHaveExpired() {
        ScenarioGroup group = partitionedGroupWithRenumberedStandIns();
        group.sim.invariants.repairs.enable();
        group.converge();
        group.same(49 + 39, group.last("A"), "rows");
    }

    /** B's stand-ins for rows 1 to 9 become rows 31 to 39 in a merge with C. Their numbers no longer show that A has expired them. */
    static ScenarioGroup partitionedGroupWithRenumberedStandIns() {
        ScenarioGroup group = ScenarioGroup.keepingFor(KEPT_MS, "A", "B", "C").withNineRows("A", "B");
        group.run(KEPT_MS / 2);
        group.split("A | B C");
        group.start("C");
        group.awaitView("C");
        group.feed("C", 30);
        group.awaitDelivered(30, "C");
        group.restartWithEmptyJournal("B");
        group.awaitDelivered(39, "B", "C");
        group.feed("A", 40);
        group.awaitWithin(KEPT_MS, "the first rows expire on A", () -> group.trimmed("A") == 9);
        return group;
    }

    /** B resubmits only the stand-ins with the counters 10 to 12. A's repair of their line gives them the counters 1 to 3. */
    @Test
    void repairedStandInsAfterAGapInTheirCountersCountAsAGuessedOrigin() {
        ScenarioGroup group = ScenarioGroup.inDefaultMode("A", "B", "C").withNineRows("A", "B");
        group.split("A | B");
        group.awaitView("A");
        group.awaitView("B");
        group.feed("B", 3);
        group.awaitDelivered(12, "B");
        group.run(100);
        group.restartWithEmptyJournal("B");
        group.heal();
        group.awaitDelivered(12, "A", "B");
        group.run(100);
        group.crash("B");
        group.crash("A"); // After a restart, A sends old entries from its file instead of from memory.
        group.start("A");
        group.awaitView("A");
        group.run(6_000);
        StoreOnDisk disk = (StoreOnDisk) group.host("A").disk();
        String journal = new String(disk.backup().get("journal"), StandardCharsets.ISO_8859_1);
        disk.rot(journal.replace(" E 10 ", " ? 10 ").getBytes(StandardCharsets.ISO_8859_1));
        group.feed("A", 1);
        group.await("A has repaired its journal", () -> disk.findings() > 0);
        group.start("C");
        AssertionError end = assertThrows(AssertionError.class, () -> group.awaitDelivered(13, "C"));
        assertEquals(RepairLimits.OTHER_ORIGIN, assertInstanceOf(Violation.class, end.getCause()).invariant());
    }
}
