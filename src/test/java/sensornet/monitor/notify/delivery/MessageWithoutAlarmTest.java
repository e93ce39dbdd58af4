package sensornet.monitor.notify.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.replication.logbook.Edit;

/** Tests the delivery of an alarm's first message when the alarm itself is not in this host's logbook. */
class MessageWithoutAlarmTest {
    private static final long MINUTE = 60_000;
    private static final Notice THAW = new Notice("id", Notice.State.RAISED, 0, "freezer above -15", "freezer", "", null, 0, "thaw", "");

    private final SendingGroup group = new SendingGroup();
    private boolean isLagging;

    @BeforeEach
    void startHost() {
        group.start("a", ChannelSpec.of("owner", ChannelSpec.Kind.NTFY, 0), ChannelSpec.of("deputy", ChannelSpec.Kind.NTFY, 30 * MINUTE))
                .delivery.trustOpenAlarmsIf(() -> !isLagging);
    }

    @Test
    void messageWhoseAlarmIsNotInTheLogbookIsActiveForOnlyAMinuteAndIsNotEscalated() {
        group.hand(THAW);
        group.run(MINUTE - 1);
        assertTrue(group.any().state.isAnyRinging(alarm -> false));
        group.run(1);
        assertFalse(group.any().state.isAnyRinging(alarm -> false));
        group.run(40 * MINUTE);
        assertEquals(List.of(), group.received("deputy"));
        assertEquals(List.of(), group.any().logbook.all(Notice.KIND));
    }

    @Test
    void messageIsDeliveredWhenTheNetworkReturnsAnHourLater() {
        group.service = (host, send) -> group.now < 60 * MINUTE ? SendResult.failed("down") : SendResult.SENT;
        group.hand(THAW);
        group.run(70 * MINUTE);
        assertEquals(List.of("thaw"), group.received("owner"));
    }

    @Test
    void hostThatLagsBehindTheLogbookStillEscalates() {
        isLagging = true;
        group.hand(THAW);
        group.run(31 * MINUTE);
        assertEquals(List.of("thaw"), group.received("deputy"));
    }

    @Test
    void alarmThatArrivesMinutesAfterItsMessageIsEscalatedOnTime() {
        group.hand(THAW);
        group.run(5 * MINUTE);
        group.any().logbook.append("", Edit.put("alarm.raised", THAW.alarm(), Map.of()));
        group.run(26 * MINUTE);
        assertEquals(List.of("thaw"), group.received("deputy"));
    }
}
