package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.monitor.alarm.notice.AlarmBoard;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.SensorNames;
import sensornet.replication.logbook.Edit;

/** Changes the limit of only Freezer 1 under the rule {@code Freezer* outside -30..-15}. */
@FullTier
class PatternSplitTest {
    private static final String PATTERN = "Freezer* outside -30..-15";

    private final CommandLab lab = new CommandLab();

    private String change(String condition) {
        return lab.editForOne(PATTERN, "Freezer* " + condition, "lab1");
    }

    @Test
    void stricterLimitForOneSensorAddsARuleAndKeepsThePatternRule() {
        assertEquals("Freezer 1 has this limit already.", change("outside -30..-15"));
        change("outside -30..-18");
        assertEquals(List.of(PATTERN, "Vaccines outside -30..-15", "\"Freezer 1\" outside -30..-18"), lab.rules());
    }

    @Test
    void narrowerRangeInFahrenheitThatKeepsOneLimitDoesNotSplitThePatternRule() {
        lab.edit("1", "Freezer* outside -30.1..-15.3");
        lab.alarm((desk, now) -> desk.putForOne("1", "Freezer* outside -22.18..0", "lab1", TemperatureScale.F, now));
        lab.alarm((desk, now) -> desk.putForOne("1", "Freezer* outside -10..4.46", "lab2", TemperatureScale.F, now));
        assertEquals("Freezer* outside -30.1..-15.3", lab.rules().get(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"outside -30..-10", "outside -30..-18 for 1h", "below -25", "outside -30..-18 during 12:00-13:00 UTC"})
    void widerLimitForOneSensorSplitsThePatternAndKeepsTheOtherSensorsLimits(String condition) {
        assertThat(change(condition)).contains("later will not get this limit");
        lab.name("Freezer 2", "Seeds");
        List.of("lab1", "lab2", "lab2-2").forEach(probe -> lab.reads(probe, -12));
        assertEquals(List.of("lab2", "lab2-2"), lab.raised());
    }

    @Test
    void givingOneSensorAStricterLimitAndOtherRecipientsSplitsThePatternRule() {
        assertThat(change("outside -30..-18 to ops")).contains("later will not get this limit");
    }

    @Test
    void openAlarmOfAnotherSensorBlocksAPatternSplitButNotAStricterLimit() {
        lab.reads("lab1", 0);
        lab.reads("lab2", 0);
        lab.raised();
        String refusal = assertThrows(IllegalArgumentException.class, () -> change("outside -30..-10")).getMessage();
        assertTrue(refusal.contains("open alarm for Freezer 2, which"), refusal);
        change("outside -30..-18");
        assertEquals(3, lab.rules().size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"outside -30..-10", "outside -30..-15 for 1h", "temperature_c above -10"})
    void alarmThatStillAppliesAfterASplitKeepsItsIdAndAcknowledgement(String condition) {
        String id = raiseAndAcknowledge();
        change(condition);
        lab.group.kill("lab1");
        lab.group.start("lab1");
        assertEquals(List.of("lab1"), lab.raised());
        assertEquals(id, onlyAlarm().alarm().id());
        assertEquals("\"Freezer 1\" " + condition, onlyAlarm().alarm().source().rule());
        assertEquals("anna", onlyAlarm().acknowledgement().author());
        assertEquals(List.of(), lab.group.news());
    }

    @Test
    void alarmOfATwoProbeSensorStaysOpenWhenTheLimitIsChangedViaTheOtherProbe() {
        lab.name("lab1-3", "Freezer 1");
        lab.raised();
        String id = raiseAndAcknowledge();
        lab.editForOne(PATTERN, "Freezer* above -10", "lab1-3");
        assertEquals(List.of("lab1"), lab.raised());
        assertEquals(id, onlyAlarm().alarm().id());
    }

    @ParameterizedTest
    @ValueSource(strings = {"outside -30..5", "probe_c outside -30..-15"})
    void splitEndsAnAlarmThatNoLongerAppliesAndKeepsOtherSensorsMonitored(String condition) {
        raiseAndAcknowledge();
        lab.group.record("lab1", "lab1", lab.group.wall("lab1"), "probe_c", CommandLab.COLD);
        change(condition);
        List<String> news = lab.group.news();
        assertTrue(news.size() == 1 && news.get(0).contains("without an all-clear: its rule was changed"), news::toString);
        lab.reads("lab2", 0);
        assertThat(lab.raised()).contains("lab2");
    }

    @Test
    void partlyWrittenSplitLeavesTheOtherSensorsMonitored() {
        for (int written = 1; written <= 3; written++) {
            CommandLab crashed = new CommandLab();
            int count = written;
            crashed.alarm((desk, now) -> new AlarmDesk.Accepted(
                    desk.putForOne(PATTERN, "Freezer* above -10", "lab1", null, now).edits().subList(0, count), ""));
            List.of("lab2", "lab2-2").forEach(probe -> crashed.reads(probe, -12));
            assertEquals(List.of("lab2", "lab2-2"), crashed.raised().stream().distinct().toList());
        }
    }

    @Test
    void splitThatArrivesDuringRuleEvaluationKeepsTheOpenAlarm() throws RuleException {
        AlarmGroup group = new AlarmGroup();
        List<Edit> arriving = new ArrayList<>();
        group.names = new SensorNames() {
            /** A step asks for this right after it has read the rules. */
            @Override
            public long version() {
                if (!arriving.isEmpty()) {
                    group.member("lab1").logbook.append("anna", List.copyOf(arriving), outcome -> { });
                    arriving.clear();
                }
                return 0;
            }
        };
        group.start("lab1").reports("lab1", "lab1", Rule.TEMPERATURE, 0);
        group.add("lab* above -15");
        group.run(3 * AlarmGroup.MINUTE);
        assertEquals(1, group.news().size());
        AlarmMember host = group.member("lab1");
        arriving.addAll(new AlarmDesk(host.watcher).putForOne("1", "lab* above -10", "lab1", null, host.now()).edits());
        host.wake();
        group.run(AlarmGroup.MINUTE);
        assertEquals(List.of(), group.news());
        assertEquals("lab1 above -10", group.board("lab1").alarms().get(0).alarm().source().rule());
    }

    @Test
    void splittingAWildcardRuleIntoPerSensorRulesDoesNotDuplicateAnExistingRule() {
        lab.add("Freezer 1 outside -30..-10");
        assertThat(change("outside -30..-10")).contains("later will not get this limit");
        assertEquals(List.of("Vaccines outside -30..-15", "Freezer 1 outside -30..-10", "\"Freezer 2\" outside -30..-15",
                "\"Freezer 3\" outside -30..-15"), lab.rules());
    }

    @Test
    void patternRuleCanBeAddedAgainAfterASplit() {
        change("outside -30..-10");
        lab.add(PATTERN);
        lab.raised();
        assertThat(lab.rules()).contains(PATTERN);
    }

    private String raiseAndAcknowledge() {
        lab.reads("lab1", 0);
        lab.raised();
        lab.alarm((desk, now) -> desk.acknowledge("Freezer 1", "", Double.NaN, now));
        lab.group.news();
        return onlyAlarm().alarm().id();
    }

    private AlarmBoard.Open onlyAlarm() {
        List<AlarmBoard.Open> alarms = lab.group.board(lab.terminal).alarms();
        assertEquals(1, alarms.size(), alarms::toString);
        return alarms.get(0);
    }

    @Test
    void splitIsRefusedIfItWouldExceedTheMaximumNumberOfRules() {
        List<Edit> fillers = IntStream.range(0, AlarmDesk.MAX_RULES - 3).mapToObj(n -> Edit.put("rule", "x above " + n, Map.of())).toList();
        lab.alarm((desk, now) -> new AlarmDesk.Accepted(fillers, ""));
        assertThat(assertThrows(IllegalArgumentException.class, () -> change("outside -30..-10")).getMessage()).contains("limit of 500");
        lab.remove("x above 0");
        change("outside -30..-10");
        assertEquals(AlarmDesk.MAX_RULES, lab.rules().size());
    }
}
