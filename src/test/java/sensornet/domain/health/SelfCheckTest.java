package sensornet.domain.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;

class SelfCheckTest {
    private final MemoryLogbooks logbooks = new MemoryLogbooks(() -> 0);
    private final Logbook logbook = logbooks.host("a");
    private boolean works = true;
    private List<String> lagging = List.of();
    private final SelfCheck check = new SelfCheck(logbook, Map.of(Part.ALARM, () -> works), () -> lagging);

    private List<String> kindsAfter(int looks) {
        logbooks.view("a");
        logbooks.settle();
        for (int i = 0; i < looks; i++) {
            check.run();
        }
        return new DegradedHosts(logbook).findings().stream().map(Finding::kind).toList();
    }

    @Test
    void stallIsReportedAtTheThirdCheckAndRecoveryClearsAllFindings() {
        works = false;
        assertEquals(List.of(), kindsAfter(2));
        logbook.append("", DegradedHosts.relieved("a", "b", "an alarm"));
        assertEquals(List.of("host_stalled", "host_relieved"), kindsAfter(1));
        assertFalse(check.canEvaluateRules());
        works = true;
        assertEquals(List.of(), kindsAfter(1));
        assertTrue(check.canEvaluateRules());
    }

    @Test
    void healthyHostHasAFindingForADayAfterAnotherHostTakesOverItsOverdueAlarm() {
        kindsAfter(1);
        logbook.append("", DegradedHosts.relieved("a", "b", "an alarm"));
        assertEquals(List.of("host_relieved"), kindsAfter(8_639));
        assertEquals(List.of(), kindsAfter(1));
    }

    @Test
    void hostCannotEvaluateRulesWhileItsOwnLogbookLags() {
        lagging = List.of("b");
        assertEquals(List.of("logbook_lags"), kindsAfter(3));
        assertTrue(check.canEvaluateRules());
        lagging = List.of("b", "a");
        assertEquals(List.of("logbook_lags"), kindsAfter(3));
        assertFalse(check.canEvaluateRules());
    }

    @ParameterizedTest
    @CsvSource({"ALARM, false, a", "FEED, false, a", "NOTIFY, true, b", "LOGBOOK, true, a"})
    void stalledComponentDisablesOnlyTheTasksThatDependOnIt(Part part, boolean judges, String sweeper) {
        logbooks.view("a", "b");
        logbooks.settle();
        SelfCheck stalled = new SelfCheck(logbook, Map.of(part, () -> false), List::of);
        for (int i = 0; i < 3; i++) {
            stalled.run();
        }
        assertEquals(judges, stalled.canEvaluateRules());
        for (String host : List.of("a", "b")) {
            assertEquals(host.equals(sweeper), new DegradedHosts(logbook).sweeps(logbooks.host(host).roster()), host);
        }
    }
}
