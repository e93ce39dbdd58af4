package sensornet.monitor.alarm;

import static sensornet.monitor.alarm.AlarmGroup.BEGIN;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** Readings whose timestamps are far from the present: those of a wrong clock ring, and those of an old file do not. */
@FullTier
class OddClockAlarmTest extends FreezerScenario {
    private static final long YEAR = 365 * 24 * HOUR;

    private long stamp = BEGIN - YEAR;

    private void send(int readings, long every, long clockStep, double value) {
        for (int i = 0; i < readings; i++) {
            stamp += clockStep;
            g.record("c", "freezer2", stamp, Rule.TEMPERATURE, value);
            g.settle();
            g.run(every);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 100})
    void sensorWithAStoppedOrVerySlowClockRaisesAndClearsItsAlarmOnTime(long clockStep) throws RuleException {
        watch("freezer* above -15 for 20s");
        send(10, SECOND / 2, clockStep, -20);
        send(39, SECOND / 2, clockStep, -10);
        assertNothingSent();
        send(2, SECOND / 2, clockStep, -10);
        assertSentStates("raised");
        send(41, SECOND / 2, clockStep, -20);
        assertSentStates("cleared");
    }

    @Test
    void sensorWhoseClockResetsAndThenStopsStillRaisesAnAlarm() throws RuleException {
        g.record("c", "freezer2", g.wall("c"), Rule.TEMPERATURE, -20);
        g.add("freezer2 above -15");
        send(4, SECOND, 0, -10);
        assertSentStates("raised");
    }

    @Test
    void silenceLimitOfASensorWithAVerySlowClockFollowsArrivalTimes() throws RuleException {
        watch("freezer* above -15");
        send(6, 5 * MINUTE, 1, -20);
        g.news();
        send(5, 5 * MINUTE, 1, -20);
        assertNothingSent();
        assertSentOnlyAfter(10 * MINUTE, "raised");
    }

    @ParameterizedTest
    @ValueSource(longs = {-YEAR, -HOUR, YEAR})
    void alarmDelayCountsFromArrivalIfTheSensorClockIsWrong(long error) throws RuleException {
        watch("freezer* above -15 for 30s");
        stamp = g.wall("c") + error;
        send(1, 0, 0, -10);
        assertSentOnlyAfter(30 * SECOND, "raised");
    }

    @ParameterizedTest
    @ValueSource(longs = {-YEAR, 0, YEAR})
    void sensorWithOneReadingRaisesItsSilenceAlarmOnTimeWhateverItsClock(long error) throws RuleException {
        stamp = g.wall("c") + error;
        send(1, SECOND, 0, -20);
        g.add("freezer2 silent for 30s");
        assertSentOnlyAfter(29 * SECOND, "raised");
    }

    @ParameterizedTest
    @ValueSource(longs = {-YEAR, 0, YEAR})
    void newRuleRaisesAnAlarmForASingleOutOfRangeReadingWhateverItsTimestamp(long error) throws RuleException {
        stamp = g.wall("c") + error;
        send(1, 20 * SECOND, 0, -10);
        g.add("freezer2 above -15");
        assertSentStates("raised");
    }

    @Test
    void replayedOldReadingsOutOfRangeRaiseNoAlarmButACurrentReadingDoes() throws RuleException {
        watch("freezer* above -15");
        send(100, 10, 10 * MINUTE, -10);
        g.add("freezer2 above -14");
        g.run(10 * MINUTE);
        assertNothingSent();
        g.reports("freezer2", -14.5);
        assertSentStates("raised");
    }

    @Test
    void oldReadingsReplayedTwiceOrInPartsRaiseNoAlarm() throws RuleException {
        watch("freezer* above -15");
        for (int part = 0; part < 6; part++) {
            stamp -= part % 2 * 50 * SECOND;
            send(50, 1, SECOND, -10);
            g.run(8 * SECOND);
        }
        assertNothingSent();
    }

    @Test
    void delayOfAnExistingRuleCountsFromTheTimestampsOfReadingsThatArriveHoursLate() throws RuleException {
        watch("freezer* above -15 for 4h");
        g.add("freezer* silent for 2d");
        g.run(4 * HOUR);
        stamp = BEGIN;
        send(2, 0, HOUR, -10);
        assertSentOnlyAfter(HOUR, "raised");
    }
}
