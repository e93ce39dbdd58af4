package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.FullTier;
import sensornet.domain.health.Finding;
import sensornet.monitor.alarm.notice.PresentState;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** A rule's delay spares the phone, and makes nothing green. */
@FullTier
class SensorStatesTest extends FreezerScenario {
    private PresentState state(String name) {
        PresentState state = g.member("a").watcher.states(g.member("a").now()).get(name);
        assertEquals(state, g.member("b").watcher.states(g.member("b").now()).get(name));
        return state;
    }

    private List<String> troubles() {
        return g.member("a").watcher.groupFindings(id -> true, g.member("a").now()).stream()
                .filter(each -> each.severity() == Finding.Severity.TROUBLE).map(each -> each.kind() + ": " + each.line()).toList();
    }

    /** One reading a minute of each, and the last one now. */
    private void everyMinute(int times, double value, String... ids) {
        for (int i = 0; i < times; i++) {
            g.run(MINUTE);
            List.of(ids).forEach(id -> g.record("c", id, g.wall("c"), Rule.TEMPERATURE, value));
            g.settle();
        }
    }

    @ParameterizedTest
    @CsvSource({"above -15 for 90m, , 3", "above -15 for 20m, , 3", "above -15 for 90m, silent for 10m during Sat UTC, 3",
        "above -15 for 90m, silent for 10m, 10"})
    void sensorCountsAsSilentAfterThreeIntervalsUnlessASilenceRuleApplies(String limit, String silence, long minutes) throws RuleException {
        g.reports("other", 1);
        everyMinute(5, -20, "freezer");
        g.add("freezer " + limit);
        if (silence != null) {
            g.add("freezer " + silence);
        }
        g.run(minutes * MINUTE - SECOND);
        assertEquals(PresentState.OK, state("freezer"));
        assertEquals(1, g.board("a").withinLimits());
        g.run(2 * SECOND);
        assertEquals(0, g.board("a").withinLimits());
        assertEquals(minutes == 3 ? PresentState.SILENT : PresentState.ALARM, state("freezer"));
        assertEquals(minutes == 3
                ? List.of("sensor_quiet: silent, and therefore not monitored: freezer: check the power, cable or radio link")
                : List.of(), troubles());
        assertEquals(minutes == 3 ? 0 : 1, g.news().size());
        assertEquals(minutes * MINUTE, g.member("a").watcher.silenceLimit("freezer"), "a chart finds its gaps alike");
    }

    @Test
    void excursionWithinTheAlarmDelayIsAFindingButSendsNoMessage() throws RuleException {
        everyMinute(5, -20, "p2");
        names.give("p2", "Freezer 2");
        g.add("p2 above -15 for 20m");
        g.add("p2 above -10 for 2h");
        everyMinute(7, -4, "p2");
        assertEquals(PresentState.PAST_LIMIT, state("Freezer 2"));
        assertEquals(List.of("past_limit: Freezer 2 is at -4 °C, above -15 °C for 6 min; alarm in 14 min"), troubles());
        assertEquals(0, g.board("a").withinLimits());
        assertNothingSent();

        everyMinute(14, -4, "p2");
        assertSentStates("raised");
        assertEquals(PresentState.ALARM, state("Freezer 2"));
        assertEquals(List.of(), troubles(), "its alarm says it");
    }

    @Test
    void stateIsOkAsSoonAsTheValueReturnsToRangeDuringTheAlarmDelay() throws RuleException {
        everyMinute(3, -20, "freezer");
        g.add("freezer above -15 for 20m");
        everyMinute(2, -4, "freezer");
        everyMinute(1, -20, "freezer");
        assertEquals(PresentState.OK, state("freezer"));
        assertEquals(List.of(), troubles());
    }

    @Test
    void pastLimitFindingCountsDownToTheEndOfASnoozeAndMentionsALaterSilence() throws RuleException {
        g.reports("other", 1);
        everyMinute(3, -20, "freezer");
        g.add("freezer above -15 for 20m");
        everyMinute(2, -4, "freezer");
        g.ask((desk, now) -> desk.snooze("freezer", "2h", "", now));
        assertTrue(troubles().get(0).endsWith("for 1 min; alarm in 2 h"), troubles()::toString);
        g.run(4 * MINUTE);
        assertEquals(PresentState.PAST_LIMIT, state("freezer"));
        assertEquals("past_limit: freezer was at -4 °C, above -15 °C, and has been silent since 03:05", troubles().get(0));
        assertEquals(2, troubles().size(), "it is snoozed, and not quiet once more");
    }

    private List<String> unplanned() {
        return g.member("a").watcher.groupFindings(id -> true, g.member("a").now()).stream()
                .filter(each -> each.severity() != Finding.Severity.ADVICE && each.maintenance().isEmpty()).map(Finding::kind).toList();
    }

    @Test
    void defrostMarksSilenceAndThawAsMaintenanceButNotALowBattery() throws RuleException {
        g.reports("other", 1);
        everyMinute(3, -20, "freezer");
        g.add("freezer above -15 for 20m");
        g.ask((desk, now) -> desk.defrost("freezer", "8h", "", now));
        g.run(4 * MINUTE);
        assertEquals(List.of(PresentState.SILENT, List.of()), List.of(state("freezer"), unplanned()));
        everyMinute(2, -4, "freezer");
        assertEquals(List.of(PresentState.PAST_LIMIT, List.of()), List.of(state("freezer"), unplanned()));
        everyMinute(25, -4, "freezer");
        assertEquals(List.of(PresentState.ALARM, List.of()), List.of(state("freezer"), unplanned()));

        g.record("c", "freezer", g.wall("c"), "battery_pct", 5);
        g.add("freezer battery_pct below 10");
        g.run(SECOND);
        assertEquals(List.of("alarm_limit"), unplanned());
    }

    @Test
    void defrostMarksAnAlreadySentAlarmAsMaintenanceButAPlainSnoozeDoesNot() throws RuleException {
        everyMinute(3, -20, "freezer");
        g.add("freezer above -15");
        everyMinute(2, -4, "freezer");
        assertSentStates("raised");
        g.ask((desk, now) -> desk.snooze("freezer", "2h", "", now));
        assertEquals(List.of("alarm_limit", "snoozed"), unplanned());
        g.ask((desk, now) -> desk.defrost("freezer", "8h", "", now));
        assertEquals(List.of(), unplanned());
    }

    @Test
    void pastLimitFindingsListTheWorstSensorFirstEvenIfItHasAnotherAlarm() throws RuleException {
        everyMinute(3, -20, "f1", "f2");
        g.add("f* above -15 for 20m");
        g.add("f2 unchanged for 1m");
        everyMinute(1, -14, "f1");
        for (int i = 0; i < 3; i++) {
            g.record("c", "f1", g.wall("c"), Rule.TEMPERATURE, -14);
            everyMinute(1, 6, "f2");
        }
        assertEquals(PresentState.ALARM, state("f2"));
        assertEquals(List.of("past_limit: f2", "past_limit: f1"), troubles().stream().map(line -> line.substring(0, 14)).toList());
    }

    @Test
    void doorContactThatReportsOnlyChangesIsStillOkAfterFourMinutesWithoutAReading() throws RuleException {
        g.reports("other", 1);
        for (int i = 1; i <= 4; i++) {
            g.run(5 * SECOND);
            g.record("c", "hall", g.wall("c"), "door_open", i % 2);
            g.settle();
        }
        g.add("hall door_open above 0 for 5m");
        g.run(4 * MINUTE);
        assertEquals(PresentState.OK, state("hall"));
        assertEquals(List.of(), troubles());
    }

    @Test
    void pastLimitFindingDisappearsOnceTheSilenceAlarmIsRaised() throws RuleException {
        g.reports("other", 1);
        everyMinute(3, -20, "freezer");
        g.add("freezer above -15 for 2h");
        everyMinute(2, -4, "freezer");
        g.run(61 * MINUTE);
        assertSentStates("raised");
        assertEquals(List.of(), troubles(), "its alarm says that it is silent");
    }

    @Test
    void valuePastALimitIsOkOutsideTheHoursOfTheRule() throws RuleException {
        everyMinute(3, 6, "freezer");
        g.add("freezer above -15 for 20m during Sat UTC");
        assertEquals(PresentState.OK, state("freezer"));
    }

    @Test
    void sensorWithTwoProbesIsSilentOnlyWhenBothStop() throws RuleException {
        everyMinute(1, -20, "top", "bottom");
        names.give("top", "freezer");
        names.give("bottom", "freezer");
        g.add("freezer above -15 for 20m");
        everyMinute(4, -20, "top", "bottom");
        everyMinute(4, -20, "top");
        assertEquals(PresentState.OK, state("freezer"));
        assertTrue(troubles().get(0).contains("the other still reports: freezer (bottom)"), troubles()::toString);
        g.run(4 * MINUTE);
        assertTrue(troubles().get(0).contains("silent, and therefore not monitored"), troubles()::toString);
        assertEquals(PresentState.SILENT, state("freezer"));
    }

    @Test
    void sensorOfAFailedHostStaysMonitoredIfItHasAProbeOnAnotherHost() throws RuleException {
        g.reports("a", "top", Rule.TEMPERATURE, -20);
        g.reports("c", "bottom", Rule.TEMPERATURE, -20);
        g.reports("c", "fridge", Rule.TEMPERATURE, -20);
        names.give("top", "freezer");
        names.give("bottom", "freezer");
        g.add("fr* above -15 for 20m");
        g.run(MINUTE);
        g.kill("c");
        g.run(3 * MINUTE);
        assertTrue(last().text().endsWith("That leaves 1 sensor unwatched: fridge"), last().text());
        assertEquals(List.of(PresentState.OK, PresentState.SILENT), List.of(state("freezer"), state("fridge")));
    }

    @Test
    void messageAboutAReturningHostMentionsItsStillSilentSensor() throws RuleException {
        g.reports("a", "other", Rule.TEMPERATURE, 1);
        everyMinute(5, -20, "freezer");
        g.add("freezer above -15 for 90m");
        everyMinute(1, -20, "freezer");
        g.kill("c");
        g.run(5 * MINUTE);
        assertSentStates("raised");
        g.start("c");
        g.view("a", "b", "c");
        g.run(MINUTE);
        assertTrue(last().text().endsWith("; but freezer has given no value since 03:06"), last().text());
    }
}
