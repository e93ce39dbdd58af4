package sensornet.monitor.notify.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.notify.Notices.addressed;
import static sensornet.monitor.notify.Notices.cleared;
import static sensornet.monitor.notify.Notices.raised;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.domain.health.Finding;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.Notices;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;
import sensornet.replication.logbook.Edit;

/** People come and go while three hosts deliver on virtual time. */
@FullTier
class PeopleDeliveryTest {
    private static final long MINUTE = 60_000;
    private static final ChannelSpec OWNER = ChannelSpec.of("owner", ChannelSpec.Kind.NTFY, 0);
    private static final Person ANNA = new Person("Anna", 0, "salt1", "owner");
    private static final Person ANNA_LATER = new Person("Anna", 30 * MINUTE, "salt1", "owner");
    private static final Person ANNA_ANEW = new Person("Anna", 0, "salt2", "owner");
    private static final SendResult TOO_MANY = SendResult.failed(SendProblem.parse("HTTP 429"), 10_000);

    private final SendingGroup group = SendingGroup.ofThree(OWNER);
    private long nextRequestAt;

    private void write(Edit... edits) {
        group.any().logbook.append("maria", List.of(edits), outcome -> { });
        group.run(MINUTE);
    }

    private void tell(Notice... notices) {
        group.hand(notices);
        group.run(MINUTE);
    }

    @Test
    void newPersonGetsNoPastAlarmsButGetsTheOpenAlarmAndItsAllClearDespiteAFailover() {
        tell(raised("past"), cleared("past"), raised("f"));
        write(ANNA.edit(""));
        group.kill("a");
        tell(cleared("f"));
        assertEquals(List.of("f raised", "f cleared"), group.received("Anna"));
        assertEquals(2, group.received("owner").size());
    }

    @Test
    void personRemovedWhileAHostIsDownGetsNoMessagesAfterTheHostReturns() {
        write(ANNA.edit(""));
        group.start("c", OWNER);
        group.kill("c");
        write(ANNA.removal(""));
        assertEquals(Set.of("owner"), group.any().state.channelNames());
        tell(raised("f"));
        group.start("c", OWNER);
        tell(cleared("f"));
        assertEquals(List.of(), group.received("Anna"));
    }

    @Test
    void listeningForAPersonsButtonTapsStopsOnRemovalButNotOnADelayChange() {
        write(ANNA.edit(""));
        Delivery.Send stream = group.errands(Errand.Listen.class).get(0).send();
        write(ANNA_LATER.edit(""));
        assertFalse(group.any().delivery.isCalledOff(stream));
        write(ANNA.removal(""));
        assertTrue(group.any().delivery.isCalledOff(stream));
        assertEquals(1, group.errands(Errand.Listen.class).size());
    }

    @Test
    void testMessageIsDeliveredWhenThePingIsTheOnlyChannel() {
        List.of("a", "b", "c").forEach(host -> group.start(host, ChannelSpec.of("ping", ChannelSpec.Kind.PING, MINUTE)));
        tell(Notices.notice("t", Notice.State.TEST, 0));
        assertThat(group.received("ping")).contains("t test");
    }

    @Test
    void personWhoseTopicIsReplacedGetsTheOpenAlarmAgain() {
        write(ANNA.edit(""));
        tell(raised("f"));
        write(ANNA_ANEW.edit(""), ANNA.removal(""));
        assertEquals(List.of("f raised", "f raised"), group.received("Anna"));
    }

    @Test
    void alarmIsSentAgainIfAPersonsTopicIsReplacedDuringASlowSend() {
        write(ANNA.edit(""));
        group.requestMs = 10_000;
        group.hand(raised("f"));
        group.run(10_500);
        write(ANNA_ANEW.edit(""), ANNA.removal(""));
        assertEquals(List.of("f raised", "f raised"), group.received("Anna"));
        assertEquals(List.of("f raised"), group.received("owner"));
    }

    @Test
    void personWhoseDelayIsRemovedGetsOpenAlarmsButNoOldMessages() {
        write(ANNA_LATER.edit(""), new Memo("1", "daily", "Summary", "All is well.", "", true, "", List.of()).edit());
        tell(raised("past"), cleared("past"), raised("f"));
        assertEquals(List.of(), group.received("Anna"));
        write(ANNA.edit(""));
        assertEquals(List.of("f raised"), group.received("Anna"));
        assertEquals(List.of(), group.errands(Errand.Tell.class));
    }

    @Test
    void personStillGetsTheAllClearAfterADelayChange() {
        write(ANNA.edit(""));
        tell(raised("f"));
        write(cleared("f").edit(), ANNA_LATER.edit(""));
        assertEquals(List.of("f raised", "f cleared"), group.received("Anna"));
    }

    @Test
    void personAddedOnBothSidesOfAPartitionIsNotifiedOnBothTopics() {
        group.logbooks.view("a");
        group.logbooks.view("b", "c");
        group.nodes.get("b").logbook.append("maria", ANNA_ANEW.edit(""));
        write(ANNA.edit(""));
        tell(addressed(raised("f"), "Anna"));
        group.newView();
        group.run(MINUTE);
        assertEquals(List.of("f raised"), group.received("Anna"));
        assertEquals(List.of("f raised"), group.received("Anna#2"));
    }

    @Test
    void personAndNotifyChannelWithTheSameNameBothGetTheAlarm() {
        write(ANNA.edit(""));
        group.start("c", OWNER, ChannelSpec.of("Anna", ChannelSpec.Kind.MAIL, 0));
        tell(raised("f"));
        assertEquals(List.of("f raised"), group.received("Anna"));
        assertEquals(List.of("f raised"), group.received("Anna#2"));
    }

    @Test
    void ownerGetsThePersonsAlarmsWhenNoHostHasTheBaseTopic() {
        write(ANNA.edit(""));
        group.traits.put("owner", new ChannelTraits("ntfy", "other", false, 0));
        List.of("a", "b").forEach(host -> group.start(host, OWNER));
        assertEquals(List.of(), group.warnings());
        group.start("c", OWNER);
        tell(addressed(raised("f"), "Anna"));
        assertEquals(List.of("channel_gone"), group.troubles("a").stream().map(Finding::kind).toList());
        assertTrue(group.warnings().get(0).endsWith("peer person set Anna --new-code"), group.warnings()::toString);
        assertEquals(List.of("f raised (The rule has lost its channel Anna: no running host has it.)"), group.received("owner"));
    }

    @Test
    void personIsNotifiedAfterTheDelayUnlessTheAlarmIsAcknowledged() {
        write(ANNA_LATER.edit(""));
        tell(raised("f"), raised("taken"));
        group.hushed.add(raised("taken").alarm());
        group.kill("a");
        group.run(28 * MINUTE);
        assertEquals(List.of(), group.received("Anna"));
        group.run(2 * MINUTE);
        assertEquals(List.of("f raised"), group.received("Anna"));
    }

    @Test
    void ownerGetsEachAlarmWithin17SecondsWhileTwelvePeopleShareTheRateLimit() {
        write(IntStream.range(0, 12).mapToObj(n -> new Person("p" + n, 0, "salt" + n, "owner").edit("")).toArray(Edit[]::new));
        nextRequestAt = group.now;
        group.service = (host, send) -> send.errand() instanceof Errand.AskQuota ? SendResult.SENT : oneInFiveSeconds(send);
        for (int n = 0; n < 10; n++) {
            group.hand(raised("f" + n));
            group.run(17_000);
            assertTrue(group.received("owner").contains("f" + n + " raised"), "f" + n);
        }
        group.run(5 * MINUTE);
        IntStream.range(0, 12).forEach(n -> assertTrue(group.received("p" + n).toString().contains("f9 raised"), "p" + n));
    }

    @Test
    void rateLimitedServerDeliversToAllPeopleWithFewRefusedRequests() {
        write(IntStream.range(0, 12).mapToObj(n -> new Person("p" + n, 0, "salt" + n, "owner").edit("")).toArray(Edit[]::new));
        nextRequestAt = group.now;
        group.service = (host, send) -> send.errand() == null ? oneInFiveSeconds(send) : SendResult.SENT;
        group.hand(raised("f"));
        group.run(90_000);
        IntStream.range(0, 12).forEach(n -> assertEquals(List.of("f raised"), group.received("p" + n)));
        long refused = group.tries.stream().filter(each -> !each.result().isSent()).count();
        assertTrue(refused <= 12 + 6, "all try at first, and then one too many in each round, but " + refused + " were refused");
    }

    @Test
    void rateLimitedFailoverNotifiesEveryoneAndResumesListeningForButtonTaps() {
        group.traits.put("owner", new ChannelTraits("ntfy", "owner", false, 0));
        List.of("a", "b", "c").forEach(host -> group.start(host, OWNER));
        write(IntStream.range(0, 12).mapToObj(n -> new Person("p" + n, 0, "salt" + n, "owner").edit("")).toArray(Edit[]::new));
        nextRequestAt = group.now;
        group.service = (host, send) -> send.errand() instanceof Errand.AskQuota ? SendResult.SENT : oneInFiveSeconds(send);
        group.tries.clear();
        group.hand(raised("f"));
        group.kill("a");
        group.run(90_000);
        IntStream.range(0, 12).forEach(n -> assertEquals(List.of("f raised"), group.received("p" + n)));
        group.run(3 * MINUTE);
        assertEquals(12, group.errands(Errand.Listen.class).size());
        long refused = group.tries.stream().filter(each -> !each.result().isSent()).count();
        assertTrue(refused <= 40, refused + " were refused");
    }

    @Test
    void failingDeliveryToOnePersonDoesNotBlockAnother() {
        write(ANNA.edit(""), new Person("Ben", 5_000, "salt3", "owner").edit(""));
        group.service = (host, send) -> send.channel().id().equals("Anna") ? TOO_MANY : SendResult.SENT;
        tell(raised("f"));
        assertEquals(List.of("f raised"), group.received("Ben"));
    }

    /** As with ntfy, a connection check uses a request, but does not fail for the lack of one. */
    private SendResult oneInFiveSeconds(Delivery.Send send) {
        if (group.now < nextRequestAt) {
            return send.errand() instanceof Errand.Prove ? SendResult.SENT : TOO_MANY;
        }
        nextRequestAt += 5_000;
        return SendResult.SENT;
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 10_000, 30 * MINUTE})
    void personIsNotifiedEvenIfDeliveryToTheOwnerKeepsFailing(long pauseMs) {
        write(new Person("Anna", 5_000, "salt1", "owner").edit(""));
        group.service = (host, send) -> send.channel().equals(OWNER) ? SendResult.failed(SendProblem.of("busy"), pauseMs) : SendResult.SENT;
        tell(raised("f"));
        assertEquals(List.of("f raised"), group.received("Anna"));
    }

    @Test
    void afterAFailoverHostsSkipARemovedPersonButListenForOtherPeoplesButtonTaps() {
        write(ANNA.edit(""), new Person("Ben", 0, "salt3", "owner").edit(""));
        write(ANNA.removal(""));
        group.tries.clear();
        group.kill("a");
        group.run(25 * 60 * MINUTE);
        assertEquals(List.of("Ben"), group.errands(Errand.Listen.class).stream().map(each -> each.send().channel().id()).toList());
        assertTrue(group.tries.stream().noneMatch(each -> each.send().channel().id().equals("Anna")));
    }

    @Test
    void hostWithoutTheBaseChannelMakesNoRequestForAPerson() {
        group.start("a", ChannelSpec.of("other", ChannelSpec.Kind.NTFY, 0));
        write(ANNA.edit(""));
        tell(raised("f"));
        assertEquals(List.of("b", "c"), group.tries.stream().filter(each -> each.send().channel().id().equals("Anna"))
                .map(SendingGroup.Try::host).distinct().sorted().toList());
    }

    @Test
    void listeningForButtonTapsResumesWhenARemovedPersonIsRestored() {
        write(ANNA.edit(""));
        write(ANNA.removal(""));
        write(ANNA_LATER.edit(""));
        assertEquals(2, group.errands(Errand.Listen.class).size());
    }

    @Test
    void failedTestMessageOfARemovedPersonIsNotReroutedToTheOwner() {
        group.service = (host, send) -> send.channel().equals(OWNER) ? SendResult.SENT : SendResult.failed("down");
        write(ANNA.edit(""));
        tell(addressed(Notices.notice("t", Notice.State.TEST, 0), "Anna"));
        write(ANNA.removal(""));
        assertEquals(List.of(), group.received("owner"));
    }

    @Test
    void removingAPersonStopsRetriesAndDeletesTheirDeliveryState() {
        group.service = (host, send) -> send.channel().id().equals("Anna") ? SendResult.failed("down") : SendResult.SENT;
        write(ANNA.edit(""));
        tell(raised("f"));
        assertEquals(3, group.any().logbook.all(SendFault.KIND).size());
        write(ANNA.removal(""));
        group.tries.clear();
        group.run(10 * MINUTE);
        assertEquals(List.of(), group.tries);
        List.of(SendFault.KIND, Turn.KIND, "notify.turn").forEach(kind -> assertEquals(List.of(), group.any().logbook.all(kind)));
    }
}
