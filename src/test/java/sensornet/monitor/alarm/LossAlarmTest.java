package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LostEvents;

/** The alarm for events that a start could not read. */
class LossAlarmTest {
    private final AlarmGroup g = new AlarmGroup();

    private void restartWithLoss(String key) {
        g.restartAlone("a");
        g.member("a").logbook.append("", Edit.put(LostEvents.KIND, key, Map.of()));
        g.settle();
    }

    private void assertSentWithin(long ms, String... states) {
        g.run(ms);
        List<String> news = g.news();
        assertEquals(List.of(states), news.stream().map(text -> text.substring(0, text.indexOf(':'))).toList(), news.toString());
    }

    private void assertNothingSentFor(long ms) {
        assertSentWithin(ms);
    }

    @Test
    void eachLossOfLogbookEventsRaisesANewAlarmThatStaysOpenUntilAcknowledgedOrReplaced() throws RuleException {
        g.start("a").reports("a", "s", Rule.TEMPERATURE, 4);
        restartWithLoss("1");
        assertSentWithin(MINUTE, "raised");
        g.restartAlone("a");
        assertSentWithin(HOUR, "reminder");
        restartWithLoss("2");
        assertSentWithin(MINUTE, "cleared", "raised");
        g.ask((desk, now) -> desk.acknowledge("group", "", Double.NaN, now));
        assertSentWithin(SECOND, "cleared");
        g.restartAlone("a");
        assertNothingSentFor(5 * MINUTE);
        restartWithLoss("3");
        assertSentWithin(MINUTE, "raised");
    }

    @Test
    void lostLogbookEventsRaiseNoAlarmIfRecoveredSoonAfterAnotherHostReturns() {
        g.start("a", "b").reports("a", "s", Rule.TEMPERATURE, 4);
        g.freeze("b");
        restartWithLoss("1");
        assertNothingSentFor(MINUTE);
        g.start("b");
        assertNothingSentFor(2 * SECOND);
        g.member("a").logbook.append("", Edit.remove(LostEvents.KIND, "1"));
        assertNothingSentFor(HOUR);
    }
}
