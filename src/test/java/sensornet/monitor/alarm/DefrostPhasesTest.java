package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.monitor.alarm.rule.RuleException;

/** Tests which order of cold and warm phases ends a defrost, and the manual's advice for work that a defrost does not suit. */
@FullTier
class DefrostPhasesTest extends DefrostScenario {
    @ParameterizedTest
    @ValueSource(strings = {"freezer outside 2..8 for 10m", "freezer above 8 for 10m;freezer below 2 for 10m"})
    void briefColdDipBeforeTheWarmPhaseDoesNotEndADefrost(String rules) throws RuleException {
        useRules(5, rules.split(";"));
        defrost("freezer", "24h");
        for (int cycle = 0; cycle < 2; cycle++) {
            reads(1.8, 2 * MINUTE);
            reads(5, 20 * MINUTE);
        }
        reads(15, HOUR);
        g.freeze("a", "b", "c");
        g.start("a", "b", "c");
        reads(15, HOUR);
        reads(5, 0);
        assertSnoozeEndsAfter(5 * MINUTE, RECOVERED);
    }

    @ParameterizedTest
    @CsvSource({"freezer outside 2..8 for 10m, 5", "freezer outside 2..8 for 10m, 15",
        "freezer above 8 for 10m;freezer below 2 for 10m, 5", "freezer above 8 for 10m;freezer below 2 for 10m, 15"})
    void fridgeThatStartsADefrostTooColdCanWarmUpWithoutAnAlarm(String rules, int icedMinutes) throws RuleException {
        useRules(5, rules.split(";"));
        reads(-1, icedMinutes * MINUTE);
        defrost("freezer", "24h");
        reads(-1, MINUTE);
        told.clear();
        reads(5, 3 * MINUTE);
        reads(15, 2 * HOUR);
        assertSnoozed("freezer");
        assertEquals(List.of(), told.stream().filter(message -> !message.endsWith("cleared")).toList());
        reads(5, 6 * MINUTE);
        assertNothingSnoozed();
    }

    @Test
    void defrostEndsOnceATooColdFridgeStaysBackInRange() throws RuleException {
        useRules(5, "freezer outside 2..8 for 10m");
        reads(-1, 15 * MINUTE);
        defrost("freezer", "24h");
        reads(5, 6 * MINUTE);
        assertNothingSnoozed();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void freezingAfterTheWarmPhaseRaisesAnAlarmDespiteAnEarlierColdDip(boolean isSwitchedOff) throws RuleException {
        useRules(5, "freezer outside 2..8 for 10m");
        defrost("freezer", "24h");
        reads(1.8, 2 * MINUTE);
        reads(5, 10 * MINUTE);
        if (isSwitchedOff) {
            pauses(HOUR);
        } else {
            reads(15, 5 * MINUTE);
        }
        reads(5, 20 * MINUTE);
        assertSnoozed("freezer");
        reads(-4, MINUTE);
        assertNothingSnoozed();
        told.clear();
        g.run(9 * MINUTE);
        assertSent("phone: raised", "siren: raised");
    }

    @Test
    void defrostEndsWhenAnIncubatorCoolsAndThenOverheats() throws RuleException {
        useRules(37, "freezer outside 36..38 for 10m");
        defrost("freezer", "24h");
        reads(30, MINUTE);
        reads(90, MINUTE);
        assertNothingSnoozed();
    }

    @Test
    void plainSnoozeSuppressesAlarmsThroughoutAnIncubatorsHeatCycle() throws RuleException {
        useRules(37, "freezer outside 36..38 for 10m");
        g.ask((desk, now) -> desk.snooze("freezer", "8h", "", now));
        reads(30, 15 * MINUTE);
        reads(90, 4 * HOUR);
        reads(30, HOUR);
        reads(37, 4 * HOUR);
        assertNothingSent();
    }

    @Test
    void hourlyDoorOpeningsProlongADefrostAndEndingItManuallyRestoresAlarms() throws RuleException {
        defrost("freezer", "24h");
        for (int opening = 0; opening < 8; opening++) {
            reads(-10, MINUTE);
            reads(-20, HOUR);
        }
        assertSnoozed("freezer");
        g.ask((desk, now) -> desk.snooze("freezer", "0", "", now));
        reads(-5, 10 * MINUTE);
        assertSent("phone: raised", "siren: raised");
    }
}
