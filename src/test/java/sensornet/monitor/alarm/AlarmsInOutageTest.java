package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;
import static sensornet.monitor.alarm.Phones.DEPUTY;
import static sensornet.monitor.alarm.Phones.OWNER;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.RuleException;

/** What people read about a sensor that really had an alarm during a network outage. */
@Tag("long")
class AlarmsInOutageTest extends OutageScenario {
    @ParameterizedTest
    @CsvSource({"a, 0, abc", "b, 0, abc", "c, 0, abc", "a, 0, cba", "b, 5, cab", "a, 30, abc"})
    void sensorThatWasSilentDuringARouterOutageIsReportedOnce(String host, int seconds, String order) throws RuleException {
        g.add("freezer* silent for 10m");
        g.stops("freezer-" + host);
        switchRouterOff();
        g.run(50 * MINUTE);
        g.merge(order.split("")); // The hosts reconnect first, then the sensor does, and the uplink comes last.
        g.run(seconds * SECOND + 1);
        reads(host, -20);
        g.run(MINUTE);
        g.offline.clear();
        g.run(5 * MINUTE);
        String read = String.join("\n", words(OWNER));
        assertTrue(read.contains("freezer-" + host + " has been silent since 03:10"), read);
        assertEquals(2, read.split("has been silent").length, read);
        assertEquals(List.of(), g.board("a").alarms());
    }

    /** Both sides raise the alarm at 03:20, and the channels get that of a and b. Returns at 03:30. */
    private void silenceHostAndSensor() throws RuleException {
        g.add("freezer* silent for 10m");
        g.stops("freezer-c");
        dropWifiOfC();
        g.run(20 * MINUTE);
        g.ask((desk, now) -> desk.acknowledge("c", "", Double.NaN, now));
    }

    private void assertOneAlarmAndItsEndSentTo(String channel) {
        List<Notice> notices = phones.read(channel).stream().flatMap(message -> message.notices().stream())
                .filter(notice -> notice.sensor().equals("freezer-c")).toList();
        assertEquals(List.of(Notice.State.RAISED, Notice.State.CLEARED), notices.stream().map(Notice::state).toList(), channel);
        assertEquals(notices.get(0).alarm(), notices.get(1).alarm());
    }

    @ParameterizedTest
    @CsvSource({"true, abc", "false, abc", "true, cab", "false, cab"})
    void acknowledgedSilenceAlarmIsNotSentAgainWhenItsHostReconnects(boolean sensorReturnsFirst, String order) throws RuleException {
        silenceHostAndSensor();
        g.ask((desk, now) -> desk.acknowledge("freezer-c", "", Double.NaN, now));
        if (sensorReturnsFirst) {
            reads("c", -20);
        }
        g.run(3 * MINUTE);
        heal(0, order);
        reads("c", -20);
        g.run(30 * MINUTE);
        assertOneAlarmAndItsEndSentTo(OWNER);
        assertOneAlarmAndItsEndSentTo(Phones.WEBHOOK);
        assertNothingSentTo(DEPUTY);
        assertEquals(0, g.member("a").logbook.all(Notice.KIND).size());
    }

    @Test
    void unacknowledgedSilenceAlarmIsEscalatedOnceAfterItsHostReconnects() throws RuleException {
        silenceHostAndSensor();
        heal(0, "abc");
        g.run(30 * MINUTE);
        reads("c", -20);
        g.run(30 * MINUTE);
        List.of(OWNER, DEPUTY, Phones.WEBHOOK).forEach(this::assertOneAlarmAndItsEndSentTo);
    }

    @Test
    void webhookNotifiedByAnIsolatedHostGetsNoDuplicateAfterReconnection() throws RuleException {
        g.unreachable.add(Phones.WEBHOOK);
        silenceHostAndSensor();
        g.unreachable.clear();
        g.unreachable.add(OWNER); // The owner's all-clear will wait longer than the logbook keeps a message that was sent.
        g.offline.addAll(HOSTS);
        g.offline.remove("c");
        g.run(8 * MINUTE);
        heal(0, "abc");
        reads("c", -20);
        g.run(30 * MINUTE);
        assertOneAlarmAndItsEndSentTo(Phones.WEBHOOK);
    }

    @Test
    void reconnectingHostDoesNotEscalateAnAlarmThatHasEnded() throws RuleException {
        reads("a", -5);
        g.run(3 * MINUTE);
        dropWifiOfC();
        g.ask((desk, now) -> desk.acknowledge("freezer-a", "", Double.NaN, now));
        reads("a", -20);
        g.run(28 * MINUTE + 20 * SECOND);
        heal(19 * SECOND, "abc");
        assertNothingSentTo(DEPUTY);
    }

    @Test
    void isolatedHostEscalatesAsSoonAsItIsOnlineIfOnlyTheWebhookWasNotified() {
        g.unreachable.add(OWNER);
        reads("c", -5);
        g.run(3 * MINUTE);
        dropWifiOfC();
        g.offline.addAll(HOSTS);
        g.run(28 * MINUTE + 20 * SECOND);
        g.offline.remove("c");
        g.run(10 * SECOND);
        assertThat(words(DEPUTY).toString()).contains("freezer-c was at -5 °C");
    }

    @ParameterizedTest
    @CsvSource({"0, abc", "19, abc", "19, bca"})
    void sensorStillSilentAfterAnOutageNotifiesOnceAndNeedsOneAcknowledgement(int seconds, String order) throws RuleException {
        g.add("freezer* silent for 1m");
        g.stops("freezer-b");
        switchRouterOff();
        g.run(2 * MINUTE);
        heal(seconds * SECOND, order);
        List<Phones.Message> loud = phones.read(OWNER).stream().filter(Phones.Message::isLoud).toList();
        assertEquals(1, loud.size(), loud::toString);
        String id = loud.get(0).notices().stream().filter(notice -> notice.sensor().equals("freezer-b")).findFirst().orElseThrow().alarm();
        g.ask((desk, now) -> desk.acknowledge(id, "", Double.NaN, now));
        g.run(40 * MINUTE);
        assertNothingSentTo(DEPUTY);
        reads("b", -20);
        g.run(15 * MINUTE);
        String read = String.join("\n", words(OWNER));
        assertTrue(read.matches("All clear \\| freezer-b reports again [^|]*"), read);
    }
}
