package sensornet.monitor.notify.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.notify.Notices.cleared;
import static sensornet.monitor.notify.Notices.notice;
import static sensornet.monitor.notify.Notices.raised;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.notice.Notice.State;
import sensornet.monitor.notify.Notices;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookFullException;

class DeliveryTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = 24 * 60 * MINUTE;
    private static final ChannelSpec HOOK = ChannelSpec.of("hook", Kind.WEBHOOK, 0);
    private static final ChannelSpec PHONE = ChannelSpec.of("phone", Kind.NTFY, 0);
    private static final ChannelSpec BOSS = ChannelSpec.of("boss", Kind.WEBHOOK, 30 * MINUTE);
    private static final ChannelSpec PING = ChannelSpec.of("ping", Kind.PING, MINUTE);

    @Test
    void messageQueuedByTwoHostsReachesTheWebhookImmediatelyAndOnce() {
        SendingGroup group = SendingGroup.ofThree(HOOK);
        group.hand(raised("f"));
        assertEquals(List.of("f raised"), group.received("hook"));
        group.nodes.get("c").logbook.append("", raised("f").edit());
        group.run(DAY);
        assertEquals(List.of("f raised"), group.received("hook"));
        assertEquals(List.of(), group.warnings());
    }

    @Test
    void alarmIsDeliveredOnceSoonAfterA40SecondOutage() {
        SendingGroup group = SendingGroup.ofThree(HOOK);
        group.service = (host, send) -> group.now < 40_000 ? SendResult.failed("down") : SendResult.SENT;
        group.hand(raised("f"));
        group.run(39_000);
        assertTrue(group.warnings().get(0).matches("channel hook is failing and will be retried: on [abc], down"),
                group.warnings().toString());
        group.run(11_000);
        assertEquals(List.of("f raised"), group.received("hook"));
        group.run(DAY);
        assertEquals(List.of("f raised"), group.received("hook"));
        assertTrue(group.tries.size() < 20, group.tries.size() + " tries");
        assertEquals(List.of(), group.warnings());
    }

    @Test
    void thirdHostTakesOverAndRemainsTheSenderIfTheOtherTwoHaveNoInternet() {
        SendingGroup group = SendingGroup.ofThree(HOOK);
        group.service = (host, send) -> host.equals("c") ? SendResult.SENT : SendResult.failed("no route");
        group.hand(raised("f"), raised("g"));
        group.run(200);
        assertEquals(List.of("a", "b", "c", "c"), group.senders());
    }

    @Test
    void senderFailureBeforeRecordingADeliveryCausesOneIdenticalDuplicate() {
        SendingGroup group = SendingGroup.ofThree(HOOK);
        group.hand(raised("f"));
        group.kill("a");
        assertEquals(List.of("a", "b"), group.senders());
        group.start("a", HOOK);
        group.run(DAY);
        assertEquals(List.of("a", "b"), group.senders(), "the host that is back does not take the turn");
        assertEquals(group.tries.get(0).send(), group.tries.get(1).send());
    }

    @Test
    void afterHttp429NoHostSendsUntilRetryAfterHasElapsed() {
        SendingGroup group = SendingGroup.ofThree(HOOK);
        group.service = (host, send) -> group.now == 0 ? SendResult.failed(SendProblem.of("429"), 30_000) : SendResult.SENT;
        group.hand(raised("f"));
        group.run(100);
        group.kill("b");
        group.hand(Notices.test("t", 0, "test"));
        group.run(MINUTE);
        assertEquals(List.of(0L, 30_050L, 30_100L), group.tries.stream().map(SendingGroup.Try::at).toList());
    }

    @Test
    @Tag("long")
    void burstIsCombinedForAPhoneButSentOneByOneToAWebhook() {
        SendingGroup group = SendingGroup.ofThree(HOOK, PHONE);
        for (int i = 0; i < 3; i++) {
            group.hand(IntStream.range(i * 50, i * 50 + 50).mapToObj(n -> raised("s" + n)).toArray(Notice[]::new));
            group.run(700);
        }
        group.run(MINUTE);
        assertEquals(150, group.received("hook").size());
        assertEquals(1, group.received("phone").size());
        assertEquals(150, group.received("phone").get(0).split("\\+").length);
    }

    @Test
    void escalationChannelGetsOnlyUnacknowledgedAlarmsAndTheirAllClears() {
        SendingGroup group = SendingGroup.ofThree(HOOK, BOSS);
        group.nodes.get("a").skewMs = 365 * DAY;
        group.hand(raised("acked"), raised("short"), raised("long"));
        group.run(30 * MINUTE - 1);
        group.hushed.add("acked");
        group.hand(cleared("short"));
        assertEquals(List.of(), group.received("boss"));
        group.run(MINUTE);
        group.hushed.add("long");
        group.hand(cleared("acked"), cleared("long"));
        group.run(DAY);
        assertEquals(List.of("long raised", "long cleared"), group.received("boss"));
        assertEquals(6, group.received("hook").size());
    }

    @Test
    void escalationIsSentOnTimeAfterAllHostsRestart() {
        SendingGroup group = SendingGroup.ofThree(BOSS);
        group.hand(raised("f"));
        group.run(20 * MINUTE);
        List.of("a", "b", "c").forEach(group::kill);
        List.of("c", "b", "a").forEach(id -> group.start(id, BOSS));
        group.run(DAY);
        assertEquals(List.of(30 * MINUTE), group.tries.stream().map(SendingGroup.Try::at).toList());
    }

    @Test
    void queuedRemindersAreDroppedAfterAnAcknowledgementOrANewerMessage() {
        SendingGroup group = SendingGroup.ofThree(HOOK);
        group.service = (host, send) -> group.now < MINUTE ? SendResult.failed("down") : SendResult.SENT;
        for (String alarm : List.of("acked", "over", "open")) {
            group.hand(raised(alarm), notice(alarm, State.REMINDER, 1), notice(alarm, State.REMINDER, 2));
        }
        group.hushed.add("acked");
        group.hand(cleared("over"));
        group.run(DAY);
        assertEquals(List.of("acked raised", "over raised", "over cleared", "open raised", "open reminder 2"), group.received("hook"));
    }

    @Test
    void aForbiddenRequestIsTriedOnceByEachHostAndAgainAfterARestart() {
        SendingGroup group = SendingGroup.ofThree(PHONE);
        group.service = (host, send) -> SendResult.forbidden(SendProblem.of("bad token"));
        group.hand(raised("f"));
        group.run(DAY);
        assertEquals(List.of("a", "b", "c"), group.senders());
        assertEquals(List.of("channel phone is broken: on c, bad token"), group.warnings());
        group.service = (host, send) -> SendResult.SENT;
        group.kill("b");
        group.start("b", PHONE);
        group.run(10_000);
        assertEquals(List.of("f raised"), group.received("phone"));
        assertEquals(List.of(), group.warnings());
    }

    @Test
    void refusedAlarmBlocksNoOtherMessageAndIsNotSentAfterItsAllClear() {
        SendingGroup group = SendingGroup.ofThree(HOOK);
        group.service = (host, send) -> group.now < 60 * MINUTE && send.notices().get(0).state() == State.RAISED
                ? SendResult.refused("400") : SendResult.SENT;
        group.hand(raised("f"), raised("g"));
        group.run(MINUTE);
        group.hand(cleared("f"));
        group.run(DAY);
        assertEquals(List.of("f cleared", "g raised"), group.received("hook"));
        assertTrue(group.tries.size() < 60, group.tries.size() + " tries");
    }

    @Test
    void testMessageSkipsBackoffAndDelaysAndGetsAReceiptPerChannel() {
        SendingGroup group = new SendingGroup();
        List.of(BOSS, PHONE, PING).forEach(spec -> group.traits.put(spec.id(), new ChannelTraits(spec.kind().word(), spec.id(), false, 0)));
        List.of("a", "b", "c").forEach(id -> group.start(id, BOSS, PHONE, PING));
        group.service = (host, send) -> send.channel().equals(PHONE) ? SendResult.failed("down") : SendResult.SENT;
        group.hand(raised("f"));
        group.run(20 * MINUTE);
        Notice test = Notices.test("t", 0, "test");
        group.hand(test);
        assertEquals(Receipt.Status.WAITING, group.any().state.receipts(test.key()).get(1).status());
        group.run(200);
        assertEquals(List.of(new Receipt("boss", Receipt.Status.SENT, "a", SendProblem.NONE),
                new Receipt("phone", Receipt.Status.FAILED, "c", SendProblem.of("down")),
                new Receipt("ping", Receipt.Status.SENT, "a", SendProblem.NONE)), group.any().state.receipts(test.key()));
    }

    @Test
    void channelGetsMissedMessagesWhenItsHostReturnsButANewChannelGetsOnlyOpenAlarms() {
        SendingGroup group = SendingGroup.ofThree(HOOK);
        group.start("d", PHONE);
        assertEquals(List.of("only d has channel phone: add its --notify option to a second host"), group.warnings());
        group.kill("d");
        assertEquals(List.of("no running host has channel phone: add its --notify option to more hosts"), group.warnings());
        group.hand(raised("f"), cleared("f"), raised("g"), new Notice("h", State.RAISED, 0, "r", "h", "", null, 0, "h", "hook"));
        group.run(DAY);
        group.start("d", PHONE, ChannelSpec.of("new", Kind.WEBHOOK, 0));
        group.run(MINUTE);
        assertEquals(List.of("f raised + f cleared + g raised"), group.received("phone"));
        assertEquals(List.of("g raised"), group.received("new"));
        assertEquals("h", group.received("hook").get(3));
    }

    @Test
    void undeliverableMessagesAndTheirTimersAreGoneAfterEightDays() {
        SendingGroup group = SendingGroup.ofThree(HOOK, PHONE);
        group.service = (host, send) -> send.channel().equals(PHONE) ? SendResult.forbidden(SendProblem.of("no")) : SendResult.SENT;
        group.start("d", ChannelSpec.of("gone", Kind.MAIL, 0));
        group.kill("d");
        group.hand(raised("f"), cleared("f"), Notices.test("t", 0, "test"));
        group.run(8 * DAY);
        assertEquals(List.of(), group.any().logbook.all(Notice.KIND));
        assertEquals(List.of(), group.any().logbook.all(SendRecord.KIND));
        assertEquals("[hook, phone]", group.any().state.channelNames().toString());
        group.nodes.values().forEach(node -> assertEquals(Long.MAX_VALUE, node.wakeAt));
    }

    @Test
    void oneHostPingsAtATimeAndPingsStopWhileTheGroupIsNotRecording() {
        SendingGroup group = SendingGroup.ofThree(PING);
        group.run(3 * MINUTE - 1);
        assertEquals(List.of("a", "a", "a"), group.senders());
        group.recording = false;
        group.run(10 * MINUTE);
        group.recording = true;
        group.logbooks.view(List.of("a", "b", "c"), false);
        group.run(10 * MINUTE);
        assertEquals(3, group.tries.size());
        group.service = (host, send) -> host.equals("a") ? SendResult.failed("no route") : SendResult.SENT;
        group.newView();
        group.run(1_000);
        group.kill("b");
        group.run(1_000);
        assertEquals(List.of("a", "a", "a", "a", "b", "a", "c"), group.senders());
    }

    @Test
    void fullLogbookCausesNoDuplicateMessages() {
        SendingGroup group = new SendingGroup();
        Logbook real = group.logbooks.host("a");
        AtomicBoolean full = new AtomicBoolean();
        group.start("a", (Logbook) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Logbook.class},
                (p, method, args) -> {
            if (full.get() && method.getName().equals("append")) {
                throw new LogbookFullException("full");
            }
            return method.invoke(real, args);
        }), HOOK);
        group.hand(raised("f"), raised("g"));
        full.set(true);
        group.run(MINUTE);
        full.set(false);
        group.run(MINUTE);
        group.start("b", HOOK);
        group.kill("a");
        group.run(MINUTE);
        assertEquals(List.of("f raised", "g raised"), group.received("hook"));
    }

    @Test
    void malformedLogbookEventsDoNotBlockDelivery() {
        SendingGroup group = SendingGroup.ofThree(HOOK);
        for (String kind : List.of(Notice.KIND, ChannelOffer.KIND, Turn.KIND, SendRecord.KIND)) {
            group.any().logbook.append("", Edit.put(kind, "hook", Map.of("c0", "x y pigeon 1 1", "state", "odd", "offer", "many")));
        }
        group.hand(raised("f"));
        assertEquals(List.of("f raised"), group.received("hook"));
    }
}
