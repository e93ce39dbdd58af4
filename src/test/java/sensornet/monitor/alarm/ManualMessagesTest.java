package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.channel.PhoneScreen;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.Delivery;
import sensornet.monitor.notify.message.SensorLabel;

/** Checks what the phones get in the situations that the manual describes. Each test runs on virtual time, from 03:00. */
@Tag("long")
class ManualMessagesTest {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm").withZone(ZoneOffset.UTC);
    /** A message is noted at the end of its step, which must lie in the same minute. */
    private static final long STEP = 10 * AlarmGroup.SECOND;
    private static final ChannelSpec MARIA = ChannelSpec.of("maria", ChannelSpec.Kind.TELEGRAM, 0);
    private static final ChannelSpec ANNA = ChannelSpec.of("anna", ChannelSpec.Kind.TELEGRAM, 30 * MINUTE);

    private final AlarmGroup group = new AlarmGroup();
    private final StringBuilder timeline = new StringBuilder();

    @BeforeEach
    void nameTheFreezer() {
        GivenNames names = new GivenNames();
        names.give("freezer", "Freezer 1");
        group.names = names;
    }

    @Test
    void messagesOfAnEscalatedAndAcknowledgedThawMatchTheManual() throws Exception {
        watch(MARIA, ANNA);
        stays(-14, 40);
        stays(-12, 15);
        assertTimelineShownIn("guide/alarm-overview.md");
        timeline.setLength(0);
        acknowledge();
        stays(-12, 65);
        stays(-18, 10);
        assertTimeline("""
                04:05  to maria  Acknowledged
                                 Alarm acknowledged by anna: Freezer 1 is at -12 °C, above -15 °C since 03:10
                04:05  to anna   Acknowledged
                                 Alarm acknowledged by anna: Freezer 1 is at -12 °C, above -15 °C since 03:10
                05:15  to maria  All clear: Freezer 1
                                 Freezer 1 is back at -18 °C after 2 h above -15 °C; the worst was -12 °C
                05:15  to anna   All clear: Freezer 1
                                 Freezer 1 is back at -18 °C after 2 h above -15 °C; the worst was -12 °C
                """);
    }

    @Test
    void acknowledgedAlarmIsRaisedAgainOneStepWorse() throws Exception {
        watch(MARIA);
        stays(-14, 25);
        acknowledge();
        stays(-11, 25);
        stays(-9, 10);
        assertTimeline("""
                03:30  to maria  Alarm: Freezer 1
                                 Freezer 1 is at -14 °C, above -15 °C since 03:10
                03:35  to maria  Acknowledged
                                 Alarm acknowledged by anna: Freezer 1 is at -14 °C, above -15 °C since 03:10
                04:00  to maria  Alarm: Freezer 1
                                 It got worse: Freezer 1 is at -9 °C, above -15 °C since 03:10; it was acknowledged at -14 °C
                """);
    }

    @Test
    void secondWorseningNeedsTwiceTheSteps() throws Exception {
        watch(MARIA);
        stays(-14, 30);
        stays(-9, 10);
        stays(-4, 10);
        stays(1, 10);
        assertTimeline("""
                03:30  to maria  Alarm: Freezer 1
                                 Freezer 1 is at -14 °C, above -15 °C since 03:10
                03:40  to maria  Alarm: Freezer 1
                                 It got worse: Freezer 1 is at -9 °C, above -15 °C since 03:10; it was reported at -14 °C
                04:00  to maria  Alarm: Freezer 1
                                 It got worse: Freezer 1 is at 1 °C, above -15 °C since 03:10, rising 45 °C an hour; \
                it was reported at -9 °C
                """);
    }

    @Test
    void probeThatFallsSilentAndReturnsGivesAnAlarmAndAnAllClear() throws Exception {
        watch(MARIA);
        group.stops("freezer");
        pass(40);
        stays(-20, 10);
        assertTimeline("""
                03:30  to maria  Alarm: Freezer 1
                                 Freezer 1 has been silent since 03:10; it was last at -20 °C (silence limit 20 min)
                03:50  to maria  All clear: Freezer 1
                                 Freezer 1 reports again after 40 min of silence, and is at -20 °C
                """);
    }

    @Test
    void hostFailureGivesOneMessageThatNamesItsSensor() throws Exception {
        watch(MARIA);
        group.kill("lab2");
        pass(10);
        assertTimeline("""
                03:12  to maria  Alarm: lab2
                                 Host lab2 has been missing since 03:10. That leaves 1 sensor unwatched: Freezer 1
                """);
    }

    @Test
    void routerOutageGivesOneMessageAfterwards() throws Exception {
        watch(MARIA);
        group.offline.addAll(List.of("lab1", "lab2"));
        group.cut(List.of("lab1"), List.of("lab2"));
        pass(5);
        group.offline.clear();
        group.merge("lab1", "lab2");
        pass(5);
        assertTimeline("""
                03:15  to maria  Network outage
                                 lab1 and lab2 could not reach each other from 03:10 to 03:15
                """);
    }

    /** Ends at 03:10, when all is still well. */
    private void watch(ChannelSpec... channels) throws RuleException {
        group.channels = List.of(channels);
        group.start("lab1", "lab2");
        stays(-20, 5);
        group.add("Freezer 1 above -15 for 20m");
        pass(5);
    }

    private void stays(double celsius, int minutes) {
        group.reports("lab2", "freezer", Rule.TEMPERATURE, celsius);
        pass(minutes);
    }

    private void acknowledge() throws RuleException {
        group.ask((desk, now) -> desk.acknowledge("Freezer 1", "", Double.NaN, now));
    }

    private void pass(int minutes) {
        for (long passed = 0; passed < minutes * MINUTE; passed += STEP) {
            group.run(STEP);
            group.sends.forEach(this::note);
            group.sends.clear();
        }
    }

    private void note(Delivery.Send send) {
        boolean isAboutHost = send.notices().stream().anyMatch(notice -> !notice.host().isEmpty());
        String margin = "%s  to %-5s  ".formatted(TIME.format(Instant.ofEpochMilli(group.wall("lab1"))), send.channel().name());
        for (String line : PhoneScreen.of(send, new SensorLabel(isAboutHost ? "lab2" : "Freezer 1", ""))) {
            timeline.append(margin).append(line).append('\n');
            margin = " ".repeat(margin.length());
        }
    }

    private void assertTimeline(String expected) {
        assertEquals(expected, timeline.toString());
    }

    /** The page may explain something between two blocks of a timeline. */
    private void assertTimelineShownIn(String page) throws IOException {
        String[] proseAndBlocks = Files.readString(Path.of("docs", page)).split("```\n");
        StringBuilder blocks = new StringBuilder();
        for (int i = 1; i < proseAndBlocks.length; i += 2) {
            blocks.append(proseAndBlocks[i]);
        }
        assertFalse(timeline.isEmpty(), "no message came");
        assertTrue(blocks.toString().contains(timeline), () -> page + " has to show:\n" + timeline);
    }
}
