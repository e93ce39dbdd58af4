package sensornet.monitor.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.notify.Notices.raised;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.PhoneAnswer;
import sensornet.monitor.notify.message.ButtonTap;
import sensornet.monitor.notify.message.ButtonTap.Button;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;

/** Taps come from outside, and the service replays them whenever a host begins to listen. */
class TapHandlerTest {
    private static final ChannelSpec PHONE = ChannelSpec.of("phone", ChannelSpec.Kind.NTFY, 0);
    private static final ChannelTraits TRAITS = new ChannelTraits("ntfy", "abc123", true, 0);

    private final Logbook logbook = new MemoryLogbooks(() -> 0).host("a");
    private final MockSite site = new MockSite();
    private final TapHandler taps = new TapHandler(logbook, site, () -> null);

    @Test
    void aReplayedTapDoesNotAcknowledgeAgainButANewOneDoes() {
        logbook.append("", raised("f").edit());
        taps.tapped(PHONE, TRAITS, new ButtonTap(Button.ACKNOWLEDGE, List.of("f"), "", 1_000, true));
        taps.tapped(PHONE, TRAITS, new ButtonTap(Button.ACKNOWLEDGE, List.of("f"), "", 1_000, false));
        assertEquals(List.of("f"), site.acknowledged);
        taps.tapped(PHONE, TRAITS, new ButtonTap(Button.ACKNOWLEDGE, List.of("f"), "", 2_000, true));
        assertEquals(List.of("f", "f"), site.acknowledged);
    }

    private void tap(Button button, String id, long time) {
        taps.tapped(PHONE, TRAITS, new ButtonTap(button, id.isEmpty() ? List.of() : List.of(id), "", time, false));
    }

    private Optional<Long> answered() {
        return PhoneAnswer.last(logbook, TRAITS.target()).map(PhoneAnswer::at);
    }

    @Test
    void lateTapOnATestMessageIsRecordedAsThePhonesResponseOncePerMessage() {
        tap(Button.HEARD, "1", 1_000); // the logbook has long forgotten that test
        assertEquals(Optional.of(1_000L), answered());
        tap(Button.HEARD, "1", 2_000);
        assertEquals(Optional.of(1_000L), answered());
        for (int replay = 0; replay < 2; replay++) {
            IntStream.rangeClosed(2, 30).forEach(i -> tap(Button.HEARD, Integer.toString(i), i * 1_000L));
            assertEquals(Optional.of(30_000L), answered());
        }
        assertEquals(1 + 29, site.ignored);
    }

    @Test
    void acknowledgingAnAlarmIsRecordedAsThePhonesResponseButStatusTapsAndUnknownIdsAreNot() {
        logbook.append("", raised("f").edit());
        tap(Button.STATUS, "", 1_000);
        tap(Button.CHECKED, "1", 1_000);
        tap(Button.ACKNOWLEDGE, "0", 1_000);
        assertEquals(Optional.empty(), answered());
        tap(Button.ACKNOWLEDGE, "f", 2_000);
        assertEquals(Optional.of(2_000L), answered());
    }

    @Test
    void tapOnARecentTestMessageGetsAReplyThatTheButtonWorks() {
        logbook.append("", new Notice("1", Notice.State.TEST, 0, "", "", "", null, 0, "This is a test", "").edit());
        taps.tapped(PHONE, TRAITS, new ButtonTap(Button.HEARD, List.of("1"), "", 1_000, true));
        assertEquals(List.of("The button works."),
                logbook.all(Memo.KIND).stream().map(memo -> Memo.of(memo).orElseThrow().text()).toList());
    }

    @Test
    void onlyTwelveOfThirtyStatusTapsInFiveMinutesAreAnswered() {
        IntStream.range(0, 30)
                .forEach(i -> taps.tapped(PHONE, TRAITS, new ButtonTap(Button.STATUS, List.of(), "", i * 10_000L, true)));
        assertEquals(List.of(12, 18), List.of(site.statuses, site.ignored));
    }
}
