package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.monitor.alarm.book.AlarmBook;
import sensornet.monitor.alarm.book.AlarmRecords;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.SensorNames;
import sensornet.replication.csvfile.DamagedFile;
import sensornet.replication.csvfile.PageSums;
import sensornet.replication.csvfile.WrittenFiles;

/** Rules about values, from the reading to the message. */
class ValueAlarmTest extends FreezerScenario {
    @Test
    void alarmIsRaisedAfterTheDelayAndClearsWithDurationAndWorstValue() throws RuleException {
        watch("freezer above -15 for 20m");
        g.run(12 * MINUTE);
        g.reports("freezer", -12.5);
        g.run(20 * MINUTE - SECOND);
        assertNothingSent();
        g.run(SECOND);
        assertSent("raised: freezer is at -12.5 °C, above -15 °C since 03:12");
        assertEquals(AlarmGroup.BEGIN + 12 * MINUTE, g.received.get(0).since());
        g.reports("freezer", -8);
        g.run(3 * MINUTE);
        g.reports("freezer", -18);
        g.run(5 * MINUTE - SECOND);
        assertNothingSent();
        g.run(SECOND);
        assertSent("cleared: freezer is back at -18 °C after 23 min above -15 °C; the worst was -8 °C");
        assertEquals(List.of(), g.board("c").alarms());
    }

    @Test
    void oneReadingExactlyAtTheLimitRestartsTheAlarmDelay() throws RuleException {
        watch("freezer above -15 for 1m");
        g.reports("freezer", -10);
        g.run(50 * SECOND);
        g.reports("freezer", -15);
        g.reports("freezer", -10);
        assertSentOnlyAfter(MINUTE, "raised");
    }

    @Test
    void sensorThatGoesSilentWhileOutOfRangeRaisesItsLimitAlarmOnTimeAndKeepsItOpen() throws RuleException {
        watch("freezer above -15 for 30s");
        g.run(MINUTE);
        g.reports("freezer", -10);
        g.stops("freezer");
        assertSentOnlyAfter(30 * SECOND, "raised");
        g.run(30 * MINUTE);
        assertSent("raised: freezer has been silent since 03:01; it was last at -10 °C (silence limit 1 min)");
        assertEquals(2, g.board("b").alarms().size());
    }

    @Test
    void oneGoodReadingBeforeASilenceDoesNotClearTheAlarm() throws RuleException {
        watch("freezer above -15 for 5m");
        g.reports("freezer", -10);
        assertSentOnlyAfter(5 * MINUTE, "raised");
        g.reports("freezer", -20);
        g.stops("freezer");
        g.run(20 * MINUTE);
        assertSentStates("raised");
    }

    @Test
    @Tag("long")
    void sensorAlreadyOutOfRangeRaisesAnAlarmWhenTheRuleIsAdded() throws RuleException {
        g.reports("freezer", -20);
        g.run(10 * MINUTE);
        g.reports("freezer", -10);
        g.run(2 * HOUR);
        g.add("freezer above -15 for 20m");
        assertSent("raised: freezer is at -10 °C, above -15 °C since 03:10");
        g.add("freezer above -12 for 3h");
        assertNothingSentFor(HOUR - SECOND);
        g.run(SECOND);
        assertEquals(List.of("raised", "reminder"), g.news().stream().map(m -> m.split(":")[0]).sorted().toList());
    }

    @Test
    void delayThatEndsBetweenTwoReadingsRaisesTheAlarmOnTime() throws RuleException {
        g.record("c", "freezer", g.wall("c"), Rule.TEMPERATURE, -20);
        g.add("freezer above -15 for 100s");
        g.run(10 * MINUTE);
        g.record("c", "freezer", g.wall("c"), Rule.TEMPERATURE, -10);
        assertSentOnlyAfter(100 * SECOND, "raised");
    }

    @Test
    void fridgeAcknowledgedAsTooColdRaisesANewAlarmWhenTooWarm() throws RuleException {
        g.reports("fridge", 1);
        g.add("fridge outside 2..8");
        assertSentStates("raised");
        g.ask((desk, now) -> desk.acknowledge("fridge", "", Double.NaN, now));
        g.run(10 * SECOND);
        g.reports("fridge", 9);
        assertSentStates("cleared", "raised");
        String ending = g.received.get(g.received.size() - 2).text();
        assertTrue(ending.contains("it has passed the other limit"), ending);
        assertTrue(last().text().contains("above 8 °C"), last().text());
    }

    @Test
    void valueInsideTheHysteresisBandNeitherRaisesNorClearsAnAlarm() throws RuleException {
        g.reports("c", "tank", "level_pct", 25);
        g.add("tank level_pct below 20 until 30");
        g.reports("c", "tank", "level_pct", 19);
        assertSent("raised: tank (level) is at 19 %, below 20 % since 03:00");
        g.reports("c", "tank", "level_pct", 29);
        g.run(20 * MINUTE);
        g.kill("a", "b", "c");
        g.start("a", "b", "c");
        g.run(40 * MINUTE);
        assertSent("reminder: Not cleared yet, after 1 h: tank (level) was at 19 %, below 20 % since 03:00; now it is at 29 %");
        g.reports("c", "tank", "level_pct", 30);
        assertSentStates("cleared");
    }

    @Test
    @Tag("long")
    void alarmsAndRemindersAreSentOnlyDuringTheHoursOfTheRule() throws RuleException {
        watch("freezer above -15 for 10m during 04:20-04:40 Europe/Berlin");
        g.reports("freezer", -10);
        assertSentOnlyAfter(30 * MINUTE, "raised");
        assertNothingSentFor(2 * HOUR);
        g.run(21 * HOUR);
        assertSentOnlyAfter(50 * MINUTE, "reminder");
    }

    @Test
    void silenceReminderIsDeferredUntilExactlyWhenTheRuleHoursBegin() throws RuleException {
        watch("freezer silent for 10m during 04:30-03:20 UTC");
        g.run(7 * SECOND); // The watcher also looks once a minute, which must not fall on that second.
        g.reports("freezer", -20);
        g.stops("freezer");
        assertSentOnlyAfter(10 * MINUTE, "raised");
        assertSentOnlyAfter(80 * MINUTE - 7 * SECOND, "reminder");
    }

    @Test
    void stuckValueRaisesAnAlarmAndAChangeClearsIt() throws RuleException {
        watch("freezer unchanged for 30m");
        g.run(30 * MINUTE);
        assertSent("raised: freezer is at -20 °C, unchanged since 03:00");
        g.reports("freezer", -20.5);
        assertSent("cleared: freezer changes again and is at -20.5 °C, after 30 min unchanged");
    }

    @Test
    void excursionBetweenTwoEvaluationsStillRaisesAnAlarm() throws RuleException {
        watch("freezer above -15");
        g.record("c", "freezer", g.wall("c"), Rule.TEMPERATURE, -1);
        g.record("c", "freezer", g.wall("c"), Rule.TEMPERATURE, -20);
        g.settle();
        assertSentStates("raised", "cleared");
        g.kill("a");
        g.run(MINUTE);
        assertNothingSent();
    }

    @Test
    void lateReadingsRaiseAnAlarmOnlyIfMeasuredAfterTheRuleWasAdded() throws RuleException {
        watch("freezer above -15");
        g.record("c", "freezer", g.wall("c") - HOUR, Rule.TEMPERATURE, 5);
        g.stops("freezer");
        assertNothingSentFor(50 * SECOND);
        for (int second = 40; second >= 0; second -= 10) {
            g.record("c", "freezer", g.wall("c") - second * SECOND, Rule.TEMPERATURE, second == 30 ? 5 : -20);
            g.settle();
        }
        g.run(30 * SECOND);
        assertSentStates("raised", "cleared");
    }

    @Test
    void importedReadingsRaiseNoAlarmWhenARuleIsAdded() throws RuleException {
        AlarmGroup other = new AlarmGroup();
        other.imported = (sensor, millis) -> true;
        other.start("a").record("a", "logger", other.wall("a"), Rule.TEMPERATURE, 30);
        other.add("logger above 8");
        other.run(100 * SECOND);
        assertEquals(List.of(), other.news());
    }

    @Test
    void sensorWithAWrongClockRaisesItsAlarmOnTime() throws RuleException {
        for (long error : List.of(-48 * HOUR, 48 * HOUR)) {
            g.clockErrors.put("c", error);
            String sensor = "s" + error;
            g.reports(sensor, -20);
            g.run(MINUTE);
            g.add(sensor + " above -15 for 2m");
            g.run(MINUTE);
            g.reports(sensor, -10);
            assertSentOnlyAfter(2 * MINUTE, "raised");
            g.stops(sensor);
            g.ask((desk, now) -> desk.remove("1", now));
            assertSentStates("cleared");
        }
    }

    @Test
    @Tag("long")
    void remindsEachHourUntilAcknowledged() throws RuleException {
        watch("freezer above -15");
        g.reports("freezer", -10);
        assertSentStates("raised");
        assertSentOnlyAfter(HOUR, "reminder");
        assertSentOnlyAfter(HOUR, "reminder");
        assertEquals(3, g.received.stream().map(Notice::key).distinct().count());
        g.ask("c", (desk, now) -> desk.acknowledge("freezer", "on my way", Double.NaN, now));
        g.kill("a", "b", "c");
        g.start("c", "b", "a");
        g.run(3 * HOUR);
        assertNothingSent();
        assertEquals("on my way", g.board("a").alarms().get(0).acknowledgement().comment());
        g.reports("freezer", -20);
        assertSentStates("cleared");
        g.run(HOUR);
        g.reports("freezer", -10);
        g.run(HOUR);
        assertSentStates("raised", "reminder");
        AlarmRecords.PastAlarm past = AlarmRecords.outlines(g.member("b").logbook, alarm -> true, 10, any -> true).get(0);
        assertEquals(List.of("anna", 5 * HOUR), List.of(past.acknowledgements().get(0).author(), past.ending().lastedMs()));
    }

    @Test
    @Tag("long")
    void snoozeDefersAlarmsAndRemindersButNotTheAllClear() throws RuleException {
        watch("freezer above -15");
        g.ask((desk, now) -> desk.snooze("freezer", "30m", "", now));
        g.reports("freezer", -10);
        assertTrue(g.board("b").alarms().get(0).isSnoozed());
        assertSentOnlyAfter(30 * MINUTE, "raised");
        g.ask((desk, now) -> desk.snooze("free*", "3h", "", now));
        g.run(HOUR);
        g.kill("a", "b", "c");
        g.start("b", "c", "a");
        assertSentOnlyAfter(2 * HOUR, "reminder");
        assertSentOnlyAfter(HOUR, "reminder");
        g.ask((desk, now) -> desk.snooze("freezer", "3h", "", now));
        g.reports("freezer", -20);
        assertSentStates("cleared");
    }

    @Test
    @Tag("long")
    void aFlappingSensorGivesOneAlarmAndOneAllClearInTenMinutes() throws RuleException {
        watch("freezer above -15");
        for (int i = 0; i < 118; i++) {
            g.reports("freezer", i % 2 == 0 ? -10 : -20);
            assertEquals(1 - i % 2, g.board("b").alarms().size());
            g.run(5 * SECOND);
        }
        assertSentStates("raised", "cleared");
        g.reports("freezer", -10);
        g.ask((desk, now) -> desk.acknowledge("freezer", "", Double.NaN, now));
        assertSentOnlyAfter(10 * SECOND, "raised");
        assertNotNull(g.board("c").alarms().get(0).acknowledgement());
        assertNotEquals(g.received.get(0).alarm(), g.received.get(2).alarm());
        g.reports("freezer", -20);
        assertEquals(List.of(), g.board("c").alarms());
        assertSentOnlyAfter(5 * SECOND, "cleared");
        g.run(HOUR);
        assertNothingSent();
        assertEquals(List.of(), List.of(AlarmBook.RAISED, AlarmBook.CLEARED, AlarmBook.ACK).stream()
                .flatMap(kind -> g.member("a").logbook.all(kind).stream()).toList());
    }

    @Test
    void removingARuleEndsItsAlarmAndAddingItAgainRaisesANewOne() throws RuleException {
        watch("freezer above -15");
        g.reports("freezer", -10);
        g.ask((desk, now) -> desk.remove("freezer  temperature ABOVE -15.0", now));
        g.add("freezer above -15");
        assertSentStates("raised", "cleared", "raised");
        assertNotEquals(g.received.get(0).key(), g.received.get(2).key());
    }

    @Test
    @Tag("long")
    void patternRuleCoversNewSensorsUpToTheMaximumOfOpenAlarmsPerRule() throws RuleException {
        watch("f* above -15");
        for (int i = 0; i < Assessment.MAX_OPEN_PER_RULE + 5; i++) {
            g.record("c", "f" + i, g.wall("c"), Rule.TEMPERATURE, 0);
        }
        AlarmMember watcher = g.member("a");
        watcher.watcher.step(watcher.now());
        assertEquals(Assessment.MAX_OPEN_PER_RULE, g.board("a").alarms().size());
        assertThat(g.board("a").troubles().get(0)).matches("some alarms are not raised.*the maximum is .* open alarms per rule.*");
    }

    @Test
    void unreadableHistoryFileIsReportedAndDoesNotPreventAnAlarm() throws RuleException {
        g.reports("a-first", -20);
        g.reports("freezer", -20);
        ((MemoryReadings) g.lookback("a").past()).unreadable = "freezer";
        g.add("* above -15");
        g.reports("freezer", -10);
        assertSentStates("raised");
        assertThat(g.board("a").troubles().get(0)).contains("(Input/output error)");
    }

    @Test
    void damagedHistoryFileIsReportedAsBeingRebuiltAndDoesNotPreventAnAlarm(@TempDir Path dir) throws RuleException {
        WrittenFiles files = new WrittenFiles(dir, () -> 0, 1 << 20);
        PageSums sums = files.findOrCreate("freezer.csv");
        sums.add(new byte[1], 0, 1);
        PageSums.Source truncated = files.checked("freezer.csv", sums, (at, into, offset, length) -> -1);
        g.reports("a-first", -20);
        g.reports("freezer", -20);
        MemoryReadings history = (MemoryReadings) g.lookback("a").past();
        history.unreadable = "freezer";
        history.readError = assertThrows(DamagedFile.class, () -> truncated.read(0, new byte[1], 0, 1));
        g.add("* above -15");
        g.reports("freezer", -10);
        assertSentStates("raised");
        assertThat(g.board("a").troubles().get(0)).contains("the host repairs it automatically");
    }

    @Test
    void inRangeReadingThatWasStoredButNotPassedToTheWatcherRestartsTheAlarmDelay() throws RuleException {
        g.kill("b", "c");
        g.reports("a", "freezer", Rule.TEMPERATURE, -10);
        g.add("freezer above -15 for 1m");
        g.run(30 * SECOND);
        MemoryReadings record = (MemoryReadings) g.lookback("a").past();
        record.add("a", "freezer", g.wall("a"), Rule.TEMPERATURE, -20);
        record.add("a", "freezer", g.wall("a"), Rule.TEMPERATURE, -10);
        g.member("a").take(record.after("freezer", 0, 1).get(0));
        assertSentOnlyAfter(MINUTE, "raised");
    }

    @Test
    void inRangeReadingsDoNotWakeTheAlarmWatcher() throws RuleException {
        watch("freezer above -15");
        int steps = g.member("a").steps();
        for (int i = 0; i < 1_000; i++) {
            g.reports("freezer", -20 - i % 7);
        }
        assertEquals(steps, g.member("a").steps());
    }

    @Test
    void probesWithOneNameShareAnAlarmAndPatternRulesSkipHiddenSensors() throws RuleException {
        AlarmGroup named = new AlarmGroup();
        named.names = new SensorNames() {
            @Override
            public String name(String id) {
                return id.startsWith("r") ? "Freezer 1" : id;
            }

            @Override
            public List<String> ids(String id) {
                return id.startsWith("r") ? List.of("r1", "r2") : List.of(id);
            }

            @Override
            public boolean isHidden(String id) {
                return id.equals("junk");
            }
        };
        named.start("c").reports("junk", 50);
        named.reports("r1", -10);
        named.add("* above -15");
        named.stops("r1");
        named.reports("r2", -20);
        named.run(HOUR);
        assertEquals(List.of("raised: Freezer 1 is at -10 °C, above -15 °C since 03:00",
                "cleared: Freezer 1 is back at -20 °C after 0 s above -15 °C; the worst was -10 °C"), named.news());
    }
}
