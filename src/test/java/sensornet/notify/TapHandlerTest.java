package sensornet.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.notify.Notices.raised;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sensornet.internal.message.ButtonTap;
import sensornet.internal.message.ButtonTap.Button;
import sensornet.internal.message.SensorLabel;
import sensornet.internal.message.WatchedSite;
import sensornet.logbook.Logbook;
import sensornet.logbook.MemoryLogbooks;
import sensornet.notify.delivery.ChannelSpec;

/** Taps come from outside, and the service replays them whenever a host begins to listen. */
class TapHandlerTest {
    private static final ChannelSpec PHONE = ChannelSpec.of("phone", ChannelSpec.Kind.NTFY, 0);

    private final Logbook logbook = new MemoryLogbooks(() -> 0).host("a");
    private final Site site = new Site();
    private final TapHandler taps = new TapHandler(logbook, site, () -> null);

    /** It takes every acknowledgement, as a peer does once a snooze has lifted the last one. */
    private static final class Site implements WatchedSite {
        final List<String> acknowledged = new ArrayList<>();
        int statuses;
        int ignored;

        @Override
        public String group() {
            return "lab";
        }

        @Override
        public SensorLabel label(String sensor) {
            return SensorLabel.NONE;
        }

        @Override
        public List<String> acknowledge(Map<String, Double> shown, String by) {
            acknowledged.addAll(shown.keySet());
            return List.copyOf(shown.keySet());
        }

        @Override
        public String status() {
            statuses++;
            return "All is well.";
        }

        @Override
        public void count(String name) {
            ignored++;
        }
    }

    @Test
    void aReplayedTapDoesNotAcknowledgeAgainButANewOneDoes() {
        logbook.append("", raised("f").edit());
        taps.tapped(PHONE, new ButtonTap(Button.ACKNOWLEDGE, List.of("f"), "", 1_000, true));
        taps.tapped(PHONE, new ButtonTap(Button.ACKNOWLEDGE, List.of("f"), "", 1_000, false));
        assertEquals(List.of("f"), site.acknowledged);
        taps.tapped(PHONE, new ButtonTap(Button.ACKNOWLEDGE, List.of("f"), "", 2_000, true));
        assertEquals(List.of("f", "f"), site.acknowledged);
    }

    @Test
    void aFloodOfTapsOnStatusGetsADozenAnswers() {
        IntStream.range(0, 30).forEach(i -> taps.tapped(PHONE, new ButtonTap(Button.STATUS, List.of(), "", i * 10_000L, true)));
        assertEquals(List.of(12, 18), List.of(site.statuses, site.ignored));
    }
}
