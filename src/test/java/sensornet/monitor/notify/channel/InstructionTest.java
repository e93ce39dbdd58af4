package sensornet.monitor.notify.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.notify.Notices.cleared;
import static sensornet.monitor.notify.Notices.late;
import static sensornet.monitor.notify.Notices.notice;
import static sensornet.monitor.notify.Notices.raised;
import static sensornet.monitor.notify.Notices.saying;
import static sensornet.monitor.notify.Notices.sender;
import static sensornet.monitor.notify.Notices.unresolved;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.StandIn;
import sensornet.monitor.notify.message.SensorLabel;

/** The text on what to do, at the end of a message. Freezers begin with f, and incubators with i. */
class InstructionTest {
    private static final Map<Character, String> TEXTS = Map.of('f', "Move the boxes.", 'i', "Call Bert.");

    private static ReadableMessage message(List<Notice> notices) {
        return new ReadableMessage(notices,
                notice -> new SensorLabel(notice.sensor(), "", TEXTS.getOrDefault(notice.sensor().charAt(0), "")), Map::of);
    }

    private static String text(Notice... notices) {
        return message(List.of(notices)).text(Memo.MAX_BYTES);
    }

    @Test
    void instructionIsAppendedOnlyToOpenAlarmsAndReminders() {
        assertEquals("f raised\nWhat to do: Move the boxes.", text(raised("f")));
        assertEquals("f reminder 2\nWhat to do: Move the boxes.", text(notice("f", Notice.State.REMINDER, 2)));
        assertEquals("f cleared", text(cleared("f")));
        assertEquals("f ended", text(unresolved("f")));
        assertEquals("f raised", text(late(raised("f"))));
        assertEquals("room raised", text(raised("room")));
    }

    @Test
    void sharedInstructionAppearsOnceAndDifferingInstructionsNameTheirSensors() {
        assertEquals("f1 raised\nf2 raised\nWhat to do: Move the boxes.", text(raised("f1"), raised("f2")));
        assertEquals("f1 raised\ni raised\nf2 raised\nf3 cleared\nWhat to do for f1, f2: Move the boxes.\nWhat to do for i: Call Bert.",
                text(cleared("f3"), raised("f1"), raised("i"), raised("f2")));
    }

    @Test
    void instructionNeverDisplacesAnAlarmAndIsNeverTruncated() {
        List<Notice> notices = IntStream.range(0, 6).mapToObj(n -> saying((n % 2 == 0 ? "f" : "i") + n, "x".repeat(90))).toList();
        ReadableMessage plain = new ReadableMessage(notices, notice -> new SensorLabel(notice.sensor(), ""), Map::of);
        String whole = plain.text(Memo.MAX_BYTES);
        for (int room = 200; room < 700; room += 7) {
            String text = message(notices).text(room);
            assertTrue(text.length() <= room, text);
            assertEquals(plain.text(room), text.replaceAll("\nWhat to do for [^:]*: (Move the boxes|Call Bert)\\.", ""));
            assertTrue(text.startsWith(whole) || !text.contains("What to do"), text);
        }
        assertThat(message(notices).text(700)).endsWith("Call Bert.");
    }

    @Test
    void instructionTooLongAfterDiscordEscapingIsDroppedInsteadOfAnAlarm() throws IOException {
        List<Notice> notices = IntStream.range(0, 16).mapToObj(n -> saying("f" + n, n + "x".repeat(100))).toList();
        try (StandIn server = new StandIn()) {
            ((ReadableSender) sender("discord://1/t?server=http://" + server.address())).post(
                    new ReadableMessage(notices, notice -> new SensorLabel(notice.sensor(), "", "*".repeat(200)), Map::of), "");
            assertTrue(server.last().body().contains("15xxx"), server.last().body());
            assertThat(server.last().body()).doesNotContain("What to do");
        }
    }
}
