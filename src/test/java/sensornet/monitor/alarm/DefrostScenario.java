package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import sensornet.monitor.alarm.notice.AlarmBoard;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.message.Errand;

/** Three hosts, a freezer and three channels. The rule raises an alarm after ten minutes, and clears it after five. */
abstract class DefrostScenario {
    static final String RULE = "freezer* above -15 for 10m until -17";
    static final String RECOVERED = "phone: freezer is watched again: it is back within its limits, so its snooze has ended."
            + " At worst it was at 15 °C.";

    final AlarmGroup g = new AlarmGroup();
    final GivenNames names = new GivenNames();
    final List<String> told = new ArrayList<>();

    @BeforeEach
    void install() throws RuleException {
        g.names = names;
        g.channels = List.of(ChannelSpec.of("phone", ChannelSpec.Kind.TELEGRAM, 0), ChannelSpec.of("siren", ChannelSpec.Kind.WEBHOOK, 0),
                ChannelSpec.of("deputy", ChannelSpec.Kind.TELEGRAM, 20 * MINUTE));
        g.onArrival = send -> {
            if (send.errand() instanceof Errand.Tell tell) {
                told.add(send.channel().name() + ": " + tell.memo().text());
            }
            send.notices().forEach(notice -> told.add(send.channel().name() + ": " + notice.state().word()));
        };
        g.start("a", "b", "c");
        g.reports("freezer", -20);
        g.add(RULE);
        g.run(MINUTE);
    }

    String defrost(String sensors, String length) throws RuleException {
        return g.ask((desk, now) -> desk.defrost(sensors, length, "yearly", now));
    }

    void reads(double value, long ms) {
        g.reports("freezer", value);
        g.run(ms);
    }

    void useRules(double value, String... rules) throws RuleException {
        g.ask((desk, now) -> desk.remove(RULE, now));
        reads(value, HOUR);
        for (String rule : rules) {
            g.add(rule);
        }
    }

    void pauses(long ms) {
        g.stops("freezer");
        g.run(ms);
    }

    /** A message to people waits a moment for others. */
    void assertSent(String... messages) {
        g.run(messages.length == 0 ? 0 : MINUTE);
        assertEquals(List.of(messages), told.stream().sorted().toList(), g.news()::toString);
        told.clear();
    }

    void assertNothingSent() {
        assertSent();
    }

    void assertSnoozed(String... expected) {
        assertEquals(List.of(expected), g.board("c").snoozes().stream().map(AlarmBoard.Snooze::name).toList());
    }

    void assertNothingSnoozed() {
        assertSnoozed();
    }

    void assertSnoozeEndsAfter(long ms, String... messages) {
        g.run(ms - SECOND);
        assertSnoozed("freezer");
        assertNothingSent();
        g.run(SECOND);
        assertNothingSnoozed();
        assertSent(messages);
    }
}
