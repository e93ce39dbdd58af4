package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.Delivery;
import sensornet.monitor.notify.message.Errand;

/** What people get of a trouble, beside a webhook that gets every state. */
@Tag("long")
class NewsTest {
    private static final long TICK = 15 * SECOND;
    private static final int SENSORS = 20;

    private final AlarmGroup g = new AlarmGroup();
    /** The seconds between the readings of each sensor of the receiver. */
    private IntUnaryOperator interval = sensor -> 300;
    private long ticks;

    NewsTest() {
        g.channels = List.of(ChannelSpec.of("hook", ChannelSpec.Kind.WEBHOOK, 0), ChannelSpec.of("phone", ChannelSpec.Kind.TELEGRAM, 0),
                ChannelSpec.of("boss", ChannelSpec.Kind.TELEGRAM, 30 * MINUTE));
        g.start("a", "b", "c");
    }

    private List<Delivery.Send> sends(String channel) {
        return g.sends.stream().filter(send -> send.channel().id().equals(channel)).toList();
    }

    /** Each message as the number and the state of its notices. */
    private List<String> got(String channel) {
        return sends(channel).stream().filter(send -> send.errand() == null)
                .map(send -> send.notices().size() + " " + send.notices().get(0).state().word()).toList();
    }

    private Map<String, Long> counted(String channel) {
        return got(channel).stream().collect(Collectors.groupingBy(message -> message, Collectors.counting()));
    }

    private List<String> quietLines(String channel) {
        return sends(channel).stream().map(Delivery.Send::errand).filter(Errand.Tell.class::isInstance).map(Errand.Tell.class::cast)
                .map(tell -> tell.memo().title() + ": " + tell.memo().text()).toList();
    }

    private void receive(long ms, IntPredicate isHeard) {
        for (long end = ticks + ms / TICK; ticks < end; ticks++) {
            for (int i = 0; i < SENSORS; i++) {
                if (isHeard.test(i) && (ticks + i) % (interval.applyAsInt(i) * SECOND / TICK) == 0) {
                    g.record("c", "s" + i, g.wall("c"), Rule.TEMPERATURE, -20);
                }
            }
            g.settle();
            g.run(TICK);
        }
    }

    private void watchReceiver(String rule) throws RuleException {
        receive(HOUR, any -> true);
        g.add(rule);
        receive(10 * MINUTE, any -> true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"s* above -15", "s* above -15 for 20m", "s* silent for 12m"})
    void twentySensorsFallingSilentTogetherSendThePhoneOneAlarmAndOneAllClear(String rule) throws RuleException {
        watchReceiver(rule);
        receive(30 * MINUTE, any -> false);
        receive(10 * MINUTE, any -> true);
        assertEquals(List.of("20 raised", "20 cleared"), got("phone"));
        assertEquals(Map.of("1 raised", 20L, "1 cleared", 20L), counted("hook"));
    }

    @Test
    void twentySilentSensorsEscalateInOneMessageAndTheNineteenThatReturnShareOneAllClear() throws RuleException {
        watchReceiver("s* above -15");
        receive(17 * MINUTE, any -> false);
        g.kill("a");
        g.start("a");
        receive(33 * MINUTE, any -> false);
        receive(11 * MINUTE, sensor -> sensor != 7);
        assertEquals(List.of("20 raised", "19 cleared"), got("phone"));
        assertEquals(got("phone"), got("boss"));
    }

    @Test
    void silenceAlarmsOfFastSensorsDoNotWaitForSlowSensors() throws RuleException {
        interval = sensor -> 30 + 15 * (sensor / 2);
        watchReceiver("s* above -15");
        receive(150 * SECOND, any -> false);
        assertEquals(1, got("phone").size());
        receive(28 * MINUTE, any -> false);
        receive(10 * MINUTE, any -> true);
        assertEquals(3, got("phone").size(), got("phone").toString());
    }

    @Test
    void silenceAlarmOfASingleSensorIsSentWithoutAGroupingDelay() throws RuleException {
        watchReceiver("s* above -15");
        for (int i = 0; i < 200 && got("hook").isEmpty(); i++) {
            receive(TICK, sensor -> sensor != 7);
        }
        g.run(2 * SECOND);
        assertEquals(List.of("1 raised"), got("phone"));
    }

    @Test
    void hysteresisKeepsAFluctuatingFreezerInOneAlarmThatIsEscalated() throws RuleException {
        g.reports("freezer", -20);
        g.add("freezer above -15 until -17");
        for (int i = 0; i < 10; i++) {
            g.reports("freezer", -5);
            g.run(17 * MINUTE);
            g.reports("freezer", -16);
            g.run(3 * MINUTE);
        }
        g.reports("freezer", -20);
        g.run(7 * MINUTE);
        assertEquals(Map.of("1 raised", 1L, "1 cleared", 1L, "1 reminder", 3L), counted("phone"));
        assertEquals(List.of("1 raised", "1 reminder", "1 reminder", "1 reminder", "1 cleared"), got("boss"));
    }

    /** Two freezers report every half hour. */
    private void hours(int hours, double first, double second) {
        for (int i = 0; i < 2 * hours; i++) {
            g.record("c", "f1", g.wall("c"), Rule.TEMPERATURE, first);
            g.record("c", "f2", g.wall("c"), Rule.TEMPERATURE, second);
            g.settle();
            g.run(30 * MINUTE);
        }
    }

    @Test
    void acknowledgedAlarmsGetOneQuietMessageADayWithTheirCurrentValues() throws RuleException {
        hours(2, -10, -20);
        g.add("f* above -15");
        g.run(2 * SECOND);
        g.ask((desk, now) -> desk.acknowledge("f1", "", Double.NaN, now));
        hours(2, -10, -12);
        g.ask((desk, now) -> desk.acknowledge("f2", "", Double.NaN, now));
        hours(23, -11, -12);
        g.freeze("a", "b", "c");
        g.start("a", "b", "c");
        hours(24, -11, -20);
        assertEquals(List.of("Still open: f1 is at -11 °C, above -15 °C since 2 Nov 03:00; acknowledged by anna\n"
                + "f2 is at -12 °C, above -15 °C since 2 Nov 05:00; acknowledged by anna",
                "Still open: f1 is at -11 °C, above -15 °C since 2 Nov 03:00; acknowledged by anna"),
                quietLines("phone").stream().skip(2).toList());
        assertEquals(List.of(), quietLines("boss").stream().filter(line -> line.contains("f1")).toList());
        assertEquals(List.of("1 raised", "1 raised", "1 reminder", "1 reminder", "1 cleared"), got("hook"));
    }
}
