package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** A start leaves old rows unread. If the alarms are the first to meet damage in them, the file is rebuilt only then. */
class RepairedRecordTest extends FreezerScenario {
    private MemoryReadings restartAfterTenWarmMinutes(boolean newestRowsAreSound) throws RuleException {
        g.kill("b", "c");
        g.reports("a", "freezer", Rule.TEMPERATURE, -20);
        g.add("freezer above -15 for 20m");
        g.run(MINUTE);
        g.reports("a", "freezer", Rule.TEMPERATURE, -10);
        g.run(10 * MINUTE);
        MemoryReadings record = (MemoryReadings) g.lookback("a").past();
        record.unreadable = newestRowsAreSound ? null : "freezer";
        record.hasDamagedSpans = true;
        g.restartAlone("a");
        g.run(MINUTE);
        g.news(); // two hosts are missing
        assertFalse(g.board("a").troubles().isEmpty());
        return record;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void alarmDelayKeepsItsStartTimeOnceADamagedFileIsRebuilt(boolean newestRowsAreSound) throws RuleException {
        MemoryReadings record = restartAfterTenWarmMinutes(newestRowsAreSound);
        record.unreadable = null;
        record.hasDamagedSpans = false;
        g.run(5 * SECOND);
        assertEquals(List.of(), g.board("a").troubles());
        assertSentOnlyAfter(9 * MINUTE - 5 * SECOND, "raised");
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(booleans = {false, true})
    void alarmIsStillRaisedIfTheHistoryFileStaysDamaged(boolean newestRowsAreSound) throws RuleException {
        restartAfterTenWarmMinutes(newestRowsAreSound);
        g.run(20 * MINUTE);
        assertSentStates("raised");
    }
}
