package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** The hosts a, b and c have one freezer each, and each test begins at 03:10. */
abstract class OutageScenario {
    static final List<String> HOSTS = List.of("a", "b", "c");

    final AlarmGroup g = new AlarmGroup();
    final Phones phones = new Phones(g);

    @BeforeEach
    void start() throws RuleException {
        g.start("a", "b", "c");
        HOSTS.forEach(host -> reads(host, -20));
        g.add("freezer* above -15 for 1m");
        g.run(10 * MINUTE);
    }

    void reads(String host, double value) {
        g.reports(host, "freezer-" + host, Rule.TEMPERATURE, value);
    }

    void dropWifiOfC() {
        g.offline.add("c");
        g.cut(List.of("a", "b"), List.of("c"));
    }

    void switchRouterOff() {
        g.offline.addAll(HOSTS);
        HOSTS.forEach(host -> g.logbooks.view(host));
        g.settle();
    }

    /** The channels answer that long before the hosts meet. */
    void heal(long meetingMs, String order) {
        g.offline.clear();
        g.run(meetingMs);
        g.merge(order.split(""));
        g.run(MINUTE);
    }

    void assertSentTo(String channel, String... messages) {
        assertEquals(List.of(messages), phones.texts(channel));
    }

    void assertNothingSentTo(String channel) {
        assertSentTo(channel);
    }

    /** Without their times. */
    List<String> words(String channel) {
        return phones.texts(channel).stream().map(text -> text.substring("03:00:00 ".length())).toList();
    }
}
