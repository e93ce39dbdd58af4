package sensornet.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.alarm.AlarmGroup.SECOND;

import java.util.List;

/** Three hosts and a freezer. */
abstract class FreezerScenario {
    final AlarmGroup g = new AlarmGroup().start("a", "b", "c");

    void hears(String... messages) {
        assertEquals(List.of(messages), g.news());
    }

    void heard(String... states) {
        assertEquals(List.of(states), g.news().stream().map(message -> message.substring(0, message.indexOf(':'))).toList());
    }

    void watch(String rule) throws RuleException {
        g.reports("freezer", -20);
        g.add(rule);
    }

    /** Nothing before that time, and these at it. */
    void after(long ms, String... states) {
        g.run(ms - SECOND);
        heard();
        g.run(SECOND);
        heard(states);
    }
}
