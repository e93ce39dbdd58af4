package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.DegradedHosts;
import sensornet.domain.health.Part;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;
import sensornet.replication.logbook.Roster;

/** An alarm while hosts die, restart and are cut off. */
class AlarmTakeoverTest extends FreezerScenario {
    @Test
    void excursionWhileTheWatcherIsDownIsReportedByItsSuccessor() throws RuleException {
        watch("freezer above -15");
        g.freeze("a");
        g.reports("freezer", -1);
        g.run(10 * SECOND);
        g.reports("freezer", -20);
        g.run(10 * SECOND);
        assertNothingSent();
        g.view("b", "c");
        assertSentStates("raised", "cleared");
    }

    @Test
    void aStandbyRaisesTheAlarmOfAStalledWatcherAfterAMinuteAndRecordsTheTakeover() throws RuleException {
        watch("freezer above -15");
        g.member("a").hung.add(Part.ALARM);
        g.run(3 * SECOND);
        g.reports("freezer", -1);
        g.run(30 * SECOND);
        g.member("b").wake(); // The standby's routine step then no longer coincides with the deadline.
        g.run(29 * SECOND);
        assertNothingSent();
        g.run(2 * SECOND);
        assertSentStates("raised");
        assertEquals(DegradedHosts.Standing.RELIEVED, new DegradedHosts(g.member("b").logbook).standing("a", 0));
    }

    @Test
    void watcherWhoseStreamOfReadingsStallsStepsDownOnlyIfAnotherHostCanTakeOver() {
        Logbook logbook = new MemoryLogbooks(() -> 0).host("a");
        logbook.append("", Edit.put("host.stalled", "a", Map.of("parts", "FEED")));
        StandbyWatcher standby = new StandbyWatcher(new DegradedHosts(logbook));
        assertFalse(standby.takesPart(new Roster("a", List.of("a", "b"), true, true)));
        assertTrue(standby.takesPart(new Roster("a", List.of("a"), true, true)));
    }

    @Test
    @Tag("long")
    void alarmDelayAndWorstValueSurviveARestartOfAllHosts() throws RuleException {
        watch("freezer above -15 for 20m");
        g.reports("freezer", -10);
        g.run(10 * MINUTE);
        g.kill("a", "b", "c");
        g.pause(5 * MINUTE);
        g.start("a", "b", "c");
        assertSentOnlyAfter(5 * MINUTE, "raised"); // the outage was within the silence limit
        g.reports("freezer", -6);
        g.reports("freezer", -10);
        g.run(10 * MINUTE);
        g.kill("a", "b", "c");
        g.start("a", "b", "c");
        g.reports("freezer", -20);
        g.run(5 * MINUTE);
        assertSent("cleared: freezer is back at -20 °C after 30 min above -15 °C; the worst was -6 °C");
    }

    @Test
    void hostThatMissedAnAcknowledgementAndRestartsFirstSendsNoDuplicateAlarm() throws RuleException {
        watch("freezer above -15 for 20s");
        g.reports("freezer", -10);
        g.kill("a");
        assertSentOnlyAfter(20 * SECOND, "raised");
        g.ask((desk, now) -> desk.acknowledge("freezer", "", Double.NaN, now));
        g.freeze("b", "c");
        g.start("a");
        g.run(8 * SECOND);
        g.start("b", "c");
        g.run(MINUTE);
        assertNothingSent();
    }

    @Test
    void hostThatRestartsWithoutTheOtherHostsWaitsTenSecondsBeforeRaisingAnAlarm() throws RuleException {
        watch("freezer above -15 for 1s");
        g.reports("freezer", -10);
        g.freeze("a", "b", "c");
        g.start("a");
        assertSentOnlyAfter(10 * SECOND, "raised");
    }

    @Test
    @Tag("long")
    void failoverToAHostWithAWrongClockKeepsReminderAndSnoozeTiming() throws RuleException {
        for (long error : List.of(-5 * HOUR, 5 * HOUR)) {
            AlarmGroup other = new AlarmGroup();
            other.clockErrors.put("b", error);
            other.withoutKeepData.add("a");
            other.start("a", "b", "c").reports("freezer", -20);
            other.add("freezer above -15");
            other.run(MINUTE);
            other.reports("freezer", -10);
            other.run(10 * MINUTE);
            other.kill("a");
            other.run(50 * MINUTE - SECOND);
            assertEquals(1, other.news().size());
            other.run(SECOND);
            assertEquals(1, other.news().size());
            other.ask("c", (desk, now) -> desk.snooze("freezer", "2h", "", now));
            other.run(2 * HOUR - SECOND);
            assertEquals(List.of(), other.news());
            other.reports("freezer", -20);
            assertThat(other.news().get(0)).contains("after 2 h 59 min");
        }
    }

    @Test
    @Tag("long")
    void bothSidesOfAPartitionRaiseTheSameAlarmAndOnlyOneAllClearIsSent() throws RuleException {
        watch("freezer above -15 for 20s");
        g.reports("freezer", -10);
        g.cut(List.of("a"), List.of("b", "c"));
        g.run(20 * SECOND);
        assertSentStates("raised", "raised");
        assertEquals(g.received.get(0).key(), g.received.get(1).key());
        g.reports("freezer", -20);
        g.run(30 * SECOND);
        assertSentStates("cleared");
        g.view("a", "b", "c");
        assertEquals(List.of(), g.board("a").alarms(), "a has not seen the good readings, and must not undo the all-clear");
        g.run(20 * MINUTE);
        assertNothingSent();
    }
}
