package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookFullException;

@Tag("long")
class CrowdedAlarmTest {
    private final AlarmGroup g = new AlarmGroup().start("c");

    private long told(Notice.State state) {
        return g.received.stream().filter(notice -> notice.state() == state).count();
    }

    @Test
    void alarmIsRaisedAndClearedAlthoughOtherEventsHaveFilledTheLogbook() throws RuleException {
        for (String kind : List.of("import", "note", "name", "later.kind")) {
            assertThrows(LogbookFullException.class, () -> IntStream.range(0, 50_000)
                    .forEach(i -> g.member("c").logbook.append("", Edit.put(kind, "k" + i, Map.of()))));
        }
        g.member("c").logbook.append("", Edit.put("findings", "c", Map.of("text", "x".repeat(2_000))));
        g.reports("freezer", -20);
        g.add("freezer above -15");
        g.reports("freezer", 3);
        g.run(AlarmGroup.MINUTE);
        g.reports("freezer", -20);
        g.run(5 * AlarmGroup.MINUTE);
        assertEquals(List.of(1L, 1L), List.of(told(Notice.State.RAISED), told(Notice.State.CLEARED)));
    }

    @Test
    void everyAlarmGetsItsAllClearWhenTheMaximumNumberOfAlarmsIsOpen() throws RuleException {
        g.channels = List.of(ChannelSpec.of("ops", ChannelSpec.Kind.NTFY, 0));
        g.start("c");
        allReport(-20, 1);
        g.add("s0* above -15");
        g.add("s1* above -15");
        allReport(3, 12);
        assertEquals(Assessment.MAX_OPEN, told(Notice.State.RAISED));
        g.ask((desk, now) -> desk.acknowledge("s*", "", Double.NaN, now));
        allReport(-20, 12);
        assertEquals(Assessment.MAX_OPEN, told(Notice.State.CLEARED));
    }

    private void allReport(double value, int times) {
        for (int time = 0; time < times; time++) {
            for (int i = 0; i < Assessment.MAX_OPEN; i++) {
                g.record("c", "s" + i % 2 + i, g.wall("c"), Rule.TEMPERATURE, value);
            }
            g.run(20 * AlarmGroup.SECOND);
        }
    }
}
