package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.BEGIN;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.base.text.DurationText;
import sensornet.domain.health.Finding;
import sensornet.feed.CommittedReading;
import sensornet.monitor.alarm.book.AlarmRecords;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;

/** Each watched sensor has one silence limit, and the owner can see it. */
@Tag("long")
class SilenceLimitTest extends FreezerScenario {
    private long shown(String id) {
        assertEquals(g.board("a").silenceLimits(), g.board("b").silenceLimits());
        return g.board("a").silenceLimits().get(id);
    }

    private void send(String sensor, String quantity, double value, long thenWait) {
        g.record("c", sensor, g.wall("c"), quantity, value);
        g.settle();
        g.run(thenWait);
    }

    /** A reading each two minutes, but for one gap a day. It ends with a reading. */
    private void radio(int days, long gap) {
        for (long end = g.wall("c") + days * 24 * HOUR; g.wall("c") < end; ) {
            send("radio", Rule.TEMPERATURE, -20, g.wall("c") % (24 * HOUR) == 12 * HOUR ? gap : 2 * MINUTE);
        }
        send("radio", Rule.TEMPERATURE, -20, 0);
    }

    private List<String> advice() {
        return g.member("a").watcher.groupFindings(id -> true, g.member("a").now()).stream()
                .filter(finding -> finding.kind().equals("silence_limit_long")).map(Finding::line).toList();
    }

    @ParameterizedTest
    @CsvSource({"above -15, 1", "above -15 for 20m, 20", "above -15 for 2d, 60", "unchanged for 2d, 1"})
    void delayOfALimitRuleRaisesTheSilenceLimitToAtMostAnHour(String condition, long minutes) throws RuleException {
        watch("freezer " + condition);
        g.run(5 * MINUTE);
        g.stops("freezer");
        assertEquals(minutes * MINUTE, shown("freezer"));
        assertSentOnlyAfter(minutes * MINUTE, "raised");
        assertTrue(last().text().endsWith("(silence limit " + DurationText.words(minutes * MINUTE) + ")"), last().text());
        assertEquals(List.of(), advice());
    }

    @ParameterizedTest
    @CsvSource({"humidity unchanged for 6h, 30", "humidity above 90 for 5m, 5", "humidity above 90, 1"})
    void humidityLimitWithAShorterDelayLowersTheSilenceLimitButAStuckValueRuleDoesNot(String condition, long minutes) throws RuleException {
        for (int i = 0; i < 30; i++) {
            send("u", "humidity_pct", 50 + i, 0);
            send("u", Rule.TEMPERATURE, 4, MINUTE / 6);
        }
        g.add("u " + condition);
        g.add("u above 8 for 30m");
        assertEquals(minutes * MINUTE, shown("u"));
        assertSentOnlyAfter(minutes * MINUTE - MINUTE / 6, "raised");
    }

    @Test
    void shortestRuleDelaySetsTheSilenceLimitUnlessASilenceRuleOverridesIt() throws RuleException {
        watch("freezer above -15 for 30m");
        g.add("freezer above -5 for 5m");
        g.run(MINUTE);
        assertEquals(5 * MINUTE, shown("freezer"));
        g.add("freezer silent for 2d to ops");
        assertEquals(5 * MINUTE, shown("freezer"), "it does not tell all whom the other rules tell");
        g.add("freezer silent for 2m");
        assertEquals(Map.of("freezer", 2 * MINUTE), g.board("a").silenceLimits());
        g.add("freezer temperature_c silent for 90s");
        assertEquals(90 * SECOND, shown("freezer"));
    }

    @Test
    void silenceLimitLearnsRoutineGapsFromHistoryAndSurvivesARestart() throws RuleException {
        g.reports("other", 1);
        radio(7, 40 * MINUTE);
        g.add("radio above -15 for 20m");
        assertEquals(80 * MINUTE, shown("radio"));
        assertEquals(1, advice().size());
        assertTrue(advice().get(0).contains("1 h 20 min") && advice().get(0).contains("'radio silent for 1h'"), advice().get(0));
        restartAll();
        radio(1, 40 * MINUTE);
        assertSentOnlyAfter(80 * MINUTE, "raised");
        assertEquals(List.of(g.wall("a")), RuleTrial.run(RuleParser.parse("radio silent"), AlarmRecords.rules(g.member("a").logbook),
                BEGIN + 7 * 24 * HOUR, g.lookback("a"), new Now(0, g.wall("a") + 1)).rings().stream().map(RuleTrial.Ring::rang).toList());
        g.add("radio silent for 1h");
        assertEquals(List.of(), advice());
    }

    @Test
    void silenceLimitIsCappedAt78HoursForTwoReadingsAMonthApart() throws RuleException {
        g.record("c", "radio", BEGIN - 30 * 24 * HOUR, Rule.TEMPERATURE, -20);
        send("radio", Rule.TEMPERATURE, -20, 0);
        g.add("radio above -15");
        assertEquals(78 * HOUR, shown("radio"));
    }

    @Test
    void dailyTwoHourGapDoesNotRaiseTheSilenceLimit() throws RuleException {
        radio(5, 2 * HOUR);
        g.add("radio above -15");
        assertEquals(6 * MINUTE, shown("radio"));
    }

    @Test
    void steadilyGrowingGapsRaiseTheSilenceLimitToAtMostFourHours() throws RuleException {
        radio(1, 2 * MINUTE);
        g.add("radio above -15");
        for (long pause = 2 * MINUTE; pause < 20 * HOUR; pause += pause / 8) {
            send("radio", Rule.TEMPERATURE, -20, pause);
        }
        assertEquals(4 * HOUR, shown("radio"));
        restartAll();
        assertEquals(4 * HOUR, shown("radio"));
    }

    @Test
    void readingsThatRepeatTimestampAndValueDoNotPreventASilenceAlarm() throws RuleException {
        watch("freezer above -15");
        g.run(5 * MINUTE);
        g.stops("freezer");
        long died = g.wall("c");
        for (int poll = 0; poll < 30; poll++) {
            g.run(10 * SECOND);
            g.record("c", "freezer", died, Rule.TEMPERATURE, -20);
            if (poll == 15) {
                restartAll();
            }
        }
        g.settle();
        assertSentStates("raised");
        assertEquals(0, g.board("a").withinLimits());
        g.reports("freezer", -20);
        g.run(MINUTE);
        assertSentStates("cleared");
    }

    @Test
    void readingThatDiffersFromThePreviousOneOnlyInSignalStrengthIsADuplicate() {
        RepeatedRows repeats = new RepeatedRows();
        assertFalse(isRepeat(repeats, reading("-20", "-70"), 5));
        assertTrue(isRepeat(repeats, reading("-20", "-71"), 5));
        assertFalse(isRepeat(repeats, reading("-19", "-71"), 5), "a clock that stands still");
        assertFalse(isRepeat(repeats, reading("-20", "-71"), 5));
        assertFalse(isRepeat(repeats, reading("-20", "-71"), 6));
    }

    private static CommittedReading reading(String celsius, String signal) {
        return new CommittedReading(1, "s", "", List.of(new CommittedReading.Value(Rule.TEMPERATURE, celsius),
                new CommittedReading.Value("rssi", signal)), "c/1", 1);
    }

    @Test
    void contactThatReportsOnlyChangesIsNotSilentWhileItSendsBatteryReadings() throws RuleException {
        g.reports("other", 1);
        send("hatch", "door_open", 1, MINUTE);
        send("hatch", "door_open", 0, 0);
        g.add("hatch door_open above 0 for 30m");
        for (int i = 0; i < 600; i++) {
            send("hatch", "battery_v", 3, 10 * MINUTE);
            if (i == 20 || i == 580) { // the second time, its last change is further back than a start reads
                assertEquals(1, g.board("a").withinLimits());
                restartAll();
            }
        }
        assertNothingSent();
        send("hatch", "door_open", 1, 0);
        for (int i = 0; i < 4; i++) {
            send("hatch", "battery_v", 3, 10 * MINUTE);
        }
        assertSentStates("raised");
        assertSentOnlyAfter(20 * MINUTE, "raised");
    }

    @Test
    void polledContactRaisesAnAlarmWhenOnlyBatteryReadingsContinue() throws RuleException {
        g.reports("c", "hatch", "door_open", 0);
        g.add("hatch door_open above 0");
        g.run(5 * MINUTE);
        g.reports("c", "hatch", "battery_v", 3);
        assertSentOnlyAfter(MINUTE, "raised");
    }

    @ParameterizedTest
    @CsvSource({"uv_index, 0 1 2 3 5 4 3 2 1", "running, 0 0 0 1 1 1 0 0 0 1 1 1 0 0 0 1"})
    void polledValueThatIsOftenZeroOrOneRaisesAnAlarmWhenItStops(String quantity, String values) throws RuleException {
        g.reports("other", 1);
        for (String value : values.split(" ")) {
            send("roof", quantity, Double.parseDouble(value), MINUTE);
        }
        g.add("roof " + quantity + " outside -1..8");
        for (int i = 0; i < 5; i++) {
            send("roof", "battery_v", 3, MINUTE);
        }
        assertSentStates("raised");
    }

    @Test
    void adviceForASlowSensorSuggestsASilenceRuleLongerThanItsInterval() throws RuleException {
        for (int i = 0; i < 5; i++) {
            send("radio", Rule.TEMPERATURE, -20, 2 * HOUR);
        }
        g.add("radio above -15");
        assertTrue(advice().get(0).contains("'radio silent for 3h'"), advice().get(0));
    }

    private static boolean isRepeat(RepeatedRows repeats, CommittedReading reading, long time) {
        repeats.take(reading, time);
        return repeats.isRepeating();
    }
}
