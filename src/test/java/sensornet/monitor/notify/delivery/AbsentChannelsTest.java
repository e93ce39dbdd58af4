package sensornet.monitor.notify.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.notify.Notices.addressed;
import static sensornet.monitor.notify.Notices.cleared;
import static sensornet.monitor.notify.Notices.raised;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;
import sensornet.replication.logbook.Edit;

/** Hosts a and b share a channel and run with {@code --keep-data}. Host b is off for a long time. */
@Tag("long")
class AbsentChannelsTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = 24 * 60 * MINUTE;
    private static final long DARK = 45 * MINUTE;
    private static final ChannelSpec PHONE = ChannelSpec.of("phone", ChannelSpec.Kind.NTFY, 0);
    private static final ChannelSpec SIREN = ChannelSpec.of("siren", ChannelSpec.Kind.RUN, 0);

    private final SendingGroup group = new SendingGroup();

    AbsentChannelsTest() {
        group.service = (host, send) -> send.errand() instanceof Errand.Renew
                ? new SendResult(new ServiceAnswer.Scheduled("id", group.now + DARK, 0)) : SendResult.SENT;
    }

    private void start(String host, long darkMs, ChannelSpec... channels) {
        group.traits.put("phone", new ChannelTraits("ntfy", "topic", false, darkMs));
        group.start(host, channels).logbook.append("", Edit.put("host.permanent", host, Map.of()));
        group.run(MINUTE);
    }

    private void switchOffB(long ms) {
        group.kill("b");
        group.run(ms);
    }

    private long lastAt(Class<? extends Errand> type) {
        return group.errands(type).stream().mapToLong(SendingGroup.Try::at).max().orElse(-1);
    }

    private boolean isDarkScheduled() {
        long renewedAt = lastAt(Errand.Renew.class);
        return renewedAt > lastAt(Errand.Unschedule.class) && renewedAt + DARK > group.now;
    }

    @ParameterizedTest
    @ValueSource(longs = {15 * MINUTE, DAY, 6 * DAY})
    void darkMessageStaysScheduledWhileTheOnlyHostWithTheOptionIsOff(long offMs) {
        start("a", 0, PHONE);
        start("b", DARK, PHONE);
        switchOffB(offMs);
        assertTrue(isDarkScheduled());
    }

    @Test
    void darkMessageStaysScheduledIfTheSurvivorRestartsWithoutAnotherChannel() {
        start("a", 0, PHONE, SIREN);
        start("b", DARK, PHONE, SIREN);
        switchOffB(DAY);
        start("a", 0, PHONE);
        group.run(DAY);
        assertTrue(isDarkScheduled());
    }

    @ParameterizedTest
    @ValueSource(strings = {"stays off for eight days", "is retired", "was retired", "keeps no data", "returns without the option"})
    void darkMessageIsCancelledIfItsHostIsNotExpectedBackWithTheOption(String story) {
        start("a", 0, PHONE);
        start("b", DARK, PHONE);
        switch (story) {
            case "was retired" -> group.any().logbook.append("", Edit.put("retire", "b", Map.of()));
            case "keeps no data" -> group.any().logbook.append("", Edit.remove("host.permanent", "b"));
            default -> assertTrue(isDarkScheduled());
        }
        switchOffB(story.contains("eight") ? 8 * DAY : 11 * MINUTE);
        if (story.equals("is retired")) {
            group.any().logbook.append("", Edit.put("retire", "b", Map.of()));
        } else if (story.startsWith("returns")) {
            start("b", 0, PHONE);
        }
        group.run(MINUTE);
        assertFalse(isDarkScheduled());
        assertThat(group.any().logbook.all("notify.absent")).isEmpty();
    }

    @Test
    void removingDarkOnTheRunningHostCancelsTheMessage() {
        start("a", DARK, PHONE);
        start("b", DARK, PHONE);
        switchOffB(DAY);
        start("a", 0, PHONE);
        assertFalse(isDarkScheduled());
    }

    @Test
    void removingDarkSoonAfterTheOtherHostLeftCancelsTheMessage() {
        assertRemovingDarkCancelsTheMessage(2 * MINUTE);
    }

    @Test
    void removingDarkJustAsTheOtherHostLeavesCancelsTheMessage() {
        assertRemovingDarkCancelsTheMessage(0);
    }

    private void assertRemovingDarkCancelsTheMessage(long offMs) {
        start("a", DARK, PHONE);
        start("b", DARK, PHONE);
        switchOffB(offMs);
        start("a", 0, PHONE);
        group.run(11 * MINUTE);
        assertFalse(isDarkScheduled());
        assertEquals(0, shownDarkMs());
    }

    @Test
    void darkMessageStaysScheduledIfOnlyOneOfTwoRunningHostsDropsTheTopic() {
        start("a", 0, PHONE, SIREN);
        start("c", 0, PHONE, SIREN);
        start("b", DARK, PHONE, SIREN);
        switchOffB(DAY);
        start("c", 0, SIREN);
        group.run(DAY);
        assertTrue(isDarkScheduled());
    }

    @Test
    void channelRemovedFromTwoHostsAtOnceIsNotMissed() {
        List.of("a", "b", "c").forEach(host -> start(host, 0, PHONE, SIREN));
        switchOffB(DAY);
        List.of("a", "c").forEach(host -> group.nodes.put(host, group.new Node(host, group.logbooks.restart(host, true), List.of(PHONE))));
        group.newView();
        group.run(MINUTE);
        assertThat(group.troubles("a")).isEmpty();
    }

    @Test
    void statusShowsTheDarkTimeOfAnAbsentHost() {
        start("a", 0, PHONE);
        start("b", DARK, PHONE);
        switchOffB(2 * MINUTE);
        assertEquals(DARK, shownDarkMs());
        group.run(DAY);
        assertEquals(DARK, shownDarkMs());
    }

    private long shownDarkMs() {
        return group.any().state.health(alarm -> false, group.now).get(0).darkMs();
    }

    /** A returning host writes its offer first, and may fail before it has removed its remembered channels from the logbook. */
    @Test
    void newOfferReplacesRememberedChannelsThatWereNotRemoved() {
        start("a", 0, PHONE);
        start("b", DARK, PHONE);
        switchOffB(DAY);
        ChannelOffer.Entry withoutDark = new ChannelOffer.Entry(PHONE, 0, new ChannelTraits("ntfy", "topic", false, 0));
        group.logbooks.view("a", "b");
        group.run(MINUTE);
        group.logbooks.host("b").append("", new ChannelOffer(Map.of("phone", withoutDark)).edit("b"));
        group.run(MINUTE);
        assertFalse(isDarkScheduled());
        switchOffB(DAY);
        assertFalse(isDarkScheduled());
    }

    @Test
    void channelRemovedSoonAfterTheOtherHostLeftIsMissedForSevenDaysOnly() {
        start("a", 0, PHONE, SIREN);
        start("b", 0, PHONE, SIREN);
        switchOffB(2 * MINUTE);
        start("a", 0, PHONE);
        group.run(6 * DAY);
        assertThat(group.troubles("a")).hasSize(1);
        group.run(2 * DAY);
        assertThat(group.troubles("a")).isEmpty();
    }

    /** Host a has added the channel during a partition, without knowing that the group had it. */
    @Test
    void channelIsAsOldAsItsRememberedEntry() {
        start("a", 0, PHONE);
        ChannelOffer.Entry older = new ChannelOffer.Entry(PHONE, -1, group.traits.get("phone"));
        DeliveryState state = group.any().state;
        DeliveryState merged = new DeliveryState(state.roster, state.offers, List.of(older), List.of(), List.of(), List.of(), List.of());
        assertEquals(older.firstClock(), merged.channels.get("phone").firstClock);
    }

    @Test
    void messagesThatAStandInHasDeliveredDoNotWaitForItsAbsentHost() {
        start("a", 0);
        start("b", 0, PHONE);
        group.hand(addressed(raised("f"), "removed"), addressed(cleared("f"), "removed"));
        group.run(MINUTE);
        assertThat(group.received("phone")).isNotEmpty();
        switchOffB(11 * MINUTE);
        assertThat(group.any().state.alarms).isEmpty();
    }

    @Test
    void messagesDoNotWaitForAStandInIfTheGroupHasNoChannel() {
        start("a", 0);
        group.hand(raised("f"), cleared("f"));
        group.run(11 * MINUTE);
        assertThat(group.any().state.alarms).isEmpty();
    }

    @Test
    void runningHostsDarkTimeWinsOverAnAbsentHosts() {
        start("a", DARK, PHONE);
        start("b", 4 * DARK, PHONE);
        switchOffB(DAY);
        List<SendingGroup.Try> renewals = group.errands(Errand.Renew.class);
        assertEquals(DARK, ((Errand.Renew) renewals.get(renewals.size() - 1).send().errand()).darkMs());
    }

    @Test
    void runningHostsDelayWinsOverARememberedChannel() {
        assertRunningHostsDelayWins(false);
    }

    @Test
    void runningHostsDelayWinsOverAnAbsentHostsOffer() {
        assertRunningHostsDelayWins(true);
    }

    private void assertRunningHostsDelayWins(boolean hasOwnChannel) {
        ChannelSpec delayed = ChannelSpec.of("phone", ChannelSpec.Kind.NTFY, 30 * MINUTE);
        start("a", 0, PHONE);
        start("b", 0, hasOwnChannel ? new ChannelSpec[] {delayed, SIREN} : new ChannelSpec[] {delayed});
        switchOffB(DAY);
        group.hand(raised("f"));
        group.run(MINUTE);
        assertThat(group.received("phone")).containsExactly("f raised");
    }

    @Test
    void channelRemovedWhileAHostIsOffIsNotMissedAndQueuesNothing() {
        start("a", 0, PHONE, SIREN);
        start("b", 0, PHONE, SIREN);
        switchOffB(DAY);
        assertThat(group.troubles("a")).isEmpty();
        start("a", 0, PHONE);
        group.hand(raised("f"), cleared("f"));
        group.run(DAY);
        assertThat(group.troubles("a")).isEmpty();
        assertThat(group.any().state.channelNames()).doesNotContain("siren");
        start("b", 0, PHONE, SIREN);
        assertThat(group.received("siren")).isEmpty();
    }
}
