package sensornet.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.internal.quantity.TemperatureScale;
import sensornet.logbook.Edit;

/** Changes the limit of only Freezer 1 under the rule {@code Freezer* outside -30..-15}. */
@FullTier
class PatternSplitTest {
    private static final String PATTERN = "Freezer* outside -30..-15";

    private final CommandLab lab = new CommandLab();

    private String change(String condition) {
        return lab.editForOne(PATTERN, "Freezer* " + condition, "lab1");
    }

    @Test
    void aStricterLimitOnlyAddsARule() {
        assertEquals("Freezer 1 has this limit already.", change("outside -30..-15"));
        change("outside -30..-18");
        assertEquals(List.of(PATTERN, "Vaccines outside -30..-15", "\"Freezer 1\" outside -30..-18"), lab.rules());
    }

    @Test
    void aLimitThatWasOnlyConvertedToFahrenheitIsNoWider() {
        lab.edit("1", "Freezer* outside -30.1..-15.3");
        lab.alarm((desk, now) -> desk.putForOne("1", "Freezer* outside -22.18..0", "lab1", TemperatureScale.F, now));
        lab.alarm((desk, now) -> desk.putForOne("1", "Freezer* outside -10..4.46", "lab2", TemperatureScale.F, now));
        assertEquals("Freezer* outside -30.1..-15.3", lab.rules().get(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"outside -30..-10", "outside -30..-18 for 1h", "below -25", "outside -30..-18 during 12:00-13:00 UTC"})
    void aWiderLimitGivesEachSensorItsOwnRule(String condition) {
        assertTrue(change(condition).contains("later get no limit"));
        lab.name("Freezer 2", "Seeds");
        List.of("lab1", "lab2", "lab2-2").forEach(probe -> lab.reads(probe, -12));
        assertEquals(List.of("lab2", "lab2-2"), lab.raised());
    }

    @Test
    void aStricterLimitForOtherRecipientsSplitsThePattern() {
        assertTrue(change("outside -30..-18 to ops").contains("later get no limit"));
    }

    @Test
    void anOpenAlarmPreventsOnlyTheSplit() {
        lab.reads("lab2", 0);
        lab.raised();
        assertTrue(assertThrows(IllegalArgumentException.class, () -> change("outside -30..-10")).getMessage().contains("open alarm"));
        change("outside -30..-18");
        assertEquals(3, lab.rules().size());
    }

    @Test
    void theSplitRespectsTheLimitOnRules() {
        List<Edit> fillers = IntStream.range(0, AlarmDesk.MAX_RULES - 3).mapToObj(n -> Edit.put("rule", "x above " + n, Map.of())).toList();
        lab.alarm((desk, now) -> new AlarmDesk.Accepted(fillers, ""));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> change("outside -30..-10")).getMessage().contains("limit of 500"));
        lab.remove("x above 0");
        change("outside -30..-10");
        assertEquals(AlarmDesk.MAX_RULES, lab.rules().size());
    }
}
