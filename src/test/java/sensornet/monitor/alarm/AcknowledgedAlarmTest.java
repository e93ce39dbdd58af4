package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.FullTier;
import sensornet.monitor.alarm.book.AlarmBook;
import sensornet.monitor.alarm.book.AlarmRecords;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.RuleException;

/** A7 and A8: what an acknowledgement covers, and when all is clear. */
@FullTier
class AcknowledgedAlarmTest extends FreezerScenario {
    private static final String RULE = "freezer outside -30..-15";

    @BeforeEach
    void ring() throws RuleException {
        watch(RULE);
        assertReadingSends(-14, "raised");
    }

    private void assertReadingSends(double value, String... states) {
        g.run(10 * SECOND);
        g.reports("freezer", value);
        assertSentStates(states);
    }

    private void assertReadingSendsNothing(double value) {
        assertReadingSends(value);
    }

    private void assertRaisedAgainAt(double value) {
        assertReadingSends(value, "cleared", "raised");
        assertTrue(g.received.get(g.received.size() - 2).unresolved());
        assertNull(g.board("b").alarms().get(0).acknowledgement());
    }

    @Test
    void acknowledgedAlarmIsRaisedAgainIfItWorsensBy5Then10DegreesOrCrossesTheOtherLimit() throws RuleException {
        acknowledge();
        assertReadingSendsNothing(-9.5);
        assertRaisedAgainAt(-9);
        acknowledge();
        restartAll();
        assertReadingSendsNothing(0);
        assertRaisedAgainAt(1);
        acknowledge();
        assertRaisedAgainAt(-31);
    }

    private void assertLastMessageContains(String text) {
        assertTrue(last().text().contains(text), last().text());
    }

    @Test
    void messageOfAWorsenedAlarmSaysThatItGotWorseButTheFirstMessageDoesNot() throws RuleException {
        assertFalse(last().text().startsWith("It got worse"), last().text());
        acknowledge();
        assertRaisedAgainAt(-9);
        assertTrue(last().text().startsWith("It got worse: "), last().text());
    }

    @Test
    void acknowledgementCoversTheLastNotifiedValueAndWarnsIfTheCurrentOneIsWorse() throws RuleException {
        g.ask((desk, now) -> desk.snooze("freezer", "1h", "", now)); // or else the worse value would be in a message
        assertReadingSendsNothing(6);
        assertEquals("Acknowledged: freezer is at 6 °C, above -15 °C since 03:00\nWarning: you last saw the sensor at -14 °C."
                + " The value is worse now, so a new alarm will be raised.",
                g.ask((desk, now) -> desk.acknowledge("freezer", "", Double.NaN, now)));
        g.ask((desk, now) -> desk.snooze("freezer", "0", "", now));
        assertSentStates("cleared", "raised");
        assertLastMessageContains("is at 6 °C, above -15 °C since 03:00; it was acknowledged at -14 °C");
        assertReadingSendsNothing(15);
        assertSentOnlyAfter(HOUR - 10 * SECOND, "reminder");
        acknowledge();
        assertNothingSentFor(HOUR);
    }

    @Test
    void acknowledgementOfADisplayedValueMeasuresWorseningFromThatValue() throws RuleException {
        assertReadingSendsNothing(-10);
        g.ask((desk, now) -> desk.acknowledge("freezer", "", -10.5, now));
        g.ask((desk, now) -> desk.acknowledge("freezer", "a comment keeps that", Double.NaN, now));
        assertReadingSendsNothing(-6);
        assertNothingSentFor(2 * HOUR);
        assertRaisedAgainAt(-5.5);
        assertReadingSendsNothing(-31);
        g.ask((desk, now) -> desk.acknowledge("freezer", "", -5.5, now));
        assertSentStates("cleared", "raised");
        assertLastMessageContains("below -30 °C");
    }

    @Test
    void acknowledgeResponseShowsTheCurrentValueInsideTheHysteresisBand() throws RuleException {
        g.add("freezer above -15 until -18");
        assertSentStates("raised");
        assertReadingSends(-16, "cleared");
        assertEquals("Acknowledged: freezer was at -14 °C, above -15 °C since 03:00; now it is at -16 °C",
                g.ask((desk, now) -> desk.acknowledge("freezer", "", Double.NaN, now)));
        assertReadingSends(-9, "raised", "cleared", "raised");
    }

    @Test
    void worseningCountsFromTheBestValueSinceAcknowledgementEvenAfterRestarts() throws RuleException {
        g.ask((desk, now) -> desk.acknowledge("freezer", "", 4, now));
        assertReadingSendsNothing(-14.5);
        assertReadingSendsNothing(-11);
        g.kill("a");
        assertReadingSendsNothing(-10);
        restartAll();
        assertNothingSent();
        assertRaisedAgainAt(-9);
        assertLastMessageContains("it was acknowledged at 4 °C, and had been back at -14.5 °C");
    }

    @Test
    void fiveAcknowledgedWarmPeaksRaiseOnlyTwoNewAlarmsButALastingThawRaisesAnother() throws RuleException {
        acknowledge();
        for (int peak = 0; peak < 5; peak++) {
            g.run(10 * MINUTE);
            g.reports("freezer", -2);
            g.run(MINUTE);
            acknowledge();
            g.run(HOUR);
            g.reports("freezer", -14);
        }
        assertSentStates("cleared", "raised", "cleared", "raised");
        assertReadingSendsNothing(-2);
        assertSentOnlyAfter(4 * HOUR, "cleared", "raised");
    }

    @Test
    void relapseMilderThanTheAcknowledgedValueRaisesANewAlarmOnlyAfterTheRuleDelay() throws RuleException {
        g.reports("vat", 4);
        g.add("vat above -15 for 20m");
        assertSentOnlyAfter(20 * MINUTE, "raised");
        g.ask((desk, now) -> desk.acknowledge("*", "", Double.NaN, now));
        for (double value : List.of(-14.0, 3.0, -14.0)) {
            g.reports("vat", value);
            assertNothingSentFor(15 * MINUTE);
        }
        g.reports("vat", 3);
        assertSentOnlyAfter(20 * MINUTE, "cleared", "raised");
    }

    @ParameterizedTest
    @CsvSource({"temperature_c, outside 2..8, 1.8, 0.5, -3", "temperature_c, below 2, 1.8, 0.5, -3", "level_cm, above 20, 22, 24, 40",
        "level_pct, above 90, 91, 93, 100", "level_cm, above 0, 2, 2.2, 5", "co2_ppm, above 1400, 1450, 1600, 2000",
        "battery_v, below 11.8, 11.7, 11.4, 10.5", "pressure_hpa, below 980, 979, 975, 960", "ph, outside 6.5..7.5, 7.6, 7.8, 8.2"})
    void acknowledgedAlarmIsRaisedAgainAfterALargeWorseningButNotAfterASmallOne(String quantity, String condition, double seen, double near,
            double worse) throws RuleException {
        g.reports("c", "vat", quantity, seen);
        g.add("vat " + quantity + " " + condition);
        g.ask((desk, now) -> desk.acknowledge("vat", "", Double.NaN, now));
        g.run(10 * SECOND);
        g.reports("c", "vat", quantity, near);
        assertSentStates("raised");
        g.run(10 * SECOND);
        g.reports("c", "vat", quantity, worse);
        assertSentStates("cleared", "raised");
    }

    @Test
    void newThawOfAFlappingSensorDoesNotInheritTheAcknowledgement() throws RuleException {
        g.run(7 * MINUTE);
        assertReadingSends(-20, "cleared");
        g.run(3 * MINUTE);
        assertReadingSends(-14, "raised");
        acknowledge();
        assertReadingSendsNothing(-20);
        assertRaisedAgainAt(-14);
    }

    @Test
    void acknowledgedAlarmIsRaisedAgainWhenALaterSnoozeExpires() throws RuleException {
        acknowledge();
        g.ask((desk, now) -> desk.snooze("freezer", "20m", "", now));
        assertSentOnlyAfter(20 * MINUTE, "cleared", "raised");
        assertEquals(List.of(), g.member("a").logbook.all(AlarmBook.SNOOZE));
    }

    @Test
    void snoozingOneAlarmDoesNotSuppressOtherAlarmsOfTheSensor() throws RuleException {
        g.ask((desk, now) -> desk.snooze(last().alarm(), "1d", "", now));
        assertNothingSentFor(2 * HOUR);
        g.add("freezer above -10");
        assertReadingSends(-9, "raised");
    }

    @Test
    void alarmThatEndsIsMarkedUnresolvedOnlyIfTheSensorIsStillOutOfRange() throws RuleException {
        g.stops("freezer");
        assertSentOnlyAfter(MINUTE, "raised");
        assertReadingSends(-10, "cleared");
        assertTrue(last().unresolved() && last().text().endsWith("is at -10 °C; but freezer is above -15 °C"), last().text());
        g.ask((desk, now) -> desk.remove(RULE, now));
        assertTrue(last().unresolved());
        assertThat(last().text()).endsWith("its rule was removed");
        g.add(RULE);
        g.reports("freezer", -20);
        assertEquals(List.of(Notice.State.CLEARED, false), List.of(last().state(), last().unresolved()));
    }

    @Test
    void editingARuleKeepsItsAlarmOnlyIfTheValueBreaksTheNewLimit() throws RuleException {
        g.add("freezer silent for 1h");
        acknowledge();
        g.ask("c", (desk, now) -> desk.put("1", "freezer above -16 for 20m", null, now));
        assertNothingSentFor(2 * HOUR);
        assertNotNull(g.board("b").alarms().get(0).acknowledgement());
        assertEquals("freezer above -16 for 20m", g.board("b").alarms().get(0).alarm().source().rule());
        g.ask((desk, now) -> desk.put("1", "freezer above -10", null, now));
        assertSent("cleared: The alarm for freezer has ended after 2 h without an all-clear: its rule was changed");
    }

    @Test
    void clearedAlarmCanBeAcknowledgedOnlyWithAComment() throws RuleException {
        assertReadingSends(-20, "cleared");
        g.run(HOUR);
        assertThrows(RuleException.class, this::acknowledge);
        g.ask((desk, now) -> desk.acknowledge("freezer", "stock \u202echecked", Double.NaN, now));
        assertEquals("stock checked",
                AlarmRecords.outlines(g.member("b").logbook, alarm -> true, 9, any -> true).get(0).acknowledgements().get(0).comment());
        assertReadingSends(-14, "raised");
        assertNull(g.board("b").alarms().get(0).acknowledgement());
    }

    @Test
    void tankLevelAcknowledgedAt81PercentRaisesANewAlarmAt90Percent() throws RuleException {
        g.reports("c", "tank", "level_pct", 81);
        g.add("tank level_pct outside 10..80");
        g.run(MINUTE);
        assertSentStates("raised");
        g.ask((desk, now) -> desk.acknowledge("tank", "", Double.NaN, now));
        g.reports("c", "tank", "level_pct", 90);
        g.run(MINUTE);
        assertSentStates("cleared", "raised");
    }
}
