package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.BEGIN;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.monitor.alarm.book.AlarmRecords;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;

/** However rows arrive, and whoever asks, the same values give the same episodes. */
@Tag("long")
class OneJudgeTest extends FreezerScenario {
    private static final String RULE = "freezer above -15 for 20m";
    private static final int DOOR_SHUTS = 34;

    private void minutes(int count, double value) {
        for (int i = 0; i < count; i++) {
            upload(0, value);
            g.settle();
            g.run(MINUTE);
        }
    }

    /** Minutes of the backlog that began at that time. */
    private void backlog(long began, int from, int to) {
        for (int minute = from; minute < to; minute++) {
            g.record("c", "freezer", began + minute * MINUTE, Rule.TEMPERATURE, minute >= DOOR_SHUTS - 4 && minute < DOOR_SHUTS ? -5 : -20);
        }
    }

    private List<Notice> ofTheRule(Notice.State state) {
        return g.received.stream().filter(notice -> notice.rule().startsWith("freezer above") && notice.state() == state).toList();
    }

    private long awayForHours(boolean isExcused) throws RuleException {
        minutes(10, -20);
        g.add(RULE);
        if (isExcused) {
            g.add("freezer silent for 2d");
        }
        long began = g.wall("c");
        g.run(210 * MINUTE);
        return began;
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void briefExcursionAtTheEndOfAPartialUploadRaisesNoLimitAlarmIfTheRestFollows(boolean isExcused, boolean isPresentFirst)
            throws RuleException {
        long began = awayForHours(isExcused);
        if (isPresentFirst) {
            upload(0, -20);
        }
        backlog(began, 0, DOOR_SHUTS);
        g.run(5 * MINUTE);
        backlog(began, DOOR_SHUTS, 210);
        minutes(60, -20);
        assertEquals(List.of(), ofTheRule(Notice.State.RAISED));
    }

    @Test
    void backlogThatEndsOutOfRangeIsReportedAsAnExcursionLastingUntilTheSilenceLimit() throws RuleException {
        long began = awayForHours(false);
        upload(0, -20);
        backlog(began, 0, DOOR_SHUTS);
        minutes(30, -20);
        assertEquals(List.of("freezer was above -15 °C from 03:40 to 04:03; the worst was -5 °C"),
                ofTheRule(Notice.State.RAISED).stream().map(Notice::text).toList());
    }

    @Test
    void lateInRangeReadingRestartsTheAlarmDelay() throws RuleException {
        minutes(10, -20);
        g.add(RULE);
        minutes(1, -5);
        g.run(14 * MINUTE);
        upload(0, -5);
        g.record("c", "freezer", g.wall("c") - 5 * MINUTE, Rule.TEMPERATURE, -20);
        minutes(19, -5);
        assertNothingSent();
        minutes(1, -5);
        assertSentStates("raised");
    }

    @Test
    void longSilencePausesTheAlarmDelayWithoutEndingTheExcursion() throws RuleException {
        minutes(10, -20);
        g.add("freezer above -15 for 3h");
        minutes(60, -5);
        g.run(5 * HOUR);
        minutes(60, -5);
        assertEquals(List.of(), ofTheRule(Notice.State.RAISED), "59 minutes, an hour in which the last value stood, and 60 minutes");
        minutes(2, -5);
        assertEquals(List.of(BEGIN + 10 * MINUTE), ofTheRule(Notice.State.RAISED).stream().map(Notice::since).toList());
    }

    @ParameterizedTest
    @CsvSource({"20m, 34, 6", "20m, 51, 9", "10m, 170, 30", "0s, 17, 3"})
    void aFreezerThatKeepsRelapsingGetsAnAlarmAndAnAllClearEachTime(String delay, int bad, int good) throws RuleException {
        minutes(10, -20);
        g.add("freezer above -15 for " + delay);
        for (int cycle = 0; cycle < 10; cycle++) {
            minutes(bad, -10);
            minutes(1, -20);
            if (cycle == 5) {
                restartAll();
            }
            minutes(good - 1 + cycle % 2, -20);
        }
        assertEquals(10, ofTheRule(Notice.State.RAISED).size());
        assertEquals(10, ofTheRule(Notice.State.CLEARED).size());
        minutes(good, -20);
        minutes(2, -10);
        minutes(10, -20);
        assertEquals(delay.equals("0s") ? 11 : 10, ofTheRule(Notice.State.RAISED).size(), "a door after it is not more of it");
    }

    @Test
    void alarmDoesNotInheritThePreviousAlarmsWorstValueAfterARestart() throws RuleException {
        minutes(10, -20);
        g.add(RULE);
        minutes(30, 9);
        minutes(90, -20);
        minutes(30, -5);
        restartAll();
        minutes(10, -20);
        assertTrue(last().text().endsWith("the worst was -5 °C"), last().text());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void testingARuleAgainstTheHistoryFindsTheSameEpisodesThatRaisedAlarms(long seed) throws RuleException {
        Random random = new Random(seed);
        minutes(10, -20);
        g.add(RULE);
        for (int spell = 0; spell < 40; spell++) {
            minutes(1 + random.nextInt(random.nextBoolean() ? 15 : 90), -14 + random.nextInt(10));
            g.run(random.nextInt(8) == 0 ? random.nextInt(120) * MINUTE : 0);
            minutes(1 + random.nextInt(random.nextBoolean() ? 12 : 90), -20);
        }
        minutes(150, -20);
        List<RuleTrial.Ring> rings = RuleTrial.run(RuleParser.parse(RULE), List.of(), BEGIN, g.lookback("a"), g.member("a").now()).rings();
        List<AlarmRecords.PastAlarm> rang = AlarmRecords.outlines(g.member("a").logbook, alarm -> alarm.source().rule().equals(RULE), 100,
                any -> true)
                .stream().filter(past -> !past.ending().text().contains("it has got worse")).toList(); // a trial shows each trouble once
        assertTrue(rings.size() > 5, rings::toString);
        assertEquals(rang.stream().map(past -> List.of(past.alarm().since() / SECOND, past.ending().lastedMs() / SECOND,
                        (long) past.ending().evidence().worst())).toList(),
                rings.stream().map(ring -> List.of(ring.since() / SECOND, (ring.until() - ring.since()) / SECOND, (long) ring.worst()))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"freezer above 0", "freezer silent for 2m"})
    void thawInABacklogIsReportedAlthoughItsReadingIntervalExceedsTheSilenceLimit(String shortLimit) throws RuleException {
        watch(RULE);
        g.add(shortLimit);
        g.run(HOUR);
        g.stops("freezer");
        long began = g.wall("c");
        g.run(4 * HOUR);
        g.reports("freezer", -20);
        for (int minute = 10; minute < 240; minute += 10) {
            g.record("c", "freezer", began + minute * MINUTE, Rule.TEMPERATURE, minute / 60 == 1 || minute == 200 ? -8 : -20);
        }
        g.run(HOUR);
        assertEquals(List.of("freezer was above -15 °C from 05:00 to 06:00; the worst was -8 °C"),
                ofTheRule(Notice.State.RAISED).stream().map(Notice::text).toList());
    }

    @Test
    void aProbeThatGivesOneGoodValueAndStopsGetsNoAllClear() throws RuleException {
        watch(RULE);
        g.reports("freezer", -5);
        g.run(30 * MINUTE);
        assertSentStates("raised");
        g.reports("freezer", -20);
        g.stops("freezer");
        g.run(15 * MINUTE);
        assertNothingSent();
        g.reports("freezer", -20);
        g.run(2 * SECOND);
        assertSentStates("cleared");
    }
}
