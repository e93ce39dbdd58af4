package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.Phones.DEPUTY;
import static sensornet.monitor.alarm.Phones.OWNER;
import static sensornet.monitor.alarm.Phones.WEBHOOK;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** To those who are told, a freezer with the probe p1 on host b and p2 on host c is one sensor. Each test begins at 03:01. */
@Tag("long")
class PairMessagesTest {
    private final AlarmGroup g = new AlarmGroup();
    private final Phones phones = new Phones(g);

    @BeforeEach
    void install() throws RuleException {
        GivenNames names = new GivenNames();
        List.of("p1", "p2").forEach(id -> names.give(id, "freezer"));
        g.names = names;
        g.start("a", "b", "c");
        stays("p1", -20, 0);
        stays("p2", -21, 0);
        g.add("freezer above -15 for 5m");
        g.run(MINUTE);
    }

    private void stays(String probe, double value, int minutes) {
        g.reports(probe.equals("p2") ? "c" : "b", probe, Rule.TEMPERATURE, value);
        g.run(minutes * MINUTE);
    }

    private void acknowledge(String subject) throws RuleException {
        g.ask((desk, now) -> desk.acknowledge(subject, "", Double.NaN, now));
    }

    private void assertMessagesMatch(String channel, String... patterns) {
        List<String> texts = phones.texts(channel);
        assertEquals(patterns.length, texts.size(), texts::toString);
        for (int i = 0; i < patterns.length; i++) {
            assertTrue(texts.get(i).matches(patterns[i]), texts::toString);
        }
    }

    @Test
    void secondProbeWarmingAfterAnAcknowledgedEscalationSkipsTheEscalationDelay() throws RuleException {
        stays("p1", -14, 40);
        assertMessagesMatch(DEPUTY,
                "03:36.* loud Alarm . freezer .p1. was at -14 °C at 03:06, above -15 °C since 03:01; its probe p2 was at -21 °C");
        acknowledge("freezer");
        phones.read(WEBHOOK);
        stays("p2", -2, 7);
        assertMessagesMatch(DEPUTY, "03:46.* loud Alarm . freezer .p2. is at -2 °C.*");
        assertEquals(List.of("p1", "p2"), phones.read(WEBHOOK).stream().map(message -> message.notices().get(0).sensor()).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"p1", "p2"})
    void worseAlarmIsSentAtOnceWhileALowQuotaDelaysThePreviousAllClear(String probe) {
        g.quotaLeft = 0.4;
        stays("p1", -14, 10);
        stays("p1", -20, 15);
        assertMessagesMatch(OWNER, ".* loud Alarm .*-14 °C.*");
        stays(probe, -2, 6);
        assertMessagesMatch(OWNER, "03:31:0. loud Alarm . freezer ." + probe + ". is at -2 °C.*");
        g.run(HOUR + 10 * MINUTE);
        assertMessagesMatch(OWNER, ".* loud Alarm continues .*-2 °C.*");
    }

    @Test
    void atLowQuotaASimilarExcursionOfTheSecondProbeSoonAfterTheFirstSendsTheOwnerNothing() {
        g.quotaLeft = 0.4;
        stays("p1", -14, 10);
        stays("p1", -20, 15);
        phones.read(OWNER);
        stays("p2", -13, 20);
        assertMessagesMatch(OWNER);
    }

    @Test
    void escalationContactGetsNoDelayedAllClearWhileTheNextAlarmIsOpen() throws RuleException {
        g.quotaLeft = 0.4;
        stays("p1", -14, 40);
        stays("p1", -20, 15);
        stays("p2", -2, 10);
        acknowledge("freezer");
        phones.read(DEPUTY);
        g.run(2 * HOUR);
        assertMessagesMatch(DEPUTY);
        stays("p2", -20, 6);
        assertMessagesMatch(DEPUTY, ".*All clear.*");
    }

    @Test
    void milderExcursionOfTheSecondProbeRaisesOneAlarmWithTheWorstValue() throws RuleException {
        stays("p1", -2, 10);
        acknowledge("freezer");
        phones.read(OWNER);
        phones.read(WEBHOOK);
        stays("p2", -13, 30);
        assertMessagesMatch(OWNER, ".* loud Alarm . freezer .p1. is at -2 °C, above -15 °C since 03:01; its probe p2 is at -13 °C");
        assertEquals(2, phones.read(WEBHOOK).size(), "the end of the old alarm, and the new one");
    }

    @Test
    void twoProbesThatWorsenTogetherRaiseOneAlarmWithTheWorstValue() {
        stays("p1", -14, 0);
        stays("p2", -14, 10);
        phones.read(WEBHOOK);
        g.stops("p1");
        g.record("b", "p1", g.wall("b") + 1, Rule.TEMPERATURE, -8);
        g.record("c", "p2", g.wall("c") + 1, Rule.TEMPERATURE, 5);
        stays("p2", 5, 0);
        stays("p1", -8, 2);
        assertMessagesMatch(WEBHOOK, ".*a new alarm follows", ".*It got worse: freezer .p2. is at 5 °C.*");
    }

    @ParameterizedTest
    @ValueSource(doubles = {-20, -12})
    void probeOfAnAcknowledgedFailedHostRaisesASilenceAlarmIfTheHostReturnsWithoutIt(double lastValue) throws RuleException {
        stays("p1", lastValue, 10);
        g.kill("b");
        g.stops("p1");
        g.run(5 * MINUTE);
        acknowledge("b");
        g.run(HOUR);
        phones.read(OWNER);
        g.start("b");
        g.run(20 * MINUTE);
        assertMessagesMatch(OWNER,
                ".* Alarm ended, not resolved . Host b is back after .*; but freezer .p1. has given no value since 03:11",
                ".* loud Alarm . freezer .p1. has been silent since 03:11.*The other probe still watches");

        acknowledge("freezer");
        g.run(MINUTE);
        phones.read(OWNER);
        g.kill("b");
        g.run(5 * MINUTE);
        g.start("b");
        g.run(20 * MINUTE);
        assertMessagesMatch(OWNER, ".*Host b has been missing since [0-9:]*", ".* All clear . Host b is back after 5 min");
    }

    @Test
    void probeThatWasWarmWhenItsHostFailedRaisesNoNewAlarmIfItReturnsCold() throws RuleException {
        stays("p1", -12, 10);
        g.kill("b");
        g.run(5 * MINUTE);
        acknowledge("b");
        g.run(HOUR);
        phones.read(OWNER);
        g.stops("p1");
        g.start("b");
        g.run(MINUTE / 10);
        stays("p1", -20, 20);
        assertMessagesMatch(OWNER, ".* All clear . Host b is back after [^;]*");
    }
}
