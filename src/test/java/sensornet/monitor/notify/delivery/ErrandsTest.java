package sensornet.monitor.notify.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.notify.Notices.cleared;
import static sensornet.monitor.notify.Notices.raised;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.Notices;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.delivery.Delivery.Send;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;
import sensornet.replication.logbook.Edit;

@FullTier
class ErrandsTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final ChannelSpec HOOK = ChannelSpec.of("hook", Kind.WEBHOOK, 0);
    private static final ChannelSpec PHONE = ChannelSpec.of("phone", Kind.NTFY, 0);
    private static final ChannelSpec BOSS = ChannelSpec.of("boss", Kind.MAIL, 30 * MINUTE);

    private final SendingGroup group = new SendingGroup();

    private void startThree(boolean buttons, long darkMs, ChannelSpec... channels) {
        List.copyOf(group.nodes.keySet()).forEach(group::kill);
        Stream.of(channels).forEach(c -> group.traits.put(c.id(), new ChannelTraits(c.kind().word(), c.id(), buttons, darkMs)));
        List.of("c", "b", "a").forEach(id -> group.start(id, channels));
    }

    private List<String> memos() {
        return group.errands(Errand.Tell.class).stream()
                .map(t -> t.send().channel().id() + " " + ((Errand.Tell) t.send().errand()).memo().text()).sorted().toList();
    }

    @Test
    void anotherHostListensForButtonTapsIfTheListenerIsOfflineOrFails() {
        group.service = (host, send) -> host.equals("c") ? SendResult.failed("no route") : SendResult.SENT;
        startThree(true, 0, PHONE);
        group.run(HOUR);
        assertEquals(List.of(), group.warnings());
        group.kill("b");
        group.run(100);
        assertEquals(List.of("b", "a"), group.errands(Errand.Listen.class).stream().map(SendingGroup.Try::host).toList());
    }

    @Test
    void hostCancelsItsButtonTapSubscriptionWhenItLearnsOfAnOlderAlarm() {
        group.logbooks.host("away").append("", raised("f").edit());
        group.traits.put("phone", new ChannelTraits("ntfy", "t", true, 0));
        SendingGroup.Node listener = group.start("a", PHONE);
        group.run(MINUTE);
        Send stream = group.errands(Errand.Listen.class).get(0).send();
        assertFalse(listener.delivery.isCalledOff(stream));
        group.logbooks.view("a", "away");
        listener.step();
        group.run(1_000);
        assertTrue(listener.delivery.isCalledOff(stream));
    }

    @Test
    void notifiedPeopleGetOneMessageNamingWhoAcknowledged() {
        startThree(false, 0, HOOK, PHONE, BOSS);
        group.hand(raised("f"));
        group.run(MINUTE);
        group.hushed.add("f");
        group.any().logbook.append("anna", Edit.put("alarm.ack", "f",
                Map.of("comment", "on my way", Edit.SUMMARY, "Acknowledged: f is at 6 (on my way)")));
        group.run(MINUTE);
        group.kill("c");
        group.run(HOUR);
        assertEquals(List.of("phone Alarm acknowledged by anna (on my way): f is at 6"), memos());
        group.hand(cleared("f"));
        group.run(HOUR);
        assertEquals(List.of(), group.any().logbook.all(DoneMark.KIND));
    }

    @Test
    void slowSummaryDelaysNoAlarmAndReachesAWebhookOnlyIfAddressedToIt() {
        startThree(false, 0, HOOK, PHONE, BOSS);
        group.requestMs = MINUTE;
        group.any().logbook.append("", new Memo(Notice.digest("1"), "daily", "Day", "all", "", true, "", List.of()).edit());
        group.any().logbook.append("", new Memo(Notice.digest("2"), "weekly", "Week", "named", "hook", true, "", List.of()).edit());
        group.hand(raised("f"));
        group.run(1_000);
        assertEquals(List.of("f raised"), group.received("phone"));
        group.run(HOUR);
        assertEquals(List.of("hook named", "phone all"), memos());
    }

    @Test
    void everySummaryArrivesDespiteSendErrorsAndIsDuplicatedOnlyIfItsHostIsKilledMidSend() {
        Random random = new Random(1);
        group.service = (host, send) -> random.nextInt(3) == 0 ? SendResult.failed("down") : SendResult.SENT;
        startThree(false, 0, PHONE);
        long unrecorded = 0;
        for (int i = 0; i < 100; i++) {
            group.any().logbook.append("", new Memo(Notice.digest("" + i), "s" + i, "Day", "" + i, "", true, "", List.of()).edit());
            group.run(random.nextInt(300));
            String host = List.of("a", "b", "c").get(random.nextInt(3));
            unrecorded += group.nodes.get(host).underWay.stream().filter(group.errands(Errand.Tell.class)::contains).count();
            group.kill(host);
            group.start(host, PHONE);
        }
        group.run(HOUR);
        assertEquals(100, Set.copyOf(memos()).size());
        assertEquals(100 + unrecorded, memos().size());
    }

    @Test
    void siteDarkMessageIsRenewedWhileRecordingAndCancelledWhenUnconfigured() {
        group.service = (host, send) -> new SendResult(new ServiceAnswer.Scheduled("id", group.now + 45 * MINUTE, 0));
        startThree(false, 45 * MINUTE, PHONE);
        group.run(31 * MINUTE);
        group.recording = false;
        group.run(20 * MINUTE);
        startThree(false, 0, PHONE);
        group.run(HOUR);
        assertEquals(List.of(0L, 15 * MINUTE, 30 * MINUTE), group.errands(Errand.Renew.class).stream().map(SendingGroup.Try::at).toList());
        assertEquals(1, group.errands(Errand.Unschedule.class).size());
    }

    @Test
    void siteIsBackMessageIsSentOnceAndOnlyAfterTheSiteDarkMessageWasDelivered() {
        // The ntfy channel schedules a message with a new id if the previous message has been delivered.
        group.service = (host, send) -> send.errand() instanceof Errand.Renew
                ? new SendResult(new ServiceAnswer.Scheduled(group.now < 2 * HOUR ? "first" : "second", group.now + 45 * MINUTE, 0))
                : SendResult.SENT;
        startThree(false, 45 * MINUTE, PHONE);
        group.run(HOUR);
        List.of("a", "b", "c").forEach(group::kill);
        group.run(HOUR);
        assertThat(memos()).isEmpty();

        startThree(false, 45 * MINUTE, PHONE);
        group.run(HOUR);
        assertThat(memos()).singleElement().asString().startsWith("phone The group is recording and can send again.");
        assertThat(group.errands(Errand.Unschedule.class)).isEmpty();
    }

    @Test
    void pushoverEmergencyIsPolledAfterFailoverAndCancelledOnAcknowledgement() {
        group.service = (host, send) -> new SendResult(new ServiceAnswer.Emergency("r", List.of("f")));
        startThree(false, 0, ChannelSpec.of("pager", Kind.PUSHOVER, 0));
        group.hand(raised("f"));
        group.run(2_000);
        group.kill("c");
        group.run(9_000);
        group.hushed.add("f");
        group.run(HOUR);
        assertEquals(List.of("c", "b", "b"), group.errands(Errand.AskReceipt.class).stream().map(SendingGroup.Try::host).toList());
        assertEquals(1, group.errands(Errand.StopRepeats.class).size());
    }

    private List<String> findings(String host) {
        return Stream.concat(group.nodes.get(host).state.findings().stream(), group.troubles(host).stream())
                .map(finding -> finding.remedy().split(";")[0]).toList(); // the cause
    }

    @Test
    void dailyConnectionCheckIgnoresABriefFailureAndReportsALastingOne() {
        group.service = (host, send) -> host.equals("a") && (group.now < 6_000 || (group.now > HOUR && group.now < 26 * HOUR))
                ? SendResult.failed("down in hour " + group.now / HOUR) : SendResult.SENT;
        startThree(false, 0, HOOK);
        group.run(10_000);
        assertEquals(List.of(3, List.of()), List.of(group.tries.size(), findings("a")));
        group.run(26 * HOUR - MINUTE);
        assertEquals(List.of("host a cannot reach channel hook (down in hour 24)"), findings("a"));
        group.run(3 * MINUTE);
        assertEquals(List.of(), findings("a"));
        assertEquals(8, group.errands(Errand.Prove.class).size(), "the others look again when they hear of the fault");
    }

    @Test
    void eachHostTriesARefusedPasswordOnlyFourTimesInTheFirstHour() {
        group.service = (host, send) -> SendResult.refused("wrong password");
        startThree(false, 0, BOSS);
        group.run(HOUR);
        assertEquals(3 * 4, group.tries.size());
    }

    @Test
    void alarmTestReportsAFailingStandbyHost() {
        startThree(false, 0, HOOK);
        group.run(HOUR);
        group.service = (host, send) -> host.equals("a") ? SendResult.failed("no route") : SendResult.SENT;
        Notice test = Notices.test("t", 0, "test");
        group.hand(test);
        group.run(group.requestMs);
        assertEquals(List.of("SENT c", "WAITING b", "WAITING a"),
                group.any().state.receipts(test.key()).stream().map(receipt -> receipt.status() + " " + receipt.host()).toList());
        group.run(group.requestMs);
        assertEquals(List.of(new Receipt("hook", Receipt.Status.SENT, "c", SendProblem.NONE),
                new Receipt("hook", Receipt.Status.FAILED, "a", SendProblem.of("no route"))), group.any().state.receipts(test.key()));
        assertEquals(1, findings("a").size());
        group.run(HOUR);
        assertEquals(List.of("test"), group.received("hook"));
        assertEquals(List.of(), group.any().logbook.all(DoneMark.KIND));
    }

    @Test
    void siteDarkMessageIsRenewedAfterEachMessageUnlessQuotaIsLow() {
        group.service = (host, send) -> send.errand() == null && host.equals("c") ? SendResult.failed("no route")
                : new SendResult(send.errand() instanceof Errand.AskQuota ? new ServiceAnswer.Quota(group.now < 2 * MINUTE ? 1 : 0.2)
                : new ServiceAnswer.Scheduled("id", Long.MAX_VALUE, group.now < 2 * MINUTE ? 0 : 150 * MINUTE));
        startThree(false, 45 * MINUTE, PHONE);
        group.run(MINUTE);
        group.hand(raised("f"));
        group.run(MINUTE / 2);
        assertEquals(List.of(), findings("a"));
        group.any().logbook.append("", Memo.brief(Notice.digest(""), "s", "Status", "", "").edit());
        for (String alarm : List.of("g", "h", "i")) {
            group.run(MINUTE);
            group.hand(raised(alarm));
        }
        group.run(2 * HOUR);
        assertEquals(List.of(0L, 1L, 1L, 2L, 62L), group.errands(Errand.Renew.class).stream().map(t -> t.at() / MINUTE).toList());
        assertThat(findings("a").get(0)).contains("dark= delay is longer");
    }

    /** The webhook takes every connection, but answers the messages of those hosts so. Returns the findings of host c a while later. */
    private List<String> afterMessage(Notice notice, String hosts, SendResult answer) {
        group.service = (host, send) -> send.errand() == null && hosts.contains(host) ? answer : SendResult.SENT;
        group.hand(notice);
        group.run(10 * MINUTE);
        return findings("c");
    }

    @Test
    void passingConnectionCheckDoesNotClearTheFindingOfARefusedMessage() {
        startThree(false, 0, HOOK);
        assertEquals(List.of("host c cannot reach channel hook (HTTP 404)"),
                afterMessage(raised("f"), "c", SendResult.refused(SendProblem.parse("HTTP 404"))));
        assertEquals(1, afterMessage(Notices.test("t", 0, "test"), "", SendResult.SENT).size());
        assertEquals(List.of(), afterMessage(raised("g"), "ab", SendResult.failed("HTTP 503")));
        assertEquals(List.of(), findings("b"), "a blip");
    }

    @Test
    void transientFailureOfATestMessageIsAFindingUntilTheNextTest() {
        startThree(false, 0, HOOK);
        assertEquals(1, afterMessage(Notices.test("t", 0, "test"), "c", SendResult.failed("HTTP 503")).size());
        assertEquals(List.of(), afterMessage(Notices.test("u", 0, "test"), "", SendResult.SENT));
    }

    @Test
    void webhookThatRefusedAllHostsLeavesNoFindingOnceItIsFixed() {
        startThree(false, 0, HOOK);
        afterMessage(raised("f"), "abc", SendResult.refused(SendProblem.parse("HTTP 404")));
        assertThat(findings("a")).isNotEmpty();
        afterMessage(cleared("f"), "", SendResult.SENT);
        List.of("a", "b", "c").forEach(host -> assertEquals(List.of(), findings(host)));
    }
}
