package sensornet.alarm;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.alarm.AlarmGroup.MINUTE;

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
import sensornet.internal.message.SensorLabel;
import sensornet.notify.channel.PhoneScreen;
import sensornet.notify.delivery.ChannelSpec;
import sensornet.notify.delivery.Delivery;

/** The timelines in the manual are what the phones get. Each test plays one on virtual time, from 03:00. */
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
        acknowledge();
        stays(-12, 65);
        stays(-18, 10);
        assertTimelineShownIn("guide/alarm-overview.md");
    }

    @Test
    void messagesOfAWorseningAcknowledgedAlarmMatchTheManual() throws Exception {
        watch(MARIA);
        stays(-14, 25);
        acknowledge();
        stays(-11, 25);
        stays(-9, 10);
        assertTimelineShownIn("reference/alarm-rules.md");
    }

    @Test
    void messagesOfAWorseningUnacknowledgedAlarmMatchTheManual() throws Exception {
        watch(MARIA);
        stays(-14, 30);
        stays(-9, 10);
        stays(-4, 10);
        stays(1, 10);
        assertTimelineShownIn("reference/alarm-rules.md");
    }

    @Test
    void messagesOfAProbeThatFallsSilentAndReturnsMatchTheManual() throws Exception {
        watch(MARIA);
        group.stops("freezer");
        pass(40);
        stays(-20, 10);
        assertTimelineShownIn("reference/alarm-rules.md");
    }

    @Test
    void messagesOfAHostFailureMatchTheManual() throws Exception {
        watch(MARIA);
        group.kill("lab2");
        pass(10);
        assertTimelineShownIn("reference/alarm-rules.md");
    }

    @Test
    void messagesOfARouterOutageMatchTheManual() throws Exception {
        watch(MARIA);
        group.offline.addAll(List.of("lab1", "lab2"));
        group.cut(List.of("lab1"), List.of("lab2"));
        pass(5);
        group.offline.clear();
        group.merge("lab1", "lab2");
        pass(5);
        assertTimelineShownIn("reference/alarm-rules.md");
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
