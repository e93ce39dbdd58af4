package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.Part;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.message.Errand;

/** The repeat of an unanswered alarm, on three hosts and on virtual time. Each test begins at 03:00. */
@Tag("long")
class RepeatTest {
    private final AlarmGroup g = new AlarmGroup();
    private final List<String> repeats = new ArrayList<>();
    private final List<Notice> repeated = new ArrayList<>();

    @BeforeEach
    void start() {
        g.channels = List.of(ChannelSpec.of("owner", Kind.NTFY, 0), ChannelSpec.of("deputy", Kind.NTFY, 90 * MINUTE),
                ChannelSpec.of("chat", Kind.TELEGRAM, 0), ChannelSpec.of("siren", Kind.WEBHOOK, 0));
        g.hasButtons = true;
        g.onArrival = send -> {
            if (send.errand() instanceof Errand.Repeat) {
                repeated.addAll(send.stillOpen());
                repeats.add(Instant.ofEpochMilli(g.wall("")).toString().substring(11, 16) + " " + send.channel().id() + " "
                        + send.stillOpen().stream().map(notice -> notice.sensor() + notice.host()).toList());
            }
        };
        g.start("a", "b", "c");
        g.reports("f1", -20);
        g.reports("f2", -20);
    }

    /** Raises an alarm at 03:01:20, and returns at 03:02:20. */
    private void thaw(String endOfRule) throws RuleException {
        g.add("f* above -15 until -18 for 1m" + endOfRule);
        g.run(20 * SECOND);
        g.reports("f1", -9);
        g.run(2 * MINUTE);
    }

    private void assertRepeatsWithin(int minutes, String... expected) {
        g.run(minutes * MINUTE);
        assertEquals(List.of(expected), repeats);
    }

    private void assertNoRepeatWithin(int minutes) {
        assertRepeatsWithin(minutes);
    }

    @Test
    void unacknowledgedAlarmIsRepeatedOnceToEachNtfyPhoneAndToNoOtherChannel() throws RuleException {
        thaw("");
        assertRepeatsWithin(50, "03:06 owner [f1]");
        assertEquals("Still open: f1 was at -9 °C at 03:01, above -15 °C since 03:00", repeated.get(0).text());
        assertEquals(1, g.member("a").logbook.all(Notice.KIND).size());
        assertEquals(3, g.received.size());
        assertRepeatsWithin(80, "03:06 owner [f1]", "04:36 deputy [f1]");
        assertTrue(g.received.stream().noneMatch(notice -> notice.key().equals(repeated.get(0).key())));
    }

    @Test
    void repeatDelayCountsFromWhenTheChannelReceivedTheAlarm() throws RuleException {
        g.unreachable.add("owner");
        thaw("");
        g.unreachable.clear();
        assertRepeatsWithin(20, "03:07 owner [f1]");
    }

    @Test
    void alarmRepeatThatIsUndeliverableForHalfAnHourIsDropped() throws RuleException {
        thaw("");
        g.unreachable.add("owner");
        g.run(30 * MINUTE);
        g.unreachable.clear();
        assertNoRepeatWithin(25);
    }

    @Test
    void repeatsThatAreDueTogetherShareOneMessage() throws RuleException {
        g.reports("f2", -9);
        thaw("");
        assertRepeatsWithin(20, "03:06 owner [f2, f1]");
    }

    @Test
    void acknowledgedAlarmIsNotRepeated() throws RuleException {
        thaw("");
        g.ask((desk, now) -> desk.acknowledge("f1", "", Double.NaN, now));
        assertNoRepeatWithin(20);
    }

    @Test
    void snoozedAlarmIsNotRepeatedWhenTheSnoozeEnds() throws RuleException {
        thaw("");
        g.ask((desk, now) -> desk.snooze("f1", "10m", "", now));
        assertNoRepeatWithin(20);
    }

    @Test
    void alarmIsNotRepeatedIfTheValueHasJustReturnedWithinItsLimit() throws RuleException {
        thaw("");
        g.run(3 * MINUTE + 50 * SECOND);
        g.reports("f1", -16);
        assertNoRepeatWithin(20);
    }

    @Test
    void alarmIsNotRepeatedOutsideTheHoursOfItsRule() throws RuleException {
        thaw(" during 02:00-03:06 UTC");
        assertNoRepeatWithin(20);
    }

    @Test
    void alarmIsNotRepeatedWhileTheMessageQuotaIsLow() throws RuleException {
        thaw("");
        g.quotaLeft = 0.4;
        assertNoRepeatWithin(20);
    }

    @Test
    void repeatSurvivesAFailoverAndIsNotSentAgainAfterARestart() throws RuleException {
        thaw("");
        g.kill("a");
        assertRepeatsWithin(10, "03:06 owner [f1]", "03:09 owner [a]");
        g.freeze("b", "c");
        g.start("a", "b", "c");
        assertRepeatsWithin(10, "03:06 owner [f1]", "03:09 owner [a]");
    }

    @Test
    void anotherHostSendsTheRepeatIfTheResponsibleHostHangs() throws RuleException {
        thaw("");
        g.member("a").hung.add(Part.NOTIFY);
        assertRepeatsWithin(20, "03:07 owner [f1]");
    }

    @Test
    void reconnectingHostDoesNotRepeatAnAlarmAcknowledgedDuringThePartition() throws RuleException {
        thaw("");
        g.run(3 * MINUTE + 50 * SECOND);
        g.offline.add("c");
        g.cut(List.of("a", "b"), List.of("c"));
        g.ask((desk, now) -> desk.acknowledge("f1", "", Double.NaN, now));
        g.run(30 * SECOND);
        g.offline.clear();
        g.run(19 * SECOND);
        g.merge("a", "b", "c");
        assertNoRepeatWithin(20);
    }
}
