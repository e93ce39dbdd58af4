package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.domain.health.Finding;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** A freezer with the probe p1 on host b and p2 on host c. Each test begins at 03:01. */
@FullTier
class PairAlarmTest extends FreezerScenario {
    private static final String MISSING = "freezer has lost a probe, whose id is p1: "
            + "repair it, give a new probe the same name, or remove it with peer name p1 --undo";

    @BeforeEach
    void install() throws RuleException {
        List.of("p1", "p2").forEach(id -> names.give(id, "freezer"));
        reads("p1", -20);
        reads("p2", -21);
        g.add("* above -15 for 5m");
        g.run(MINUTE);
    }

    private void reads(String probe, double value) {
        g.reports(probe.equals("p2") ? "c" : "b", probe, Rule.TEMPERATURE, value);
    }

    private void assertStoppingRaisesAlarm(String probe) {
        g.stops(probe);
        assertSentOnlyAfter(5 * MINUTE, "raised");
    }

    private void loseP1() throws RuleException {
        assertStoppingRaisesAlarm("p1");
        g.run(MINUTE);
        acknowledge();
        assertSentStates("cleared");
    }

    private void assertRoles(String roles) {
        assertEquals(roles, new TreeMap<>(g.member("a").watcher.roles(g.member("a").now())).values().toString());
    }

    private List<String> findings() {
        return g.member("a").watcher.groupFindings(id -> true, g.member("a").now()).stream().map(Finding::line).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void coldProbeOnAFailedHostDoesNotBlockTheOtherProbesAllClear(boolean isRetired) throws RuleException {
        g.kill("b");
        assertSentOnlyAfter(2 * MINUTE, "raised");
        if (isRetired) {
            g.ask((desk, now) -> desk.retire("b", false, now));
            assertSentStates("cleared");
        }
        reads("p2", -12);
        assertSentOnlyAfter(5 * MINUTE, "raised");
        reads("p2", -21);
        assertSentOnlyAfter(5 * MINUTE, "cleared");
        assertFalse(last().unresolved(), last().text());
        assertRoles(isRetired ? "[GONE, LIVING]" : "[SILENT, LIVING]");
    }

    @Test
    void ifBothProbesFailEachRaisesASilenceAlarmThatStaysOpenAfterAcknowledgement() throws RuleException {
        assertStoppingRaisesAlarm("p1");
        assertEquals("freezer (p1) has been silent since 03:01; it was last at -20 °C (silence limit 5 min). "
                + "The other probe still watches", last().text());
        assertStoppingRaisesAlarm("p2");
        assertEquals("freezer (p2) has been silent since 03:06; it was last at -21 °C (silence limit 5 min). "
                + "No other probe reports, so freezer is unwatched", last().text());
        acknowledge();
        g.run(MINUTE);
        restartAll();
        assertNothingSentFor(15 * MINUTE);
        assertRoles("[SILENT, SILENT]");
        reads("p1", -20);
        g.run(20 * SECOND);
        reads("p2", -20);
        assertSentStates("cleared", "cleared");
        assertFalse(last().unresolved(), "the one that returns a moment later was not given up");
    }

    @Test
    void secondProbeWarmingRenewsAnAcknowledgedAlarmWithTheOriginalStartTime() throws RuleException {
        reads("p1", -11);
        g.run(6 * MINUTE);
        assertSent("raised: freezer (p1) is at -11 °C, above -15 °C since 03:01; its probe p2 is at -21 °C");
        acknowledge();
        g.run(MINUTE);
        reads("p2", -13);
        g.run(5 * MINUTE);
        assertSent("cleared: The alarm for freezer has ended after 12 min without an all-clear: another of its probes is bad too, "
                + "so a new alarm follows", "raised: freezer (p1) is at -11 °C, above -15 °C since 03:01; its probe p2 is at -13 °C");
        reads("p1", -20);
        g.run(MINUTE);
        reads("p2", -21);
        g.run(5 * MINUTE);
        assertSent("cleared: freezer (p2) is back at -21 °C after 13 min above -15 °C; the worst was -11 °C; its probe p1 is at -20 °C");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void alarmDelayContinuesAcrossProbesUnlessBothAreInRangeInBetween(boolean areBothGoodBetween) {
        reads("p1", -12);
        g.run(2 * MINUTE);
        reads(areBothGoodBetween ? "p1" : "p2", areBothGoodBetween ? -20 : -12);
        g.run(MINUTE);
        reads("p2", -12);
        reads("p1", -20);
        assertSentOnlyAfter((areBothGoodBetween ? 5 : 2) * MINUTE, "raised");
    }

    @Test
    void acknowledgingAProbeThatFailedWarmEndsItsAlarmsWithoutAnAllClear() throws RuleException {
        reads("p1", -12);
        assertSentOnlyAfter(5 * MINUTE, "raised");
        assertStoppingRaisesAlarm("p1");
        assertNothingSentFor(10 * MINUTE);
        assertEquals("freezer (p1) was at -12 °C, above -15 °C since 03:01; its probe p2 is at -21 °C",
                g.board("a").alarms().get(0).alarm().text());
        acknowledge();
        assertSent("cleared: The alarm for freezer has ended after 20 min without an all-clear: it goes on without p1, "
                + "which was last at -12 °C; its probe p2 is at -21 °C",
                "cleared: The alarm for freezer has ended after 15 min without an all-clear: it goes on without p1");
        restartAll();
        assertNothingSentFor(15 * MINUTE);
        reads("p1", -12);
        assertSentStates("raised");
    }

    @Test
    void acknowledgedFailedProbeIsListedAsAFindingUntilItReportsAgain() throws RuleException {
        loseP1();
        restartAll();
        assertNothingSentFor(15 * MINUTE);
        assertEquals(List.of(MISSING), findings());
        reads("p1", -20);
        assertEquals(List.of(), findings());
        assertStoppingRaisesAlarm("p1");
    }

    @Test
    void failedProbeIsReplacedByANewProbeWithTheSameNameButNotByADoorContact() throws RuleException {
        loseP1();
        names.give("door", "freezer");
        g.reports("b", "door", "door_open", 0);
        g.add("freezer open for 5m");
        assertNothingSentFor(MINUTE);
        assertEquals(List.of(MISSING), findings());
        names.give("p3", "freezer");
        reads("p3", -20);
        assertNothingSentFor(MINUTE);
        assertRoles("[LIVING, GONE, LIVING, LIVING]");
        assertStoppingRaisesAlarm("p3");
    }

    @Test
    void probeThatIsReplacedImmediatelyRaisesNoAlarm() {
        g.stops("p1");
        g.run(SECOND);
        names.give("p3", "freezer");
        reads("p3", -20);
        assertNothingSentFor(10 * MINUTE);
        assertRoles("[GONE, LIVING, LIVING]");
    }

    @Test
    void lostProbeRemovedFromItsPairIsMonitoredOnlyAfterItReportsAgain() throws RuleException {
        loseP1();
        names.give("p1", null);
        assertNothingSentFor(15 * MINUTE);
        restartAll();
        assertNothingSentFor(15 * MINUTE);
        assertRoles("[GONE, LIVING]");
        reads("p1", -20);
        assertStoppingRaisesAlarm("p1");
    }

    @Test
    void lostProbeRemovedFromItsPairIsListedAsUnmonitoredOnlyAfterItReports() throws RuleException {
        g.ask((desk, now) -> desk.put("1", "freezer above -15 for 5m", null, now));
        loseP1();
        names.give("p1", null);
        g.run(MINUTE);
        restartAll();
        g.run(MINUTE);
        assertEquals(List.of(), g.board("a").unwatched());
        reads("p1", -20);
        assertEquals(List.of("p1"), g.board("a").unwatched());
    }

    @Test
    void sensorLeftWithOnlyAnAcknowledgedFailedProbeRaisesASilenceAlarm() throws RuleException {
        loseP1();
        names.give("p2", null);
        g.run(MINUTE);
        assertSent("raised: freezer has been silent since 03:01; it was last at -20 °C (silence limit 5 min)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void alarmThatArrivesBeforeItsReadingsAfterAPartitionStaysOpen(boolean isGivenUp) throws RuleException {
        g.cut(List.of("a", "c"), List.of("b"));
        g.run(3 * MINUTE);
        if (isGivenUp) {
            g.ask((desk, now) -> desk.acknowledge("b", "", Double.NaN, now));
        }
        g.run(MINUTE);
        reads("p1", -12);
        g.run(10 * MINUTE);
        g.merge("a", "b", "c");
        g.run(10 * MINUTE);
        assertEquals(List.of(Notice.State.RAISED),
                g.received.stream().filter(message -> message.rule().contains("above")).map(Notice::state).toList());
    }

    @Test
    void silenceAlarmDoesNotSayThatTheOtherProbeStillMonitorsIfBothHaveStopped() throws RuleException {
        g.add("freezer silent for 20m");
        g.stops("p1");
        g.run(10 * MINUTE);
        g.stops("p2");
        assertSentOnlyAfter(10 * MINUTE, "raised");
        assertFalse(last().text().contains("still watches"), last().text());
        names.give("p3", "freezer");
        reads("p3", -20);
        g.run(MINUTE);
        assertSent("cleared: freezer reports again after 20 min of silence");
    }

    @Test
    void silenceAlarmOfADoorContactDoesNotMentionTheTemperatureProbes() throws RuleException {
        names.give("door", "freezer");
        g.reports("b", "door", "door_open", 0);
        g.add("freezer open for 5m");
        g.run(MINUTE);
        assertStoppingRaisesAlarm("door");
        assertFalse(last().text().contains("other probe"), last().text());
        acknowledge();
        assertNothingSentFor(10 * MINUTE);
    }

    @Test
    void acknowledgingAFailedProbeEndsItsAlarmEvenIfABatteryRuleHasNoOtherProbeToMonitor() throws RuleException {
        g.record("b", "p1", g.wall("b"), "battery_pct", 80);
        g.add("freezer battery_pct below 10 for 5m");
        for (int i = 0; i < 6; i++) {
            g.run(10 * SECOND);
            g.record("b", "p1", g.wall("b"), "battery_pct", 80);
        }
        loseP1();
        assertNothingSentFor(15 * MINUTE);
        assertRoles("[LOST, LIVING]");
    }

    @Test
    void silenceRuleRaisesAnAlarmForEachProbeOfAPair() throws RuleException {
        g.add("freezer silent for 5m");
        loseP1();
        assertStoppingRaisesAlarm("p2");
        acknowledge();
        assertNothingSentFor(15 * MINUTE);
        assertRoles("[LOST, SILENT]");
    }

    @Test
    void varyingValuesOfOneProbeDoNotClearTheStuckValueAlarmOfTheOtherProbe() throws RuleException {
        reads("p1", -19);
        g.add("freezer unchanged for 3m");
        for (int minute = 0; minute < 8; minute++) {
            reads("p2", -22 - minute);
            g.run(MINUTE);
        }
        assertSentStates("raised");
        reads("p1", -20);
        assertSentStates("cleared");
    }

    @Test
    void acknowledgingAFailedHostMarksItsProbeAsLostAndRetiringTheHostMarksItAsGone() throws RuleException {
        g.kill("b");
        assertSentOnlyAfter(2 * MINUTE, "raised");
        g.ask((desk, now) -> desk.acknowledge("b", "", Double.NaN, now));
        assertRoles("[LOST, LIVING]");
        g.ask((desk, now) -> desk.retire("b", false, now));
        assertRoles("[GONE, LIVING]");
    }

    @Test
    void acknowledgingAThawOrAnotherSensorDoesNotMarkASilentProbeLost() throws RuleException {
        reads("fridge", -20);
        reads("p1", -12);
        assertSentOnlyAfter(5 * MINUTE, "raised");
        assertStoppingRaisesAlarm("fridge");
        g.stops("p1");
        g.run(2 * MINUTE);
        acknowledge();
        g.ask((desk, now) -> desk.acknowledge("fridge", "", Double.NaN, now));
        assertRoles("[SILENT, SILENT, LIVING]");
    }

    @Test
    void ifBothProbesAreSilentANewProbeReplacesOnlyTheProbeOnTheSameHost() {
        assertStoppingRaisesAlarm("p1");
        assertStoppingRaisesAlarm("p2");
        names.give("p3", "freezer");
        reads("p3", -20);
        g.run(MINUTE);
        assertRoles("[GONE, SILENT, LIVING]");
    }

    @Test
    void lastProbeThatFailsAfterOneGoodReadingGetsNoAllClear() throws RuleException {
        reads("p1", -5);
        assertSentOnlyAfter(5 * MINUTE, "raised");
        assertStoppingRaisesAlarm("p1");
        acknowledge();
        assertSentStates("cleared", "cleared");
        g.run(10 * MINUTE);
        reads("p2", -12);
        assertSentOnlyAfter(5 * MINUTE, "raised");
        reads("p2", -21);
        assertStoppingRaisesAlarm("p2");
        assertNothingSentFor(10 * MINUTE);
    }

    @Test
    void acknowledgingAFailedColdProbeDoesNotPreventTheAllClearOfTheRecoveringProbe() throws RuleException {
        assertStoppingRaisesAlarm("p1");
        reads("p2", -12);
        assertSentOnlyAfter(5 * MINUTE, "raised");
        reads("p2", -21);
        g.run(MINUTE);
        acknowledge();
        assertSentStates("cleared");
        assertSentOnlyAfter(4 * MINUTE, "cleared");
        assertFalse(last().unresolved(), last().text());
    }
}
