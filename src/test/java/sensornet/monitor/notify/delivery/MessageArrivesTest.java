package sensornet.monitor.notify.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.notify.Notices.addressed;
import static sensornet.monitor.notify.Notices.cleared;
import static sensornet.monitor.notify.Notices.late;
import static sensornet.monitor.notify.Notices.notice;
import static sensornet.monitor.notify.Notices.raised;
import static sensornet.monitor.notify.Notices.unresolved;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.monitor.alarm.notice.Notice.State;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.ServiceAnswer;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;

/** What must not keep an alarm from its reader: quotas, pauses and lost channels. */
@FullTier
class MessageArrivesTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final ChannelSpec HOOK = ChannelSpec.of("hook", Kind.WEBHOOK, 0);
    private static final ChannelSpec PHONE = ChannelSpec.of("phone", Kind.NTFY, 0);
    private static final ChannelSpec BOSS = ChannelSpec.of("boss", Kind.MAIL, 30 * MINUTE);

    private final SendingGroup group = new SendingGroup();

    @Test
    void phoneGetsOneCombinedReminderPerHourForAllAlarmsDespiteAFailover() {
        group.start("a", HOOK, PHONE);
        group.start("b", HOOK, PHONE);
        for (int hour = 0; hour < 4; hour++) {
            for (int i = 0; i < 20; i++) {
                group.hand(notice("s" + i, hour == 0 ? State.RAISED : State.REMINDER, hour));
                group.run(3 * MINUTE);
                if (hour == 2 && i == 10) {
                    group.kill("a");
                }
            }
        }
        assertEquals(80, group.received("hook").size());
        assertEquals(List.of(20, 20, 20, 20), group.tries.stream().map(SendingGroup.Try::send).filter(send -> send.channel().equals(PHONE))
                .skip(20).map(send -> send.notices().size() + send.stillOpen().size()).toList());
    }

    @Test
    void unansweredRemindersSlowDownOnPhonesButNotWebhooksAcrossRestarts() {
        group.start("a", HOOK, PHONE);
        group.start("b", HOOK, PHONE);
        for (int hour = 0; hour <= 120; hour++) {
            group.hand(notice("f", hour == 0 ? State.RAISED : State.REMINDER, hour));
            group.run(HOUR);
            if (hour == 55 || hour == 80) {
                group.kill("a");
                group.start("a", HOOK, PHONE);
            }
        }
        assertEquals(121, group.received("hook").size());
        assertEquals(Stream.of(11, 12, 16, 20, 24, 28, 32, 36, 40, 44, 48, 72, 96, 120).map(hour -> "f reminder " + hour).toList(),
                group.received("phone").stream().skip(11).toList());
    }

    @Test
    void reminderAfterASnoozeIsSentWithoutWaitingForOtherReminders() {
        group.start("a", PHONE);
        group.hushed.add("g");
        group.hand(raised("f"), raised("g"), notice("f", State.REMINDER, 1));
        group.run(MINUTE);
        group.hushed.clear();
        group.hand(notice("g", State.REMINDER, 1));
        group.run(2_000);
        assertEquals("g reminder 1", group.received("phone").get(1));
    }

    @Test
    void flappingSensorsLeaveQuotaForANewAlarmAndStillGetTheirAllClear() {
        group.traits.put("phone", new ChannelTraits("ntfy", "t", false, 0));
        group.service = (host, send) -> new SendResult(new ServiceAnswer.Quota(1 - group.received("phone").size() / 250.0));
        group.start("a", PHONE);
        for (int i = 0; i < 24 * 30; i++) {
            String alarm = "s" + i % 5 + "/" + i / 10;
            group.hand(i % 10 < 5 ? raised(alarm) : cleared(alarm));
            group.run(2 * MINUTE);
        }
        int used = group.received("phone").size();
        assertTrue(used < 190, used + " messages");
        group.hand(raised("new"));
        group.run(6_000);
        assertEquals("new raised", group.received("phone").get(used));
        group.run(5 * HOUR);
        assertThat(group.received("phone").toString()).contains("s4/71 cleared");
    }

    /** The turn knows only what c was told, so a and b each take the other for free. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hostsWithDifferentRetryDelaysDoNotFloodTheLogbook(boolean hasSent) {
        Map<String, SendResult> answers = Map.of("a", SendResult.failed(SendProblem.of("429"), 60_000),
                "b", SendResult.failed(SendProblem.of("429"), 45_000),
                "c", hasSent ? SendResult.SENT : SendResult.failed(SendProblem.of("429"), 1_000));
        group.service = (host, send) -> answers.get(host);
        for (String host : List.of("a", "b", "c")) {
            group.traits.put("hook", new ChannelTraits("webhook", host, false, 0));
            group.start(host, HOOK);
        }
        group.hand(raised("f"));
        group.run(500);
        group.kill("c");
        group.hand(raised("g"));
        group.run(45_000);
        List<String> kinds = new ArrayList<>();
        group.any().logbook.history(event -> kinds.add(event.kind()));
        assertTrue(kinds.size() < 100, kinds.size() + " events");
        group.service = (host, send) -> SendResult.SENT;
        group.run(3 * MINUTE);
        assertEquals(List.of("f raised", "g raised"), group.received("hook"));
    }

    @Test
    void longRetryAfterIsReportedAndAppliesOnlyToItsDestination() {
        group.traits.put("hook", new ChannelTraits("webhook", "one", false, 0));
        group.service = (host, send) -> group.now == 0 ? SendResult.failed(SendProblem.of("429"), 24 * HOUR) : SendResult.SENT;
        group.start("a", HOOK);
        group.start("b", HOOK);
        group.hand(raised("f"));
        group.run(MINUTE);
        group.kill("a");
        group.start("a", HOOK);
        group.run(MINUTE);
        assertEquals(List.of("channel hook is broken: on a, 429; it must wait 24 h before the next try"), group.warnings());
        assertEquals(List.of(), group.received("hook"));
        group.traits.put("hook", new ChannelTraits("webhook", "two", false, 0));
        group.kill("a");
        group.start("a", HOOK);
        group.run(2_000);
        assertEquals(List.of("f raised"), group.received("hook"));
    }

    @Test
    void alarmForALostChannelGoesToAPhoneOrElseToAWebhook() {
        group.start("a", HOOK);
        group.start("b", PHONE);
        group.start("c", ChannelSpec.of("anna", Kind.MAIL, 0));
        group.hand(addressed(raised("both"), "anna,hook"));
        group.run(MINUTE);
        group.kill("c");
        group.hand(addressed(raised("f"), "anna"));
        group.run(MINUTE);
        String lost = "f raised (The rule has lost its channel anna: no running host has it.)";
        assertEquals(List.of(List.of("both raised"), List.of("both raised"), List.of(lost)),
                Stream.of("anna", "hook", "phone").map(group::received).toList());
        group.kill("b");
        assertEquals(List.of("both raised", lost), group.received("hook"));
    }

    @Test
    void alarmThatWasStoredWithAnOfferAndATurnOfRelease3IsDeliveredAfterTheUpgrade() {
        Logbook stored = group.logbooks.host("a");
        long offer = stored.append("", Edit.put(ChannelOffer.KIND, "a", Map.of("c0", "hook hook webhook 0 0"))).clock();
        stored.append("", Edit.put(Turn.KIND, "hook", Map.of("host", "a", "offer", "" + offer, "failures", "1", "wait", "0", "hold", "0",
                "problem", "on a, HTTP 503", "broken", "false")));
        Stream.of(raised("f"), cleared("f")).forEach(notice -> stored.append("", notice.edit()));
        group.start("a", stored, HOOK);
        group.run(MINUTE);
        assertEquals(List.of("f raised", "f cleared"), group.received("hook"));
    }

    @Test
    void refusedAlarmIsRetriedTogetherWithItsAllClear() {
        group.service = (host, send) -> group.now < HOUR ? SendResult.refused("404") : SendResult.SENT;
        group.start("a", HOOK, PHONE);
        group.hand(raised("f"));
        group.run(HOUR);
        group.hand(cleared("f"));
        group.run(MINUTE);
        assertEquals(List.of("f raised", "f cleared"), group.received("hook"));
        assertEquals(List.of("f raised + f cleared"), group.received("phone"));
    }

    @Test
    void alarmThatReplacesAnEscalatedAlarmEscalatesAtOnceAndStaysOpenAfterALateAllClear() {
        group.start("a", HOOK, BOSS);
        group.hand(raised("f/1"));
        group.run(HOUR);
        group.hand(unresolved("f/1"), raised("f/2"));
        group.run(MINUTE);
        assertEquals(List.of("f/1 raised", "f/1 ended + f/2 raised"), group.received("boss"));
        group.hand(late(raised("f/3")), late(cleared("f/3")));
        group.run(MINUTE);
        assertEquals(List.of("f/1 raised", "f/1 ended", "f/2 raised", "f/3 raised", "f/3 cleared"), group.received("hook"));
        assertEquals("f/2", group.tries.get(group.tries.size() - 1).send().stillOpen().get(0).alarm());
    }

    @Test
    void slowPingRequestsDoNotShiftThePingSchedule() {
        group.requestMs = 9_000;
        group.start("a", ChannelSpec.of("ping", Kind.PING, MINUTE));
        group.run(2 * MINUTE);
        assertEquals(List.of(0L, MINUTE, 2 * MINUTE), group.tries.stream().map(SendingGroup.Try::at).toList());
    }
}
