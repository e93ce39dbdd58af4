package sensornet.monitor.notify.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static sensornet.monitor.notify.Notices.cleared;
import static sensornet.monitor.notify.Notices.raised;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.replication.logbook.Edit;

/** An alarm outlasts the delay of the channel boss on host b, and ends during an Internet outage. Host a has the channel ops (A2). */
@Tag("long")
class MissedEscalationTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final ChannelSpec OPS = ChannelSpec.of("ops", ChannelSpec.Kind.WEBHOOK, 0);
    private static final ChannelSpec BOSS = ChannelSpec.of("boss", ChannelSpec.Kind.WEBHOOK, 10 * MINUTE);
    private static final SendResult DOWN = SendResult.failed(SendProblem.UNREACHABLE);

    private final SendingGroup group = new SendingGroup();

    @BeforeEach
    void goOffline() {
        group.service = (host, send) -> DOWN;
        group.start("b", BOSS);
    }

    private void hand(Notice notice, Map<String, String> more) {
        Map<String, String> fields = new HashMap<>(notice.edit().fields());
        fields.putAll(more);
        group.any().logbook.append("", Edit.put(Notice.KIND, notice.key(), fields));
    }

    private void raiseAndClear() {
        group.hand(raised("f"));
        group.run(HOUR);
        hand(cleared("f"), Map.of("unanswered", Long.toString(HOUR)));
        group.run(MINUTE);
    }

    private void goOnline(SendResult ofOps) {
        group.service = (host, send) -> send.channel().equals(OPS) ? ofOps : SendResult.SENT;
        group.run(5 * MINUTE);
    }

    private void assertBossGotTheAlarm() {
        assertThat(group.received("boss")).containsExactly("f raised", "f cleared");
    }

    @Test
    void bossGetsTheAlarmAtOnceIfTheHostOfOpsIsAbsent() {
        group.start("a", OPS);
        raiseAndClear();
        group.kill("a");
        goOnline(DOWN);
        assertBossGotTheAlarm();
    }

    @Test
    void bossGetsTheAlarmAtOnceIfOpsRefusesIt() {
        group.start("a", OPS);
        raiseAndClear();
        goOnline(SendResult.refused(SendProblem.parse("HTTP 403")));
        assertBossGotTheAlarm();
    }

    @Test
    void bossDoesNotWaitForAChannelThatWasAddedAfterTheAllClear() {
        raiseAndClear();
        group.start("a", OPS);
        goOnline(SendResult.SENT);
        assertBossGotTheAlarm();
    }

    @Test
    void bossGetsTheAlarmIfOpsFailsForGoodAlthoughItsOwnHostRestartsDaily() {
        group.start("a", OPS);
        raiseAndClear();
        goOnline(DOWN);
        for (int day = 0; day < 4; day++) {
            group.start("b", BOSS);
            group.run(DAY);
        }
        assertBossGotTheAlarm();
    }

    @Test
    void bossGetsTheAlarmBeforeACrowdedLogbookDropsIt() {
        group.start("a", OPS);
        raiseAndClear();
        for (int i = 0; i < 3_000; i++) {
            SendRecord record = new SendRecord("other" + i, "other", List.of(raised("f").key()), SendResult.Verdict.REFUSED,
                    SendProblem.NONE, 0);
            group.any().logbook.append("", record.edit("a"));
        }
        goOnline(DOWN);
        group.run(HOUR);
        assertThat(group.any().state.alarms).isEmpty();
        assertBossGotTheAlarm();
    }

    @Test
    void bossIsSparedIfAnAcknowledgementArrivesAfterTheAllClear() {
        raiseAndClear();
        group.hushed.add("f");
        goOnline(DOWN);
        assertThat(group.received("boss")).isEmpty();
    }

    @Test
    void bossIsSparedIfTheOtherSideOfAPartitionHasDeliveredItsCopyOfTheAlarm() {
        raiseAndClear();
        String copy = Notice.idForAbsentHost("f");
        for (Notice notice : List.of(raised(copy), cleared(copy))) {
            hand(notice, Map.of("sensor", "f", "missing", "b"));
            SendRecord record = new SendRecord("ops", "ops", List.of(notice.key()), SendResult.Verdict.SENT, SendProblem.NONE, 0);
            group.any().logbook.append("", record.edit("a"));
        }
        goOnline(DOWN);
        assertThat(group.received("boss")).isEmpty();
    }
}
