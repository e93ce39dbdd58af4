package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;
import static sensornet.monitor.alarm.Phones.DEPUTY;
import static sensornet.monitor.alarm.Phones.OWNER;
import static sensornet.monitor.alarm.Phones.WEBHOOK;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.monitor.alarm.book.AlarmRecords;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.Notices;
import sensornet.monitor.notify.delivery.ChannelSpec;

/** What people read when running hosts lose each other. */
@Tag("long")
class NetworkOutageTest extends OutageScenario {
    private static final String C_IS_MISSING = "03:12:01 loud Alarm | Host c has been missing since 03:10. "
            + "That leaves 1 sensor unwatched: freezer-c";

    private List<AlarmRecords.PastAlarm> history() {
        return AlarmRecords.outlines(g.member("a").logbook, alarm -> true, 100, any -> true);
    }

    @ParameterizedTest
    @CsvSource({"0, abc", "0, cab", "7, abc", "19, cab"})
    void personNotifiedOfAMissingHostGetsOneAllClearThatExplainsThePartition(int seconds, String order) {
        dropWifiOfC();
        g.run(5 * MINUTE);
        assertSentTo(OWNER, C_IS_MISSING);
        heal(seconds * SECOND, order);
        List<String> read = words(OWNER);
        assertEquals(1, read.size(), read::toString);
        assertTrue(read.get(0).matches("All clear \\| Host c is back after 5 min.* \\| c and the other hosts could not reach each other"
                + " from 03:10 to 03:15"), read::toString);
        g.run(HOUR);
        assertNothingSentTo(OWNER);
        assertNothingSentTo(DEPUTY);
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.1})
    void routerOutageSendsTheOwnerOneSummaryAndTheWebhookEveryAlarm(double quotaLeft) {
        g.quotaLeft = quotaLeft;
        g.member("a").logbook.append("", Notices.test("makes the sender ask for the quota", 0, "A test").edit());
        g.run(SECOND);
        Stream.of(OWNER, DEPUTY, WEBHOOK).forEach(phones::read);
        switchRouterOff();
        g.run(45 * MINUTE);
        g.offline.clear();
        g.run(5 * SECOND);
        g.cut(List.of("b", "a"), List.of("c"));
        heal(3 * SECOND, "cba");
        g.run(5 * HOUR);
        String outage = "a, b and c could not reach each other from 03:10 to 03:55";
        assertEquals(List.of("Network outage | " + outage), words(OWNER));
        assertNothingSentTo(DEPUTY);
        List<Notice> ofPrograms = phones.read(WEBHOOK).stream().flatMap(message -> message.notices().stream()).toList();
        assertEquals(6, ofPrograms.stream().filter(notice -> notice.state() == Notice.State.RAISED).count());
        assertEquals(6, ofPrograms.stream().filter(notice -> notice.state() == Notice.State.CLEARED).count());
        assertEquals(6, history().size());
        assertEquals(List.of(outage), AlarmRecords.outages(history()).stream().map(AlarmRecords.PastAlarm::outage).toList());
    }

    @Test
    void staggeredReconnectionCountsAsOneOutageAndALaterPartitionAsAnother() {
        switchRouterOff();
        g.run(5 * MINUTE);
        g.cut(List.of("a", "b"), List.of("c"));
        g.run(2 * MINUTE);
        g.merge("a", "b", "c");
        g.run(MINUTE);
        switchRouterOff();
        g.run(3 * MINUTE);
        heal(SECOND, "abc");
        g.run(2 * MINUTE);
        assertEquals(List.of("Network outage | c and the other hosts could not reach each other from 03:10 to 03:17"
                + " | a, b and c could not reach each other from 03:18 to 03:21"), words(OWNER));
        assertEquals(2, AlarmRecords.outages(history()).size());
    }

    @ParameterizedTest
    @CsvSource({"a, false", "c, true"})
    void hostFailureAMinuteAfterAnOutageRaisesItsAlarmOnTime(String host, boolean wasRouterOff) {
        if (wasRouterOff) {
            switchRouterOff();
        } else {
            dropWifiOfC();
        }
        g.run(3 * MINUTE);
        heal(0, "abc");
        phones.read(OWNER);
        g.kill(host);
        g.run(3 * MINUTE);
        assertSentTo(OWNER, "03:16:01 loud Alarm | Host " + host + " has been missing since 03:14. "
                + "That leaves 1 sensor unwatched: freezer-" + host);
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 11, 70})
    void thawThatEndedDuringAnOutageIsReportedAfterwards(int minutes) {
        dropWifiOfC();
        reads("c", -5);
        g.run(5 * MINUTE);
        reads("c", -20);
        g.run((minutes - 5) * MINUTE);
        heal(0, "abc");
        g.run(HOUR);
        String read = words(OWNER).toString();
        assertTrue(read.contains("freezer-c was at -5 °C"), read);
    }

    @Test
    void flakyWifiSendsSixLoudAlarmsInAnHourAndDoesNotExhaustTheQuota() {
        long loudInFirstHour = 0;
        for (int drop = 0; drop < 144; drop++) {
            dropWifiOfC();
            g.run(3 * MINUTE);
            heal(0, "abc");
            g.run(MINUTE);
            List<Phones.Message> read = phones.read(OWNER);
            loudInFirstHour += drop < 12 ? read.stream().filter(Phones.Message::isLoud).count() : 0;
            g.quotaLeft -= read.size() / 250.0;
        }
        assertEquals(6, loudInFirstHour);
        assertTrue(g.quotaLeft > 0.25, "left: " + g.quotaLeft);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hostReportedMissingByTwoIsolatedHostsCausesOneAlarmAndOneAllClear(boolean doesItDie) {
        g.offline.addAll(List.of("b", "c"));
        HOSTS.forEach(host -> g.logbooks.view(host));
        g.run(3 * MINUTE);
        assertEquals(1, phones.read(OWNER).size());
        g.offline.remove("b");
        g.cut(List.of("a", "b"), List.of("c"));
        g.run(2 * MINUTE);
        assertEquals(List.of(false), phones.read(OWNER).stream().map(Phones.Message::isLoud).toList());
        if (doesItDie) {
            g.freeze("c");
            g.start("c");
        }
        heal(0, "abc");
        String read = String.join("\n", words(OWNER));
        assertTrue(read.matches("All clear \\| Host c is back after [^|]*\\| [^|]* could not reach each other [^|]*"), read);
    }

    @Test
    void downtimeOfAHostWhoseClockStoppedIsNotLabelledANetworkOutage() {
        g.kill("c");
        g.run(20 * MINUTE);
        g.clockErrors.put("c", -20 * MINUTE);
        g.offline.add("c");
        g.restartAlone("c");
        g.run(3 * MINUTE);
        heal(5 * SECOND, "cab");
        assertEquals(List.of(""), history().stream().filter(past -> past.alarm().source().host().equals("c"))
                .map(AlarmRecords.PastAlarm::outage).toList());
    }

    @Test
    void hostFailureRightAfterANetworkOutageIsNotAttributedToThatOutage() {
        switchRouterOff();
        g.run(3 * MINUTE);
        heal(0, "abc");
        g.kill("c");
        g.run(3 * MINUTE);
        phones.read(OWNER);
        g.start("c");
        g.run(MINUTE);
        assertEquals(List.of("All clear | Host c is back after 3 min"), words(OWNER));
    }

    @Test
    void reportedOutageTimesIgnoreTheWrongClockOfTheIsolatedHost() {
        g.clockErrors.put("c", -5 * MINUTE);
        dropWifiOfC();
        g.run(5 * MINUTE);
        heal(0, "abc");
        String read = words(OWNER).toString();
        assertTrue(read.contains("from 03:10 to 03:15"), read);
    }

    @Test
    void missingHostIsReportedEvenIfTheChannelCheckAlwaysFails() {
        g.failsChecks = true;
        g.offline.add("c");
        g.kill("a", "b");
        g.run(3 * MINUTE);
        g.offline.clear();
        g.run(5 * MINUTE);
        assertThat(words(OWNER).toString()).contains("Host a has been missing");
    }

    @Test
    void hostDowntimeDuringAnInternetFailureIsSentAsAPastAlarmAndNotAsANetworkOutage() {
        g.offline.addAll(HOSTS);
        g.kill("c");
        g.run(5 * MINUTE);
        g.start("c");
        heal(0, "abc");
        List<String> read = words(OWNER);
        assertEquals(List.of("loud Past alarm | Host c has been missing since 03:10. That leaves 1 sensor unwatched: freezer-c."
                + " Then: Host c is back after 5 min"), read);
        assertEquals(List.of(), AlarmRecords.outages(history()));
    }

    @Test
    void isolatedHostRejoiningAfterAPowerFailureIsReportedAsBackWithNoAlarmAboutTheLeader() {
        dropWifiOfC();
        g.run(3 * MINUTE);
        g.freeze("c");
        g.run(5 * MINUTE);
        g.restartAlone("c");
        g.run(20 * SECOND);
        phones.read(OWNER);
        heal(0, "abc");
        String read = String.join("\n", words(OWNER));
        assertTrue(read.contains("Host c is back after 8 min"), read);
        assertFalse(read.contains("Host a"), read);
    }

    @Test
    void absenceOfAHostWithoutAQuorumIsNotLabelledANetworkOutage() {
        dropWifiOfC();
        g.belowQuorum("c");
        g.run(5 * MINUTE);
        heal(0, "abc");
        assertEquals(List.of(""), history().stream().filter(past -> past.alarm().source().host().equals("c"))
                .map(AlarmRecords.PastAlarm::outage).toList());
    }

    @Test
    void lastRunningHostSendsMissingHostAlarmsWithoutExtraDelay() {
        g.kill("a", "b");
        g.run(3 * MINUTE);
        assertEquals(List.of("03:12:01 loud 2 alarms"), phones.texts(OWNER).stream().map(text -> text.split(" \\| ")[0]).toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 9})
    void lastRunningHostReportsAFailedHostWithinThirtySecondsOfGoingOnline(int seconds) {
        g.offline.add("c");
        g.kill("a", "b");
        g.run(10 * MINUTE + seconds * SECOND);
        g.offline.clear();
        long back = g.wall("");
        g.run(2 * MINUTE);
        List<Phones.Message> read = phones.read(OWNER);
        assertTrue(read.get(0).text().contains("Host a has been missing") && read.get(0).at() <= back + 30 * SECOND, read::toString);
    }

    @Test
    void isolatedHostBackOnlineSendsItsThawAlarmBeforeAnyMissingHostAlarm() {
        dropWifiOfC();
        g.run(5 * MINUTE);
        reads("c", -5);
        g.run(55 * SECOND);
        phones.read(OWNER);
        g.offline.clear();
        g.run(10 * SECOND);
        assertSentTo(OWNER, "03:16:01 loud Alarm | freezer-c is at -5 °C, above -15 °C since 03:15");
    }

    @Test
    void sensorsThatOnlySeemSilentAcrossAPartitionCauseJustTheOutageMessage() throws RuleException {
        g.add("freezer* silent for 1m");
        switchRouterOff();
        g.run(5 * MINUTE);
        heal(5 * SECOND, "abc");
        assertEquals(List.of("Network outage | a, b and c could not reach each other from 03:10 to 03:15"),
                words(OWNER));
    }

    @Test
    void probeThatFailedDuringAnOutageRaisesASilenceAlarm() throws RuleException {
        g.add("freezer* silent for 1m");
        switchRouterOff();
        g.run(MINUTE);
        g.stops("freezer-b");
        g.run(5 * MINUTE);
        heal(5 * SECOND, "abc");
        g.run(2 * MINUTE);
        assertThat(words(OWNER)).anyMatch(text -> text.matches("loud .*freezer-b has been silent.*"));
        reads("b", -20);
        g.run(MINUTE);
        String read = String.join("\n", words(OWNER));
        assertTrue(read.matches("All clear \\| freezer-b reports again [^|]*"), read);
    }

    @ParameterizedTest
    @CsvSource({"5, abc", "50, abc", "50, cab"})
    void reconnectingHostSendsNoReminderForAnAlarmThatEndedDuringThePartition(int minutesSinceItsEnd, String order) {
        reads("a", -5);
        g.run(5 * MINUTE);
        dropWifiOfC();
        g.run((55 - minutesSinceItsEnd) * MINUTE);
        reads("a", -20);
        g.run((minutesSinceItsEnd + 3) * MINUTE);
        phones.read(OWNER);
        phones.read(WEBHOOK);
        heal(8 * SECOND, order);
        reads("b", -5);
        g.run(2 * HOUR);
        for (String channel : List.of(OWNER, WEBHOOK)) {
            List<Phones.Message> read = phones.read(channel);
            assertTrue(read.stream().flatMap(message -> message.notices().stream())
                    .noneMatch(notice -> notice.sensor().equals("freezer-a")), read::toString);
        }
        assertTrue(g.member("a").logbook.all(Notice.KIND).stream().noneMatch(event -> event.field("sensor").equals("freezer-a")));
    }

    @Test
    void isolatedHostBackOnlineSendsNoStaleReminderBeforeItRejoins() {
        reads("a", -5);
        g.run(59 * MINUTE);
        dropWifiOfC();
        reads("a", -20);
        g.run(3 * MINUTE);
        phones.read(OWNER);
        heal(19 * SECOND, "abc");
        String read = String.join("\n", words(OWNER));
        assertFalse(read.contains("freezer-a"), read);
    }

    @Test
    void dayOldAlarmReachesANewPhoneInThePastTenseAndANewWebhookInThePresentTense() throws RuleException {
        reads("a", -5);
        g.run(2 * MINUTE);
        g.ask((desk, now) -> desk.acknowledge("freezer-a", "", Double.NaN, now));
        g.run(24 * HOUR);
        g.channels = List.of(ChannelSpec.of("new", ChannelSpec.Kind.NTFY, 0), ChannelSpec.of("hook", ChannelSpec.Kind.WEBHOOK, 0));
        g.start("d");
        g.run(MINUTE);
        assertEquals(List.of("loud Alarm | freezer-a was at -5 °C at 2 Nov 03:11, above -15 °C since 03:10"), words("new"));
        assertEquals("freezer-a is at -5 °C, above -15 °C since 03:10", phones.read("hook").get(0).notices().get(0).text());
    }
}
