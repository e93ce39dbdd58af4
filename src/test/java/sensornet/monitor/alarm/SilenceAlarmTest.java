package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.monitor.alarm.notice.AlarmBoard;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.Sentences;

/** Sensors and hosts that stop, and the alarms that need no rule. */
@FullTier
class SilenceAlarmTest {
    private static final String TEN_UNWATCHED = ". That leaves 10 sensors unwatched: s0, s1, s2, s3, s4, s5, s6, s7, s8 and s9";
    private static final String OUTAGE =
            "raised: The group recorded nothing from 03:05 to 04:05 (1 h): no host was running, as in a power cut";

    private final AlarmGroup g = new AlarmGroup();

    /** Nothing before that time, and these at it. */
    private void assertSentOnlyAfter(long ms, String... messages) {
        g.run(ms - SECOND);
        assertEquals(List.of(), g.news());
        g.run(SECOND);
        assertEquals(List.of(messages), g.news());
    }

    private void assertNothingSentFor(long ms) {
        assertSentOnlyAfter(ms);
    }

    private void tenSensorsOnC(String rule) throws RuleException {
        g.start("a", "b", "c");
        for (int i = 0; i < 10; i++) {
            g.reports("s" + i, 4);
        }
        g.add(rule);
        g.run(5 * MINUTE);
    }

    @Test
    void onlyASensorWithARuleRaisesASilenceAlarm() throws RuleException {
        tenSensorsOnC("s1 above 8");
        g.stops("s1");
        g.stops("s2");
        assertNothingSentFor(40 * SECOND);
        assertEquals(List.of("s1"), g.board("b").quiet().stream().map(AlarmBoard.QuietSensor::id).toList());
        assertSentOnlyAfter(20 * SECOND, "raised: s1 has been silent since 03:05; it was last at 4 °C (silence limit 1 min)");
        g.run(10 * MINUTE);
        g.reports("s1", 5);
        assertEquals(List.of("cleared: s1 reports again after 11 min of silence, and is at 5 °C"), g.news());
    }

    @Test
    void sensorThatSendsOnlyItsBatteryLevelRaisesAMissingTemperatureAlarm() throws RuleException {
        tenSensorsOnC("s1 above 8");
        g.add("s1 silent for 1d");
        g.reports("c", "s1", "battery_pct", 80);
        g.run(2 * MINUTE);
        assertEquals(List.of("raised: s1 has sent no temperature since 03:05; it was last at 4 °C (silence limit 1 min)"), g.news());
    }

    @Test
    void silenceRuleOverridesTheDefaultSilenceLimitAndItsTimerSurvivesARestart() throws RuleException {
        tenSensorsOnC("s1 above 8");
        g.add("s1 silent for 30m");
        g.stops("s1");
        assertNothingSentFor(20 * MINUTE);
        assertEquals(List.of(), g.board("a").quiet());
        g.freeze("a", "b", "c");
        g.start("a", "b", "c");
        assertSentOnlyAfter(10 * MINUTE, "raised: s1 has been silent since 03:05 (silence limit 30 min)");
    }

    @Test
    void alreadySilentSensorRaisesAnAlarmWhenTheRuleIsAdded() throws RuleException {
        tenSensorsOnC("s1 above 8");
        g.stops("s2");
        g.run(HOUR);
        g.add("s2 silent for 30m");
        assertEquals(List.of("raised: s2 has been silent since 03:05 (silence limit 30 min)"), g.news());
    }

    @Test
    void sensorClockThatIsBehindCausesNoSilenceAlarm() throws RuleException {
        g.clockErrors.put("c", -48 * HOUR);
        tenSensorsOnC("s* above 8");
        g.reports("c", "t", "level_pct", 1);
        g.run(10 * MINUTE);
        g.add("t silent for 5m");
        g.reports("s-new", 4);
        assertNothingSentFor(10 * MINUTE);
    }

    @Test
    void downtimeOfAllHostsRaisesOneOutageAlarmAndNoSilenceAlarms() throws RuleException {
        tenSensorsOnC("s* silent for 5m");
        g.freeze("a", "b", "c");
        g.pause(HOUR);
        g.start("a", "b", "c");
        assertSentOnlyAfter(10 * SECOND, OUTAGE, "cleared: The group records again after 1 h");
        assertNothingSentFor(10 * MINUTE);
        g.pause(HOUR + SECOND);
        g.run(10 * MINUTE);
        assertEquals(List.of(OUTAGE.replace("03:05 to 04:05", "04:15 to 05:15"), "cleared: The group records again after 1 h"), g.news());
    }

    @Test
    void outageIsReportedIfItPushesOneSensorPastItsSilenceLimit() throws RuleException {
        g.start("a", "b", "c");
        for (int i = 0; i < 6; i++) {
            g.record("c", "early", g.wall("c"), Rule.TEMPERATURE, 4);
            g.run(9 * MINUTE);
            g.record("c", "late", g.wall("c"), Rule.TEMPERATURE, 4);
            g.run(MINUTE - SECOND);
        }
        g.add("* above 8");
        g.freeze("a", "b", "c");
        g.pause(25 * MINUTE);
        g.start("a", "b", "c");
        g.run(5 * MINUTE);
        assertEquals(List.of(OUTAGE.replace("03:05 to 04:05 (1 h)", "03:58 to 04:24 (25 min 59 s)")), g.news().subList(0, 1));
    }

    @Test
    void oldReadingRenumberedByAMergeDoesNotClearASilenceAlarm() throws RuleException {
        tenSensorsOnC("s1 above 8");
        g.reports("a", "other", Rule.TEMPERATURE, 1);
        g.cut(List.of("c"), List.of("a", "b"));
        g.run(MINUTE);
        g.stops("s1");
        g.run(10 * MINUTE);
        g.merge("a", "b", "c");
        g.run(20 * MINUTE);
        assertEquals(List.of("raised: s1 has been silent since 03:06; it was last at 4 °C (silence limit 1 min)"),
                g.news().stream().filter(text -> text.contains("silen")).toList());
    }

    @Test
    void missingHostMessageTruncatesItsSensorListOnlyWhenTooLong() {
        assertEquals("Host c has been missing since 03:05. That leaves 1 sensor unwatched: Freezer",
                Sentences.missing("c", "03:05", List.of("Freezer"), List.of()).text());
        List<String> names = IntStream.range(100, 300).mapToObj(i -> "Kühlraum " + i).toList();
        assertThat(Sentences.missing("c", "03:05", names.subList(0, 46), List.of()).text()).endsWith("Kühlraum 144 and Kühlraum 145");
        String full = Sentences.missing("c", "03:05", names, List.of()).text();
        assertTrue(full.endsWith("Kühlraum 144 and 155 more") && full.length() < Notice.MAX_TEXT - 150, full);
    }

    @Test
    void failedHostWithTenSensorsRaisesOneAlarmThatEndsWhenItIsRetired() throws RuleException {
        tenSensorsOnC("s* above 8");
        g.kill("c");
        assertSentOnlyAfter(2 * MINUTE, "raised: Host c has been missing since 03:05" + TEN_UNWATCHED);
        assertEquals(List.of("c", ""), List.of(g.received.get(0).host(), g.received.get(0).sensor()));
        g.freeze("a", "b");
        g.start("b", "a");
        assertNothingSentFor(30 * MINUTE);
        assertEquals(1, g.board("a").alarms().size());
        g.reports("a", "other", Rule.TEMPERATURE, 1);
        g.ask((desk, now) -> desk.retire("c", false, now));
        assertEquals(List.of("cleared: The alarm for host c has ended after 32 min without an all-clear: it was retired"), g.news());
        g.freeze("a", "b");
        g.start("b", "a");
        assertNothingSentFor(2 * HOUR);
        g.ask((desk, now) -> desk.retire("c", true, now));
        assertThat(g.news().get(0)).startsWith("raised: Host c has been missing since 03:05");
    }

    @Test
    void failedHostRaisesOnlyOneAlarmEvenIfItsSensorsHaveASilenceRule() throws RuleException {
        tenSensorsOnC("s* silent for 30s");
        g.kill("c");
        assertSentOnlyAfter(30 * SECOND, "raised: Host c has been missing since 03:05" + TEN_UNWATCHED);
        assertNothingSentFor(20 * MINUTE);
        g.start("c");
        assertSentOnlyAfter(10 * SECOND, "cleared: Host c is back after 20 min 30 s");
        assertNothingSentFor(20 * MINUTE);
    }

    @Test
    void hostThatStaysDownAfterAGroupOutageIsReportedMissing() throws RuleException {
        tenSensorsOnC("s* above 8");
        g.freeze("a", "b", "c");
        g.pause(HOUR);
        g.start("a", "b");
        assertSentOnlyAfter(2 * MINUTE, "raised: Host c has been missing since 04:05" + TEN_UNWATCHED);
        assertSentOnlyAfter(3 * MINUTE, OUTAGE + ". Host c was not heard, and may have kept running",
                "cleared: The group records again after 1 h; but s0 has given no value since 03:05, and more is wrong");
        g.freeze("a", "b");
        g.start("a", "b");
        assertNothingSentFor(30 * MINUTE);
    }

    @Test
    void onlyHostsWithKeepDataAreReportedMissingAndAQuickRebootIsIgnored() {
        g.withoutKeepData.add("b");
        g.start("c", "a", "b").reports("s", 1);
        g.kill("a", "b");
        assertNothingSentFor(110 * SECOND);
        g.start("a");
        assertNothingSentFor(10 * MINUTE + 10 * SECOND);
        g.kill("a");
        assertNothingSentFor(MINUTE);
        g.freeze("c");
        g.start("c");
        assertSentOnlyAfter(MINUTE, "raised: Host a has been missing since 03:12");
    }

    @Test
    void sensorWithASingleReadingRaisesNoAlarmWhenAnUnrelatedHostFails() throws RuleException {
        AlarmGroup other = new AlarmGroup();
        other.withoutKeepData.add("c");
        other.start("a", "b", "c").record("b", "cellar", other.wall("b"), Rule.TEMPERATURE, 5);
        other.add("cellar above 8");
        other.kill("c");
        other.run(10 * MINUTE);
        assertEquals(List.of(), other.news());
    }

    @Test
    void hostRuleOverridesTheDefaultDelayOfTheMissingHostAlarm() throws RuleException {
        g.withoutKeepData.add("b");
        g.start("c", "a", "b").reports("s", 1);
        g.add("host a missing for 10m");
        g.add("host b missing for 5s");
        g.kill("a", "b");
        assertSentOnlyAfter(5 * SECOND, "raised: Host b has been missing since 03:00");
        assertSentOnlyAfter(10 * MINUTE - 5 * SECOND, "raised: Host a has been missing since 03:00");
    }

    @Test
    void groupThatRecordsNothingForTwoMinutesRaisesAnAlarm() {
        g.start("c").reports("s", 1);
        g.run(MINUTE);
        g.stops("s");
        assertSentOnlyAfter(2 * MINUTE, "raised: The group has recorded nothing since 03:01: no sensor reports");
        assertFalse(g.member("c").watcher.hearsSensors(g.member("c").now()));
        g.reports("s", 1);
        assertEquals(List.of("cleared: The group records again after 2 min"), g.news());
        g.belowQuorum("c");
        assertSentOnlyAfter(2 * MINUTE, "raised: The group has recorded nothing since 03:03: too few hosts are running for its --quorum");
        g.view("c");
        assertEquals(List.of("cleared: The group records again after 2 min"), g.news());
    }

    @Test
    void groupWithOnlyASlowSensorRaisesAnAlarmAfterThreeIntervalsWithoutAReading() {
        g.start("c");
        for (int i = 0; i < 10; i++) {
            g.record("c", "s", g.wall("c"), Rule.TEMPERATURE, 1);
            assertNothingSentFor(30 * MINUTE);
        }
        assertSentOnlyAfter(HOUR, "raised: The group has recorded nothing since 07:30: no sensor reports");
    }

    @Test
    void diskWarningOnAFollowerRaisesAnAlarmThatClearsWithTheWarning() {
        g.start("a", "b", "c").reports("s", 1);
        g.run(5 * SECOND);
        g.diskWarnings.put("b", "only 90 MB of the disk are free (1 %)");
        assertSentOnlyAfter(15 * SECOND, "raised: On host b, only 90 MB of the disk are free (1 %)");
        g.diskWarnings.clear();
        assertSentOnlyAfter(15 * SECOND, "cleared: The disk of host b has room again after 15 s");
    }

    @Test
    void withoutRulesOrChannelsTheWatcherStaysIdleAndTheLogbookEmpty() {
        g.channels = List.of();
        g.diskWarnings.put("a", "full");
        g.start("a", "b", "c").reports("s", 1);
        g.kill("b");
        int steps = g.member("a").steps();
        g.run(HOUR);
        assertEquals(steps, g.member("a").steps());
        g.member("a").logbook.history(event -> {
            throw new AssertionError(event);
        });
    }
}
