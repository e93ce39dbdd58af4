package sensornet.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** One storm of the chaos run: {@code scripts/chaos.sh} makes longer ones, from other seeds, in both modes. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs network namespaces")
class ChaosIT {
    private static final long SEED = Long.getLong("chaos.seed", 1);

    @Test
    void everyGuaranteeHoldsAfterAStorm() throws IOException, InterruptedException {
        String impossible = CutNetwork.impossible();
        if (impossible != null) {
            System.out.println("SKIPPED: " + impossible);
            Assumptions.abort(impossible);
        }
        ChaosRun run = new ChaosRun(Chaos.prepare(SEED, false, 40_000, Chaos.PER_SECOND, 0, false), System.out::println);
        List<String> violations = run.go();
        assertEquals(List.of(), violations, () -> "see " + run.reportFile());
    }
}
