package sensornet.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static sensornet.alarm.AlarmGroup.MINUTE;
import static sensornet.alarm.AlarmGroup.SECOND;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.internal.health.Finding;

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

    private void dies(String probe) {
        g.stops(probe);
        after(5 * MINUTE, "raised");
    }

    private void loseP1() throws RuleException {
        dies("p1");
        g.run(MINUTE);
        acknowledge();
        heard("cleared");
    }

    private void rolesAre(String roles) {
        assertEquals(roles, new TreeMap<>(g.member("a").watcher.roles(g.member("a").now())).values().toString());
    }

    private List<String> findings() {
        return g.member("a").watcher.groupFindings(id -> true, g.member("a").now()).stream().map(Finding::line).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProbeThatDiedColdWithItsHostHoldsNoAlarm(boolean isRetired) throws RuleException {
        g.kill("b");
        after(2 * MINUTE, "raised");
        if (isRetired) {
            g.ask((desk, now) -> desk.retire("b", false, now));
            heard("cleared");
        }
        reads("p2", -12);
        after(5 * MINUTE, "raised");
        reads("p2", -21);
        after(5 * MINUTE, "cleared");
        assertFalse(last().unresolved(), last().text());
        rolesAre(isRetired ? "[GONE, LIVING]" : "[SILENT, LIVING]");
    }

    @Test
    void theSecondDeathRingsOnceAndNobodyCanGiveUpTheLastProbe() throws RuleException {
        dies("p1");
        assertEquals("freezer (p1) has been silent since 03:01; it was last at -20 °C (silence limit 5 min). "
                + "The other probe still watches", last().text());
        dies("p2");
        assertEquals("freezer (p2) has been silent since 03:06; it was last at -21 °C (silence limit 5 min). "
                + "No other probe reports, so freezer is unwatched", last().text());
        acknowledge();
        g.run(MINUTE);
        restartAll();
        after(15 * MINUTE);
        rolesAre("[SILENT, SILENT]");
        reads("p1", -20);
        g.run(20 * SECOND);
        reads("p2", -20);
        heard("cleared", "cleared");
        assertFalse(last().unresolved(), "the one that returns a moment later was not given up");
    }

    @Test
    void aProbeThatFollowsIsTheSameThaw() throws RuleException {
        reads("p1", -11);
        g.run(6 * MINUTE);
        hears("raised: freezer (p1) is at -11 °C, above -15 °C since 03:01; its probe p2 is at -21 °C");
        acknowledge();
        g.run(MINUTE);
        reads("p2", -13);
        g.run(5 * MINUTE);
        hears("cleared: The alarm for freezer has ended after 12 min without an all-clear: another of its probes is bad too, "
                + "so a new alarm follows", "raised: freezer (p1) is at -11 °C, above -15 °C since 03:01; its probe p2 is at -13 °C");
        reads("p1", -20);
        g.run(MINUTE);
        reads("p2", -21);
        g.run(5 * MINUTE);
        hears("cleared: freezer (p2) is back at -21 °C after 13 min above -15 °C; the worst was -11 °C; its probe p1 is at -20 °C");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theDelayRunsOnIfOneProbeTakesOverFromTheOther(boolean areBothGoodBetween) {
        reads("p1", -12);
        g.run(2 * MINUTE);
        reads(areBothGoodBetween ? "p1" : "p2", areBothGoodBetween ? -20 : -12);
        g.run(MINUTE);
        reads("p2", -12);
        reads("p1", -20);
        after((areBothGoodBetween ? 5 : 2) * MINUTE, "raised");
    }

    @Test
    void givingUpAWarmProbeIsNoAllClear() throws RuleException {
        reads("p1", -12);
        after(5 * MINUTE, "raised");
        dies("p1");
        after(10 * MINUTE);
        assertEquals("freezer (p1) was at -12 °C, above -15 °C since 03:01; its probe p2 is at -21 °C",
                g.board("a").alarms().get(0).alarm().text());
        acknowledge();
        hears("cleared: The alarm for freezer has ended after 20 min without an all-clear: it goes on without p1, "
                + "which was last at -12 °C; its probe p2 is at -21 °C",
                "cleared: The alarm for freezer has ended after 15 min without an all-clear: it goes on without p1");
        restartAll();
        after(15 * MINUTE);
        reads("p1", -12);
        heard("raised");
    }

    @Test
    void aLostProbeIsMissedUntilItReturns() throws RuleException {
        loseP1();
        restartAll();
        after(15 * MINUTE);
        assertEquals(List.of(MISSING), findings());
        reads("p1", -20);
        assertEquals(List.of(), findings());
        dies("p1");
    }

    @Test
    void aNewProbeTakesThePlaceOfTheLostOneButADoorContactDoesNot() throws RuleException {
        loseP1();
        names.give("door", "freezer");
        g.reports("b", "door", "door_open", 0);
        g.add("freezer open for 5m");
        after(MINUTE);
        assertEquals(List.of(MISSING), findings());
        names.give("p3", "freezer");
        reads("p3", -20);
        after(MINUTE);
        rolesAre("[LIVING, GONE, LIVING, LIVING]");
        dies("p3");
    }

    @Test
    void aProbeThatIsSwappedAtOnceRingsNobody() {
        g.stops("p1");
        g.run(SECOND);
        names.give("p3", "freezer");
        reads("p3", -20);
        after(10 * MINUTE);
        rolesAre("[GONE, LIVING, LIVING]");
    }

    @Test
    void aLostProbeThatIsSeparatedRingsOnlyAfterItHasReportedAgain() throws RuleException {
        loseP1();
        names.give("p1", null);
        after(15 * MINUTE);
        restartAll();
        after(15 * MINUTE);
        rolesAre("[GONE, LIVING]");
        reads("p1", -20);
        dies("p1");
    }

    @Test
    void aSeparatedProbeThatNoRuleNamesIsOnlyListedOnceItReportsAgain() throws RuleException {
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
    void aFreezerThatIsLeftWithItsLostProbeRings() throws RuleException {
        loseP1();
        names.give("p2", null);
        g.run(MINUTE);
        hears("raised: freezer has been silent since 03:01; it was last at -20 °C (silence limit 5 min)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAlarmThatCrossesAHealedCutBeforeItsRowsStaysOpen(boolean isGivenUp) throws RuleException {
        g.cut(List.of("a", "c"), List.of("b"));
        g.run(3 * MINUTE);
        if (isGivenUp) {
            g.ask((desk, now) -> desk.acknowledge("b", "", now));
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
    void aLongSilenceLimitDoesNotMakeADeadProbeWatchOrKeepItsPlace() throws RuleException {
        g.add("freezer silent for 20m");
        g.stops("p1");
        g.run(10 * MINUTE);
        g.stops("p2");
        after(10 * MINUTE, "raised");
        assertFalse(last().text().contains("still watches"), last().text());
        names.give("p3", "freezer");
        reads("p3", -20);
        g.run(MINUTE);
        hears("cleared: freezer reports again after 20 min of silence");
    }

    @Test
    void aSilentDoorContactSaysNothingOfTheThermometers() throws RuleException {
        names.give("door", "freezer");
        g.reports("b", "door", "door_open", 0);
        g.add("freezer open for 5m");
        g.run(MINUTE);
        dies("door");
        assertFalse(last().text().contains("other probe"), last().text());
        acknowledge();
        after(10 * MINUTE);
    }

    @Test
    void aBatteryThatOnlyTheDeadProbeHadDoesNotKeepIt() throws RuleException {
        g.record("b", "p1", g.wall("b"), "battery_pct", 80);
        g.add("freezer battery_pct below 10 for 5m");
        for (int i = 0; i < 6; i++) {
            g.run(10 * SECOND);
            g.record("b", "p1", g.wall("b"), "battery_pct", 80);
        }
        loseP1();
        after(15 * MINUTE);
        rolesAre("[LOST, LIVING]");
    }

    @Test
    void aRuleAboutSilenceRingsForEachProbeToo() throws RuleException {
        g.add("freezer silent for 5m");
        loseP1();
        dies("p2");
        acknowledge();
        after(15 * MINUTE);
        rolesAre("[LOST, SILENT]");
    }

    @Test
    void aProbeThatChangesDoesNotClearTheOneThatIsStuck() throws RuleException {
        reads("p1", -19);
        g.add("freezer unchanged for 3m");
        for (int minute = 0; minute < 8; minute++) {
            reads("p2", -22 - minute);
            g.run(MINUTE);
        }
        heard("raised");
        reads("p1", -20);
        heard("cleared");
    }

    @Test
    void acknowledgingItsDeadHostLosesAProbeAndRetiringThatHostEndsTheAdvice() throws RuleException {
        g.kill("b");
        after(2 * MINUTE, "raised");
        g.ask((desk, now) -> desk.acknowledge("b", "", now));
        rolesAre("[LOST, LIVING]");
        g.ask((desk, now) -> desk.retire("b", false, now));
        rolesAre("[GONE, LIVING]");
    }

    @Test
    void acknowledgingAThawOrAnotherSensorGivesNoProbeUp() throws RuleException {
        reads("fridge", -20);
        reads("p1", -12);
        after(5 * MINUTE, "raised");
        dies("fridge");
        g.stops("p1");
        g.run(2 * MINUTE);
        acknowledge();
        g.ask((desk, now) -> desk.acknowledge("fridge", "", now));
        rolesAre("[SILENT, SILENT, LIVING]");
    }

    @Test
    void aNewProbeReplacesTheStoppedOneOnItsOwnHost() {
        dies("p1");
        dies("p2");
        names.give("p3", "freezer");
        reads("p3", -20);
        g.run(MINUTE);
        rolesAre("[GONE, SILENT, LIVING]");
    }

    @Test
    void theLastWordOfTheLastProbeIsNoRecovery() throws RuleException {
        reads("p1", -5);
        after(5 * MINUTE, "raised");
        dies("p1");
        acknowledge();
        heard("cleared", "cleared");
        g.run(10 * MINUTE);
        reads("p2", -12);
        after(5 * MINUTE, "raised");
        reads("p2", -21);
        dies("p2");
        after(10 * MINUTE);
    }

    @Test
    void givingUpAColdProbeDuringARecoveryKeepsTheAllClear() throws RuleException {
        dies("p1");
        reads("p2", -12);
        after(5 * MINUTE, "raised");
        reads("p2", -21);
        g.run(MINUTE);
        acknowledge();
        heard("cleared");
        after(4 * MINUTE, "cleared");
        assertFalse(last().unresolved(), last().text());
    }
}
