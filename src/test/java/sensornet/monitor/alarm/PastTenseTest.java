package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.Phones.DEPUTY;
import static sensornet.monitor.alarm.Phones.OWNER;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.Wording;

/** A message that has waited gives the time of the right value, and leaves the sensor's name alone. Each thaw begins at 03:01. */
@Tag("long")
class PastTenseTest {
    private final AlarmGroup g = new AlarmGroup();
    private final Phones phones = new Phones(g);

    private void thaw(String name, String... probes) throws RuleException {
        GivenNames names = new GivenNames();
        List.of(probes).forEach(id -> names.give(id, name));
        g.names = names;
        g.start("a", "b", "c");
        List.of(probes).forEach(id -> g.reports(id, -20));
        g.add("* above -15 until -18 for 5m");
        g.run(MINUTE);
        g.reports(probes[0], -9);
    }

    private void assertMessagesContain(String channel, String part) {
        String read = String.join("\n", phones.texts(channel));
        assertTrue(read.contains(part), read);
    }

    @Test
    void reminderShowsTheTimeOfTheLastReadingOfAProbeThatFailedWarm() throws RuleException {
        thaw("freezer", "p1", "p2");
        g.run(10 * MINUTE);
        g.stops("p1");
        g.run(HOUR);
        assertMessagesContain(OWNER, "Reminder: freezer (p1) was at -9 °C at 03:11, above -15 °C since 03:01; its probe p2 is at -20 °C");
    }

    @Test
    void delayedReminderUsesThePastTenseForBothProbes() throws RuleException {
        thaw("freezer", "p1", "p2");
        g.run(10 * MINUTE);
        g.stops("p1");
        g.unreachable.add(OWNER);
        g.run(HOUR + 10 * MINUTE);
        g.unreachable.clear();
        g.run(10 * MINUTE);
        assertMessagesContain(OWNER, "Reminder: freezer (p1) was at -9 °C at 03:11, above -15 °C since 03:01; its probe p2 was at -20 °C");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Milk is at home", "Lab is at 4, left", "On for most of the time"})
    void pastTenseInEscalationsAndRemindersDoesNotAlterTheSensorName(String name) throws RuleException {
        thaw(name, "p1");
        g.run(40 * MINUTE);
        assertMessagesContain(DEPUTY, name + " was at -9 °C at 03:06, above -15 °C since 03:01");
        g.reports("p1", -16);
        g.kill("a");
        g.run(30 * MINUTE);
        assertMessagesContain(OWNER, name + " was at -9 °C, above -15 °C since 03:01; now it is at -16 °C");
    }

    @Test
    void pastTenseInAnAlarmDeliveredAfterItsEndDoesNotAlterTheSensorName() throws RuleException {
        thaw("Lab is at 4", "p1");
        g.unreachable.add(OWNER);
        g.run(10 * MINUTE);
        g.reports("p1", -20);
        g.run(HOUR);
        g.unreachable.clear();
        g.run(10 * MINUTE);
        assertMessagesContain(OWNER,
                "Lab is at 4 was at -9 °C at 03:06, above -15 °C since 03:01. Then: Lab is at 4 was back at -20 °C at 03:1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "Milk is at home is at 9 °C, above 8 °C | Milk is at home was at 9 °C at 03:06, above 8 °C",
        "f is back at 4 °C after 1 h | f was back at 4 °C at 03:06 after 1 h",
        "f was at 9 °C, above 8 °C; now it is at 7 °C | f was at 9 °C, above 8 °C; it was at 7 °C at 03:06",
        "f was at 9 °C, above 8 °C; its probe p2 is at 4 °C | f was at 9 °C at 03:06, above 8 °C; its probe p2 is at 4 °C"})
    void messageTextFromAnOlderReleaseIsConvertedToThePastTense(String text, String dated) {
        assertEquals(dated, Wording.parse(text, 1).dated("03:06").text());
    }
}
