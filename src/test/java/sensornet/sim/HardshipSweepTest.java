package sensornet.sim;

import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs seeds of each {@link Hardship}, which the plain sweep draws only rarely. {@code -Dhardship.seeds=N} runs more. */
@Tag("long")
class HardshipSweepTest {
    @ParameterizedTest
    @EnumSource
    void groupRecordsWithEachSeed(Hardship hardship) {
        for (long seed = 1; seed <= Long.getLong("hardship.seeds", 40); seed++) {
            run(hardship, seed);
        }
    }

    static void slowFlushes(long seed) {
        run(Hardship.SLOW_FLUSHES, seed);
    }

    static void narrowPath(long seed) {
        run(Hardship.NARROW_PATH, seed);
    }

    static void quorumChanged(long seed) {
        run(Hardship.QUORUM_CHANGED, seed);
    }

    private static void run(Hardship hardship, long seed) {
        SimulationMain.quiet();
        Violation violation = Outcome.of(seed, hardship.plan(seed), Environment.REAL, false, null).violation();
        String replay = "SIM_OPTS=-Dsim.hardship=" + hardship + " scripts/simulate.sh --seed " + seed;
        assertNull(violation, () -> violation.getMessage() + "\nagain: " + replay);
    }
}
