package sensornet.monitor.notify.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.notify.Notices.raised;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.Finding;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.Notices;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;
import sensornet.replication.logbook.Edit;

/** Proofs, summaries and alarms write one state for each host and channel, and the ping, the metric and the findings read it. */
class FaultsTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final ChannelSpec PHONE = ChannelSpec.of("phone", Kind.NTFY, 0);
    private static final ChannelSpec MAIL = ChannelSpec.of("mail", Kind.MAIL, 0);
    private static final ChannelSpec SMS = ChannelSpec.of("sms", Kind.RUN, 0);
    private static final ChannelSpec PING = ChannelSpec.of("ping", Kind.PING, MINUTE);
    private static final SendResult NO_WAY = SendResult.failed(SendProblem.UNREACHABLE);
    private static final SendResult NO_LOGIN = SendResult.refused("SMTP 535");

    private final SendingGroup group = new SendingGroup();

    private void start(ChannelSpec... channels) {
        Stream.of(channels).forEach(channel -> group.traits.put(channel.id(),
                new ChannelTraits(channel.equals(SMS) ? "text" : channel.kind().word(), channel.id(), false, 0)));
        Stream.of("a", "b", "c").forEach(id -> group.start(id, channels));
    }

    private List<String> troubles() {
        assertEquals(group.troubles("a"), group.troubles("c"));
        return group.troubles("a").stream().map(found -> found.kind() + " " + found.subject() + ": " + found.text()).toList();
    }

    private boolean pingsAfter(long ms) {
        group.run(ms);
        group.tries.clear();
        group.run(2 * MINUTE);
        return !group.received("ping").isEmpty();
    }

    private ChannelHealth mail() {
        return group.any().state.health(group.hushed::contains, group.now).get(0);
    }

    @Test
    void refusedLoginOnTheOnlyAlarmChannelStopsThePingUntilAConnectionCheckPasses() {
        group.service = (host, send) -> send.channel().equals(MAIL) && group.now < HOUR ? NO_LOGIN : SendResult.SENT;
        start(MAIL, PING);
        assertFalse(pingsAfter(2 * MINUTE));
        assertTrue(mail().broken());
        assertEquals(List.of("channel_failing mail: alarms cannot reach you, since nothing gets through to channel mail"), troubles());
        assertThat(group.troubles("a").get(0).remedy()).startsWith("channel mail is broken: on a, SMTP 535; ");
        assertTrue(pingsAfter(2 * HOUR));
        assertEquals(List.of(List.of(), List.of()), List.of(troubles(), group.any().logbook.all(SendFault.KIND)));
    }

    @Test
    void pingStopsWhileNtfyIsUnreachableOrReturns404AndThenResumes() {
        group.service = (host, send) -> send.channel().equals(PHONE) ? NO_WAY : SendResult.SENT;
        start(PHONE, PING);
        assertFalse(pingsAfter(3 * MINUTE));
        assertEquals(SendProblem.Reason.UNREACHABLE, group.any().state.health(group.hushed::contains, group.now).get(0).problem().reason());
        group.service = (host, send) -> send.channel().equals(PHONE) ? SendResult.refused(SendProblem.parse("HTTP 404")) : SendResult.SENT;
        assertFalse(pingsAfter(10 * MINUTE));
        group.service = (host, send) -> SendResult.SENT;
        assertTrue(pingsAfter(MINUTE));
    }

    @Test
    void pingContinuesWhileOneHostCanSendMailAndStopsWhenThatHostFails() {
        group.service = (host, send) -> send.channel().equals(MAIL) && !host.equals("b") ? NO_LOGIN : SendResult.SENT;
        start(MAIL, PING);
        assertTrue(pingsAfter(5 * MINUTE));
        assertEquals(List.of("channel_unreachable", "channel_unreachable"), group.troubles("b").stream().map(Finding::kind).toList());
        assertEquals(SendProblem.NONE, mail().problem());
        group.kill("b");
        assertFalse(pingsAfter(2 * MINUTE));
    }

    @Test
    void refusedSummaryMarksTheChannelBrokenUntilAMessageIsDelivered() {
        group.service = (host, send) -> send.errand() instanceof Errand.Tell && group.now < HOUR ? SendResult.refused("SMTP 554")
                : SendResult.SENT;
        start(MAIL, PING);
        group.run(MINUTE);
        group.any().logbook.append("", new Memo(Notice.digest("1"), "daily", "Day", "all", "", true, "", List.of()).edit());
        assertFalse(pingsAfter(2 * MINUTE));
        assertTrue(mail().broken());
        assertTrue(pingsAfter(2 * HOUR));
        assertEquals(List.of(), troubles());
    }

    @Test
    @Tag("long")
    void internetOutageCausesOneSelfClearingFindingAndFewLogbookEvents() {
        start(PHONE);
        group.run(HOUR);
        group.service = (host, send) -> SendResult.failed(NO_WAY.problem(), 5_000); // with a pause, as for Pushover
        group.hand(Notices.test("t", 0, "test"));
        group.run(10 * HOUR);
        assertEquals(List.of("channel_failing phone: no host can reach the ntfy server: alarms cannot reach you"), troubles());
        assertThat(group.troubles("a").get(0).remedy()).contains("channel phone: on a, the server cannot be reached");
        group.service = (host, send) -> SendResult.SENT;
        group.run(MINUTE + 1_000);
        assertEquals(List.of(), troubles());
        int[] events = {0};
        group.any().logbook.history(event -> (events[0] += event.kind().equals(SendFault.KIND) ? 1 : 0) >= 0);
        assertTrue(events[0] <= 15, events[0] + " events");
    }

    @Test
    void failedPingTriggersChannelChecksAndSmsAlarmsAreStillDelivered() {
        start(PHONE, SMS, PING);
        group.run(HOUR);
        group.service = (host, send) -> send.channel().equals(SMS) ? SendResult.SENT : NO_WAY;
        group.run(2 * MINUTE);
        assertEquals(List.of("channel_failing phone: no host can reach the ntfy server"), troubles());
        assertThat(group.troubles("a").get(0).remedy()).contains("; channel ping: ");
        group.hand(raised("f"), raised("g"));
        group.run(5_000);
        assertEquals(List.of("f raised + g raised"), group.received("sms"));
    }

    @Test
    void restartingAHostClearsItsRecordedSendFailure() {
        group.service = (host, send) -> host.equals("b") ? NO_LOGIN : SendResult.SENT;
        start(MAIL);
        group.run(MINUTE);
        assertEquals(1, troubles().size());
        group.service = (host, send) -> SendResult.SENT;
        group.kill("b");
        group.start("b", MAIL);
        assertEquals(List.of(), troubles());
        group.run(2 * MINUTE);
        assertEquals(List.of(), group.any().logbook.all(SendFault.KIND));
    }

    @Test
    void unreadableFaultDoesNotStopAlarms() {
        start(PHONE);
        group.any().logbook.append("", Edit.put(SendFault.KIND, "odd", Map.of("channel", "phone", "offer", "of a later release")));
        group.hand(raised("f"));
        group.run(MINUTE);
        assertEquals(List.of("f raised"), group.received("phone"));
    }

    /** The texts of all troubles in the next five minutes, in the order of their coming. */
    private List<String> headlines() {
        Set<String> seen = new LinkedHashSet<>();
        for (int second = 0; second < 300; second++) {
            group.run(1_000);
            group.troubles("a").forEach(found -> seen.add(found.text()));
        }
        return List.copyOf(seen);
    }

    @Test
    void findingTextStaysTheSameDuringAnInternetOutage() {
        start(PHONE, PING);
        group.run(HOUR);
        group.service = (host, send) -> NO_WAY;
        assertEquals(List.of("no host can reach the ntfy server: alarms cannot reach you"), headlines());
    }

    @Test
    void failingPingIsReportedEvenIfOtherChannelsWork() {
        start(PHONE, PING);
        group.run(HOUR);
        group.service = (host, send) -> send.channel().equals(PING) ? NO_WAY : SendResult.SENT;
        assertEquals(List.of("no host can reach the service that detects power failures"), headlines());
    }
}
