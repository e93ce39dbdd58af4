package sensornet.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The check in each calm of a chaos run. p1 was fed 30 readings, and p2 has shown them in a view with p3. */
class SurvivalTest {
    private static final int FED = 30;

    @TempDir
    Path dir;

    private final Violations violations = new Violations(text -> { });
    private final ChaosLedger ledger = new ChaosLedger(false, violations);
    private final ChaosLedger.Source source = ledger.started(1);
    private Survival survival = new Survival(ledger, violations, 0);
    private GrowingCsv csv;

    @BeforeEach
    void allWereShown() throws IOException {
        csv = new GrowingCsv(dir, violations);
        ledger.trying(source, FED + 1);
        ledger.fed(source, FED);
        write(1, FED);
        csv.poll(row -> ledger.seen("p2", row, ChaosLedger.bit(2) | ChaosLedger.bit(3)));
    }

    private void write(int first, int last) throws IOException {
        List<String> lines = new ArrayList<>(List.of(ChaosRow.HEADER));
        for (int n = first; n <= last; n++) {
            lines.add(n + "," + ChaosRow.TIME + ",s-p1,20." + (1_000_000 + n) + "0,40.10001,");
        }
        Files.writeString(dir.resolve("s-p1.csv"), String.join("\n", lines) + "\n");
    }

    /** Whether a record with these numbers is complete, so many seconds after the start of p1. */
    private boolean isComplete(int first, int last, int seconds) throws IOException {
        write(first, last);
        csv.poll(row -> { });
        return survival.isComplete(csv::held, source.startedNanos + TimeUnit.SECONDS.toNanos(seconds));
    }

    @Test
    void aShownReadingIsMissedWhileOneWhoHadItKeepsItsData() throws IOException {
        ledger.ended(source);
        ledger.lost(2);
        survival.begin();
        assertFalse(isComplete(1, 27, 0));
        survival.giveUp();
        assertEquals(List.of("G5: number 28 of p1 run 1 is missing in a recovery phase, "
                + "although it was shown, and of those who had it [p3] "
                + "kept their data"), violations.texts());

        survival.begin();
        assertTrue(isComplete(1, 27, 0), "the next recovery does not wait for it again");
    }

    @Test
    void itIsExcusedAndCountedOnceWhenAllWhoHadItLostTheirData() throws IOException {
        ledger.ended(source);
        ledger.lost(2);
        ledger.lost(3);
        for (int calm = 0; calm < 2; calm++) {
            survival.begin();
            assertTrue(isComplete(1, 27, 0));
        }
        assertEquals(27, survival.found());
        assertEquals(3, survival.excused());
    }

    /** As in a run with seed 901: a guest had left for good before its last rows were read. */
    @Test
    void aHostThatIsGoneGuardsNothingUntilItStartsAgain() throws IOException {
        ChaosRow last = new ChaosRow(FED + 1, 1, 1, FED + 1, ChaosRow.TIME);
        ledger.ended(source);
        ledger.lost(1);
        ledger.seen("p1", last, ChaosLedger.bit(1));
        survival.begin();
        assertTrue(isComplete(1, FED, 0));
        ledger.started(1);
        ledger.seen("p1", last, ChaosLedger.bit(1));
        assertFalse(isComplete(1, FED, 0));
    }

    @Test
    void aReadingOfALivingPeerIsMissedThoughNobodyHasShownIt() throws IOException {
        ledger.fed(source, FED + 1);
        survival.begin();
        assertFalse(isComplete(1, FED, 0));
        survival.giveUp();
        assertEquals(List.of("G3: number 31 of p1 run 1 is missing in a recovery phase, "
                + "although it was fed to a peer that is still running"),
                violations.texts());
    }

    @Test
    void whatAMergeHasCutMayComeBackAndWhatIsFedMeanwhileIsNotWaitedFor() throws IOException {
        survival.begin();
        assertFalse(isComplete(1, 5, 0));
        ledger.fed(source, FED + 1);
        assertTrue(isComplete(1, FED, 0));
    }

    @Test
    void withKeepForAStampedReadingIsMissedUntilSomeClockMayCallItOld() throws IOException {
        survival = new Survival(ledger, violations, 100);
        survival.begin();
        assertTrue(isComplete(10, FED, 0), "the first nine are of 2024");
        assertFalse(isComplete(11, FED, 89));
        assertTrue(isComplete(11, FED, 91));
    }
}
