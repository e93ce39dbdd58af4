package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;
import static sensornet.monitor.alarm.notice.Notice.State.CLEARED;
import static sensornet.monitor.alarm.notice.Notice.State.RAISED;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.domain.health.Part;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;

/** A freezer thaws and recovers while no message can be sent. The messages must survive a second fault, and follow later (A2, A5). */
@Tag("long")
class QueuedThawTest {
    private static final ChannelSpec OPS = ChannelSpec.of("ops", Kind.NTFY, 0);
    private static final ChannelSpec BOSS = ChannelSpec.of("boss", Kind.NTFY, 10 * MINUTE);

    private final AlarmGroup group = new AlarmGroup();

    private void start(String host, ChannelSpec... channels) {
        group.channels = List.of(channels);
        group.start(host);
    }

    private void monitorOn(String host, String recipients) throws RuleException {
        group.reports(host, "freezer", Rule.TEMPERATURE, -20);
        group.add("freezer above -15 for 10m" + recipients);
        group.run(5 * MINUTE);
    }

    private void measure(String host, double value, long ms) {
        group.reports(host, "freezer", Rule.TEMPERATURE, value);
        group.run(ms);
    }

    private void thawAndRecoverOn(String host) {
        measure(host, -2, 2 * HOUR);
        measure(host, -20, HOUR);
    }

    /** Leaves out duplicates with the same key, which hosts may send as they join (A3). */
    private List<Notice.State> thawSentTo(String channel) {
        Set<String> keys = new HashSet<>();
        return group.sends.stream().filter(send -> send.channel().id().equals(channel)).flatMap(send -> send.notices().stream())
                .filter(notice -> notice.rule().contains("above") && keys.add(notice.key())).map(Notice::state).toList();
    }

    private void assertThawFollows(String channel) {
        group.run(HOUR);
        assertThat(thawSentTo(channel)).containsExactly(RAISED, CLEARED);
    }

    /** Cuts the offline hosts off from host a for so long that each side removes the other's offers. */
    private void thawInPartition(String... offline) throws RuleException {
        monitorOn("b", "");
        group.offline.addAll(List.of(offline));
        group.cut(List.of("a"), List.of(offline));
        group.run(30 * MINUTE);
        thawAndRecoverOn("b");
        group.offline.clear();
    }

    @ParameterizedTest
    @CsvSource({"NTFY, b", "NTFY, a b", "WEBHOOK, b", "WEBHOOK, a b"})
    void thawInAPartitionIsSentAfterARestart(Kind kind, String restarted) throws RuleException {
        start("a", ChannelSpec.of("ops", kind, 0));
        group.start("b");
        thawInPartition("b");
        group.member("a").hung.add(Part.NOTIFY);
        group.freeze(restarted.split(" "));
        group.start(restarted.split(" "));
        group.merge("a", "b");
        group.run(SECOND);
        group.member("a").hung.clear();
        group.member("a").wake();
        assertThawFollows("ops");
    }

    @ParameterizedTest
    @EnumSource(names = {"NTFY", "WEBHOOK"})
    void thawInAPartitionIsSentIfTheLeaderHasNoChannel(Kind kind) throws RuleException {
        start("c");
        start("a", ChannelSpec.of("ops", kind, 0));
        group.start("b");
        thawInPartition("c", "b");
        group.merge("c", "a", "b");
        assertThawFollows("ops");
    }

    @Test
    void thawInAPartitionIsSentIfAllHostsWithTheChannelFailDuringTheMerge() throws RuleException {
        start("c");
        start("a", OPS);
        group.start("b");
        thawInPartition("c", "b");
        group.member("a").hung.add(Part.NOTIFY);
        group.member("b").hung.add(Part.NOTIFY);
        group.merge("c", "a", "b");
        group.kill("a", "b");
        group.run(HOUR);
        start("a", OPS);
        assertThawFollows("ops");
    }

    @Test
    void channelAddedAfterAPartitionGetsNoEndedAlarm() throws RuleException {
        start("a", OPS);
        group.start("b");
        thawInPartition("b");
        group.freeze("a", "b");
        group.channels = List.of(OPS, ChannelSpec.of("new", Kind.NTFY, 0));
        group.start("a", "b").merge("a", "b");
        assertThawFollows("ops");
        assertThat(thawSentTo("new")).isEmpty();
    }

    @Test
    void thawWaitsForAStandInChannelOnAHostThatIsOff() throws RuleException {
        thawWaitsForAStandInChannelOnAnAbsentHost("is off");
    }

    @ParameterizedTest
    @ValueSource(strings = {"is cut off", "restarts"})
    void thawWaitsForAStandInChannelOnAnAbsentHost(String fault) throws RuleException {
        start("c");
        start("a", OPS, BOSS);
        monitorOn("c", " to boss");
        group.freeze("a");
        start("a", OPS);
        group.run(30 * MINUTE);
        switch (fault) {
            case "is off" -> group.kill("a");
            case "is cut off" -> group.cut(List.of("a"), List.of("c"));
            default -> group.offline.add("a");
        }
        thawAndRecoverOn("c");
        if (fault.equals("restarts")) {
            group.kill("a");
        }
        group.offline.clear();
        if (group.member("a") == null) {
            group.start("a");
        }
        group.merge("c", "a");
        assertThawFollows("ops");
    }

    private void goOfflineWithDelayedChannel(String recipients) throws RuleException {
        start("a", OPS, BOSS);
        monitorOn("a", recipients);
        group.offline.add("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void delayedChannelGetsAThawThatFellDueAndReachedNobody(boolean restarts) throws RuleException {
        goOfflineWithDelayedChannel(" to boss");
        thawAndRecoverOn("a");
        if (restarts) {
            group.clockErrors.put("a", -5 * HOUR);
            group.restartAlone("a");
        }
        group.offline.clear();
        assertThawFollows("boss");
        assertThat(thawSentTo("ops")).isEmpty();
    }

    @Test
    void delayedChannelGetsAThawThatOutlastedItsDelayOnlyByGettingWorse() throws RuleException {
        goOfflineWithDelayedChannel(" to boss");
        measure("a", -14, 16 * MINUTE);
        measure("a", 10, 8 * MINUTE);
        measure("a", -20, HOUR);
        group.offline.clear();
        assertThawFollows("boss");
    }

    @Test
    void delayedChannelIsSparedIfTheThawEndsWithinItsDelay() throws RuleException {
        goOfflineWithDelayedChannel(" to boss");
        measure("a", -2, 12 * MINUTE);
        measure("a", -20, 5 * MINUTE);
        group.offline.clear();
        group.run(HOUR);
        assertThat(thawSentTo("boss")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ack, 15", "ack, 40", "snooze, 15"})
    void delayedChannelIsSparedIfSomebodyRespondedToTheThaw(String response, int minute) throws RuleException {
        goOfflineWithDelayedChannel(" to boss");
        measure("a", -2, minute * MINUTE);
        group.ask((desk, now) -> response.equals("ack") ? desk.acknowledge("freezer", "", Double.NaN, now) : desk.snooze("freezer", "4h",
                "", now));
        thawAndRecoverOn("a");
        group.offline.clear();
        group.run(5 * HOUR);
        assertThat(thawSentTo("boss")).isEmpty();
    }

    /** The outages end at different points of the two channels' retry intervals. */
    @ParameterizedTest
    @ValueSource(ints = {0, 30, 60, 90})
    void delayedChannelIsSparedIfAnEarlierChannelDeliversTheThaw(int extraSeconds) throws RuleException {
        goOfflineWithDelayedChannel("");
        thawAndRecoverOn("a");
        group.run(extraSeconds * SECOND);
        group.offline.clear();
        assertThawFollows("ops");
        assertThat(thawSentTo("boss")).isEmpty();
    }

    @Test
    void delayedChannelGetsTheThawIfTheEarlierChannelStaysDown() throws RuleException {
        assertDelayedChannelGetsTheThawWhileOpsIsDown(false);
    }

    @Test
    void delayedChannelGetsTheThawIfTheEarlierChannelStaysDownOnTwoHosts() throws RuleException {
        assertDelayedChannelGetsTheThawWhileOpsIsDown(true);
    }

    private void assertDelayedChannelGetsTheThawWhileOpsIsDown(boolean hasSecondHost) throws RuleException {
        goOfflineWithDelayedChannel("");
        if (hasSecondHost) {
            group.start("b").offline.add("b");
        }
        group.unreachable.add("ops");
        thawAndRecoverOn("a");
        group.offline.clear();
        assertThawFollows("boss");
    }

    @Test
    void delayedChannelIsSparedIfAnotherHostsChannelDeliversTheThawAtOnce() throws RuleException {
        delayedChannelIsSparedIfAnotherHostsChannelDeliversTheThaw(false, 0, 0);
    }

    @ParameterizedTest
    @CsvSource({"false, 0, 60", "false, 48, 0", "true, 0, 0", "true, 0, 40", "true, 0, 80"})
    void delayedChannelIsSparedIfAnotherHostsChannelDeliversTheThaw(boolean bothHaveBoss, int hours, int seconds) throws RuleException {
        start("a", bothHaveBoss ? new ChannelSpec[] {OPS, BOSS} : new ChannelSpec[] {OPS});
        start("b", BOSS);
        monitorOn("a", "");
        group.offline.addAll(List.of("a", "b"));
        measure("a", -2, 40 * MINUTE);
        measure("a", -20, 20 * MINUTE + hours * HOUR + seconds * SECOND);
        group.offline.clear();
        assertThawFollows("ops");
        assertThat(thawSentTo("boss")).isEmpty();
    }

    @Test
    void delayedChannelIsSparedIfSomebodyAcknowledgedTheThawAfterItGotWorse() throws RuleException {
        goOfflineWithDelayedChannel(" to boss");
        measure("a", -14, 40 * MINUTE);
        measure("a", 10, 5 * MINUTE);
        group.ask((desk, now) -> desk.acknowledge("freezer", "", Double.NaN, now));
        measure("a", -20, HOUR);
        group.offline.clear();
        group.run(HOUR);
        assertThat(thawSentTo("boss")).isEmpty();
    }
}
