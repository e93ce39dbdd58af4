package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** Three hosts and a freezer. */
abstract class FreezerScenario {
    final AlarmGroup g = new AlarmGroup();
    final GivenNames names = new GivenNames();

    FreezerScenario() {
        g.names = names;
        g.start("a", "b", "c");
    }

    void assertSent(String... messages) {
        assertEquals(List.of(messages), g.news());
    }

    void assertNothingSent() {
        assertSent();
    }

    void assertSentStates(String... states) {
        assertEquals(List.of(states), g.news().stream().map(message -> message.substring(0, message.indexOf(':'))).toList());
    }

    void acknowledge() throws RuleException {
        g.ask((desk, now) -> desk.acknowledge("freezer", "", Double.NaN, now));
    }

    void restartAll() {
        g.freeze("a", "b", "c");
        g.start("a", "b", "c");
    }

    /** The freezer hands in these values, the last measured now, and nobody steps yet. */
    void upload(long every, double... values) {
        for (int i = 0; i < values.length; i++) {
            g.record("c", "freezer", g.wall("c") - (values.length - 1 - i) * every, Rule.TEMPERATURE, values[i]);
        }
    }

    Notice last() {
        return g.received.get(g.received.size() - 1);
    }

    void watch(String rule) throws RuleException {
        g.reports("freezer", -20);
        g.add(rule);
    }

    /** Nothing before that time, and these at it. */
    void assertSentOnlyAfter(long ms, String... states) {
        g.run(ms - SECOND);
        assertNothingSent();
        g.run(SECOND);
        assertSentStates(states);
    }

    void assertNothingSentFor(long ms) {
        assertSentOnlyAfter(ms);
    }
}
