package sensornet.monitor.alarm.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;

/** One judge, with a reading every five minutes and a silence limit of 20. */
class JudgeTest {
    private static final long INTERVAL = 5 * MINUTE;
    private static final long SILENCE_LIMIT = 20 * MINUTE;

    private Judge judge;
    private long time;

    private void under(String rule) throws RuleException {
        judge = new Judge(RuleParser.parse(rule), Now.SAME);
    }

    private void read(double... values) {
        for (double value : values) {
            judge.take(Sample.at(time, value), SILENCE_LIMIT);
            time += INTERVAL;
        }
    }

    @Test
    void relapseIsDetectedAlthoughItPassesThroughTheHysteresisBand() throws RuleException {
        under("freezer above -15 for 20m until -17");
        read(-9, -18, -19, -16, -10);
        assertEquals(-19, judge.beforeRelapse().value());
    }

    @Test
    void valuesInsideTheHysteresisBandDoNotCountAsARecovery() throws RuleException {
        under("freezer above -15 for 20m until -17");
        read(-9, -16, -16, -16, -10);
        assertNull(judge.beforeRelapse());
    }

    @Test
    void timeBeyondTheSilenceLimitDoesNotCountTowardsTheAlarmDelay() throws RuleException {
        under("tank level_pct below 20 for 1h");
        read(10);
        time = 50 * MINUTE;
        read(10);
        assertEquals(90 * MINUTE, judge.nextDecision(), "the value stood for 20 minutes, and 30 are unknown");
    }

    @Test
    void evaluationBecomesIdleAfterABriefExcursionOnceThreeTimesTheRuleDelayHasPassed() throws RuleException {
        under("freezer above -15 for 10m");
        read(-10, -20, -20, -20, -20, -20, -20);
        assertFalse(judge.isIdle());
        read(-20);
        assertTrue(judge.isIdle());
    }
}
