package sensornet.monitor.notify.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static sensornet.monitor.notify.Notices.raised;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;
import sensornet.replication.logbook.LogbookFullException;

/** Tests that delivery recovers by itself after the logbook has rejected writes for a while. */
@FullTier
class FullLogbookDeliveryTest {
    private static final long MINUTE = 60_000;
    private static final ChannelSpec PHONE = ChannelSpec.of("phone", ChannelSpec.Kind.NTFY, 0);

    private final SendingGroup group = new SendingGroup();

    @Test
    void hostThatStartsWithAFullLogbookSendsThePendingAlarmOnceThereIsRoom() {
        group.logbooks.host("a").append("", raised("freezer").edit());
        rejectWrites();
        group.start("a", PHONE);
        group.run(MINUTE);
        acceptWrites();
        group.run(Delivery.FULL_RETRY_MS);
        assertThat(group.received("phone")).containsExactly("freezer raised");
    }

    @Test
    void summarySentWhileTheLogbookIsFullIsNotRepeatedEvenAfterFailover() {
        group.traits.put("phone", new ChannelTraits("ntfy", "topic", false, 0));
        group.start("a", PHONE);
        group.any().logbook.append("", new Memo(Notice.digest("1"), "daily", "Day", "All is well", "", true, "", List.of()).edit());
        rejectWrites();
        group.run(MINUTE);
        acceptWrites();
        group.run(MINUTE);
        group.start("b", PHONE);
        group.kill("a");
        group.run(10 * MINUTE);
        assertThat(group.errands(Errand.Tell.class)).extracting(SendingGroup.Try::host).containsExactly("a");
    }

    private void rejectWrites() {
        group.logbooks.onProgress = (edits, written) -> {
            throw new LogbookFullException("full");
        };
    }

    private void acceptWrites() {
        group.logbooks.onProgress = (edits, written) -> { };
    }
}
