package sensornet.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.alarm.AlarmGroup.HOUR;
import static sensornet.alarm.AlarmGroup.MINUTE;
import static sensornet.alarm.AlarmGroup.SECOND;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sensornet.logbook.Edit;
import sensornet.logbook.LostEvents;

/** The alarm for events that a start could not read. */
class LossAlarmTest {
    private final AlarmGroup g = new AlarmGroup();

    private void restartWithLoss(String key) {
        g.restartAlone("a");
        g.member("a").logbook.append("", Edit.put(LostEvents.KIND, key, Map.of()));
        g.settle();
    }

    private void expect(long ms, String... states) {
        g.run(ms);
        List<String> news = g.news();
        assertEquals(List.of(states), news.stream().map(text -> text.substring(0, text.indexOf(':'))).toList(), news.toString());
    }

    @Test
    void itRingsUntilItIsAcknowledgedAndEachFurtherLossRingsAnew() throws RuleException {
        g.start("a").reports("a", "s", Rule.TEMPERATURE, 4);
        restartWithLoss("1");
        expect(MINUTE, "raised");
        g.restartAlone("a");
        expect(HOUR, "reminder");
        restartWithLoss("2");
        expect(MINUTE, "cleared", "raised");
        g.ask((desk, now) -> desk.acknowledge("group", "", now));
        expect(SECOND, "cleared");
        g.restartAlone("a");
        expect(5 * MINUTE);
        restartWithLoss("3");
        expect(MINUTE, "raised");
    }

    @Test
    void itWaitsForAHostThatMayHaveTheEvents() {
        g.start("a", "b").reports("a", "s", Rule.TEMPERATURE, 4);
        g.freeze("b");
        restartWithLoss("1");
        expect(MINUTE);
        g.start("b");
        expect(2 * SECOND);
        g.member("a").logbook.append("", Edit.remove(LostEvents.KIND, "1"));
        expect(HOUR);
    }
}
