package sensornet.monitor.notify.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.notify.Notices.addressed;
import static sensornet.monitor.notify.Notices.cleared;
import static sensornet.monitor.notify.Notices.raised;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.FullTier;
import sensornet.domain.health.DegradedHosts;
import sensornet.domain.health.Finding;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookShare;

/** Host a has every turn. Taken from the nodes, it stays in the view and does nothing. */
@FullTier
class TakeoverTest {
    private static final long MINUTE = 60_000;
    private static final ChannelSpec PHONE = ChannelSpec.of("phone", Kind.NTFY, 0);
    private static final ChannelSpec PING = ChannelSpec.of("ping", Kind.PING, MINUTE);

    private final SendingGroup group = new SendingGroup();
    private SendResult toAlarms = SendResult.SENT;
    private double quota = 1;

    private void start(long darkMs) {
        group.traits.put("phone", new ChannelTraits("ntfy", "topic", true, darkMs));
        group.service = (host, send) -> send.errand() instanceof Errand.Renew
                ? new SendResult(new ServiceAnswer.Scheduled("id", group.now + darkMs, 0))
                : send.errand() instanceof Errand.AskQuota ? new SendResult(new ServiceAnswer.Quota(quota))
                : send.notices().isEmpty() ? SendResult.SENT : toAlarms;
        Stream.of("a", "b", "c").forEach(id -> group.start(id, PHONE, PING));
        group.run(10_000);
    }

    private List<String> hosts(Class<? extends Errand> type) {
        return group.errands(type).stream().map(SendingGroup.Try::host).toList();
    }

    private List<String> findings() {
        return new DegradedHosts(group.any().logbook).findings().stream().map(Finding::remedy).map(cause -> cause.split(";")[0]).toList();
    }

    @Test
    void nextHostTakesOverAlarmsTapsAndPingsAMinuteAfterTheSenderStalls() {
        start(0);
        group.nodes.remove("a");
        group.hand(raised("f"));
        group.run(MINUTE - 1);
        assertEquals(List.of(), group.received("phone"));
        group.run(30_000);
        assertEquals(List.of("f raised"), group.received("phone"));
        assertEquals(List.of("a", "b"), hosts(Errand.Listen.class));
        assertEquals(2, group.received("ping").size());
        assertEquals(List.of("host b had to take over from a, since a message to phone was overdue"), findings());
    }

    @Test
    void thirdHostSendsTheAlarmIfTheFirstTwoStall() {
        start(0);
        group.nodes.keySet().retainAll(List.of("c"));
        group.hand(raised("f"));
        group.run(76_000);
        assertEquals(List.of("f raised"), group.received("phone"));
    }

    @Test
    void nextHostTakesOverTheSummaryAndSiteDarkRenewalFromAStalledHost() {
        start(45 * MINUTE);
        group.nodes.remove("a");
        group.any().logbook.append("", new Memo(Notice.digest("1"), "daily", "Day", "all", "", true, "", List.of()).edit());
        group.run(17 * MINUTE);
        assertEquals(List.of("b"), hosts(Errand.Tell.class));
        assertEquals(List.of("a", "b"), hosts(Errand.Renew.class).stream().distinct().toList());
    }

    @Test
    void senderThatIsSlowOrSavingQuotaIsNotReplaced() {
        quota = 0.3;
        group.requestMs = 25_000;
        start(0);
        group.hand(raised("f"));
        group.run(5 * MINUTE);
        group.hand(cleared("f"));
        group.run(30 * MINUTE);
        assertEquals(List.of("f raised"), group.received("phone"));
        assertEquals(List.of(), group.any().logbook.all(Turn.KIND));
    }

    @ParameterizedTest
    @CsvSource({"0.25, a Acknowledged;a Still open", "0.24, a Still open"})
    void noHostSendsAnAcknowledgedMessageWithLessThanAQuarterOfTheQuotaLeft(double left, String told) {
        start(0);
        quota = left;
        group.hand(raised("f"));
        group.run(MINUTE);
        group.hushed.add("f");
        group.any().logbook.append("anna", Edit.put("alarm.ack", "f", Map.of(Edit.SUMMARY, "Acknowledged: f is at 6")));
        group.run(30 * MINUTE);
        group.any().logbook.append("", Edit.put("alarm.lasting", "f", Map.of("text", "f is at 6")));
        group.run(30 * MINUTE);
        assertEquals(List.of(told.split(";")), group.errands(Errand.Tell.class).stream()
                .map(sent -> sent.host() + " " + ((Errand.Tell) sent.send().errand()).memo().title()).toList());
        assertEquals(List.of(), group.any().logbook.all("notify.turn"), "no turn is handed on");
    }

    @Test
    void pingsAndSiteDarkRenewalsStopWhileAnAlarmIsUndeliverable() {
        start(3 * MINUTE);
        toAlarms = SendResult.failed("503");
        group.hand(raised("f"));
        group.run(2 * MINUTE);
        group.tries.clear();
        group.run(30 * MINUTE);
        assertEquals(List.of(), group.received("ping"));
        assertEquals(List.of(), hosts(Errand.Renew.class));
        toAlarms = SendResult.SENT;
        group.run(3 * MINUTE);
        assertTrue(!group.received("ping").isEmpty() && !hosts(Errand.Renew.class).isEmpty());
        assertEquals(List.of(), findings());
    }

    @ParameterizedTest
    @CsvSource({"'', true", "phone, false", "ops, true", "'phone,ops', true"})
    void whileOneChannelFailsPingsContinueOnlyIfTheAlarmGoesToAWorkingChannel(String to, boolean pings) {
        group.service = (host, send) -> send.channel().equals(PHONE) ? SendResult.failed("503") : SendResult.SENT;
        group.start("a", PHONE, ChannelSpec.of("ops", Kind.WEBHOOK, 0), PING);
        group.run(10_000);
        group.hand(addressed(raised("f"), to));
        group.run(3 * MINUTE);
        group.tries.clear();
        group.run(2 * MINUTE);
        assertEquals(pings, !group.received("ping").isEmpty());
    }

    @Test
    void takeoverEventsCountTowardsTheLogbookSpaceReservedForAlarms() {
        start(45 * MINUTE);
        group.nodes.remove("a");
        group.hand(raised("f"));
        group.run(2 * MINUTE);
        assertEquals(List.of("host b had to take over from a, since a message to phone was overdue"), findings());
        group.any().logbook.history(event -> {
            assertEquals(LogbookShare.ALARMS, LogbookShare.of(event.kind()), event.kind());
            return true;
        });
    }
}
