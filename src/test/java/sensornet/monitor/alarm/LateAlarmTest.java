package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.BEGIN;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.FullTier;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** A5: an excursion is told however its rows arrive, and once. */
@FullTier
class LateAlarmTest extends FreezerScenario {
    private static final String THAW = "freezer was above -15 °C from 03:20 to 03:50; the worst was 3 °C";

    private void offlineForAnHour() throws RuleException {
        watch("freezer above -15 for 10m");
        g.add("freezer silent for 2d");
        g.stops("freezer");
        g.run(HOUR);
    }

    @Test
    void bufferedThawIsReportedOnceDespiteARestartAndARepeatedUpload() throws RuleException {
        offlineForAnHour();
        upload(10 * MINUTE, -20, -5, 3, -5, -20, -20);
        g.run(5 * SECOND);
        assertSent("raised: " + THAW, "cleared: " + THAW + "; now it is at -20 °C");
        assertTrue(g.received.get(0).late() && !last().unresolved());
        g.run(HOUR);
        restartAll();
        upload(10 * MINUTE, -5, 3, -5, -20, -20, -20, -20, -20, -20, -20, -20);
        g.run(HOUR);
        assertNothingSent();
    }

    @Test
    void uploadedThawIsReportedIfAllHostsRestartBeforeEvaluatingIt() throws RuleException {
        offlineForAnHour();
        upload(0, -20);
        upload(10 * MINUTE, -20, -5, 3, -5, -20, -20);
        restartAll();
        g.run(MINUTE);
        assertSentStates("raised", "cleared");
    }

    @Test
    void thawInTheHistoryIsReportedAlthoughItsReadingsWereNotDeliveredToTheWatcher() throws RuleException {
        offlineForAnHour();
        MemoryReadings record = (MemoryReadings) g.lookback("a").past();
        for (int minute = 1; minute <= 60; minute++) {
            record.add("c", "freezer", BEGIN + minute * MINUTE, Rule.TEMPERATURE, minute >= 20 && minute < 50 ? 3 : -20);
        }
        g.member("a").take(record.after("freezer", 0, 1).get(0));
        g.run(MINUTE);
        assertEquals("raised: " + THAW, g.news().get(0));
    }

    @Test
    void lateUploadRaisesAnAlarmForAThawBeforeASnoozeButNotForAThawDuringIt() throws RuleException {
        offlineForAnHour();
        g.ask((desk, now) -> desk.snooze("freezer", "1h", "", now));
        g.run(2 * HOUR);
        upload(20 * MINUTE, 3, -20, -20, 9, -20, -20, -20, -20, -20);
        g.run(MINUTE);
        assertSentStates("raised", "cleared");
        assertEquals(3, g.received.get(0).value().intValue());
    }

    @Test
    void readingsFromBeforeAProbeWasRenamedToMatchARuleRaiseNoAlarm() throws RuleException {
        watch("free* above -15");
        g.reports("probe", 22);
        g.run(MINUTE);
        g.reports("probe", -20);
        g.run(MINUTE);
        names.give("probe", "freezer2");
        g.run(MINUTE);
        restartAll();
        g.run(MINUTE);
        assertNothingSent();
    }

    @Test
    void excursionsSuppressedAsFlappingAreSummarizedInALaterAlarm() throws RuleException {
        watch("freezer above -15");
        for (double value : new double[] {-14, -20, -13, -20, -14, -20}) {
            g.reports("freezer", value);
            g.run(MINUTE);
        }
        assertSentStates("raised", "cleared");
        g.run(HOUR);
        assertEquals("raised: freezer was above -15 °C 2 times from 03:02 to 03:05; the worst was -13 °C", g.news().get(0));
    }

    @ParameterizedTest
    @CsvSource({"9, 1", "4, 1", "3, 0"})
    void intermittentExcursionRaisesAnAlarmOnlyIfItFillsFourFifthsOfTheTime(int badInARow, int messages) throws RuleException {
        watch("freezer above -15 for 20m until -18");
        for (int minute = 0; minute < 90; minute++) {
            g.reports("freezer", minute % (badInARow + 1) == badInARow ? -15.1 : -5);
            g.run(MINUTE);
            if (minute == 39) {
                restartAll();
            }
        }
        assertEquals(Collections.nCopies(messages, "raised: freezer is at -5 °C, above -15 °C for most of the time since 03:00"), g.news());
    }

    @Test
    void thawOrFailureOfOneProbeRaisesAnAlarmAlthoughTheOtherProbeIsCold() throws RuleException {
        List.of("p1", "p2").forEach(id -> names.give(id, "freezer"));
        g.reports("p1", 8);
        g.reports("p2", -20);
        g.add("freezer above -15 for 5m");
        g.run(20 * MINUTE);
        assertSent("raised: freezer (p1) is at 8 °C, above -15 °C since 03:00; its probe p2 is at -20 °C");
        g.reports("p1", -20);
        assertSentOnlyAfter(5 * MINUTE, "cleared");
        g.stops("p1");
        assertSentOnlyAfter(5 * MINUTE, "raised");
        acknowledge();
        assertSent("cleared: The alarm for freezer has ended after 5 min without an all-clear: it goes on without p1");
        g.kill("a");
        g.run(MINUTE);
        restartAll();
        assertNothingSentFor(HOUR);
    }

    @Test
    void rulesCoverFahrenheitAndDoorClosedFieldsAndWarnOfSensorsWithoutTheQuantity() throws RuleException {
        g.reports("c", "cold1", "probe_f", 0);
        g.reports("c", "cold2", "door_closed", 1);
        assertThat(g.add("cold* above -15")).endsWith("matches cold1.\nMonitoring the temperature 'probe_f' of cold1 (now 0 °F)."
                + "\nWarning: this rule does not monitor cold2: no temperature readings.");
        assertEquals(List.of(1, List.of("cold2")), List.of(g.board("b").withinLimits(), g.board("b").unwatched()));
        g.add("cold2 open for 5m");
        g.reports("c", "cold1", "probe_f", 41);
        g.reports("c", "cold2", "door_closed", 0);
        g.run(5 * MINUTE);
        assertSent("raised: cold1 (probe) is at 5 °C, above -15 °C since 03:00", "raised: cold2 has been open since 03:00");
    }

    @Test
    void worseThawUploadedAfterAMildAlarmHasClearedRaisesANewAlarm() throws RuleException {
        offlineForAnHour();
        upload(0, -14);
        assertSentOnlyAfter(10 * MINUTE, "raised");
        g.run(40 * MINUTE);
        upload(0, -20);
        g.run(10 * MINUTE);
        assertSentStates("cleared");
        upload(10 * MINUTE, -5, 20, -5, -20, -20, -20);
        g.run(HOUR);
        assertSentStates("raised", "cleared");
        restartAll();
        assertNothingSentFor(HOUR);
    }

    @Test
    void longUploadedThawBetweenTwoAlarmsIsNotSuppressedAsFlapping() throws RuleException {
        watch("freezer above -15");
        g.add("freezer silent for 2d");
        g.reports("freezer", -14);
        g.reports("freezer", -20);
        g.stops("freezer");
        g.run(3 * HOUR);
        assertSentStates("raised", "cleared");
        upload(MINUTE, IntStream.range(0, 180).mapToDouble(minute -> minute == 178 ? -20 : -13).toArray());
        g.run(MINUTE);
        assertThat(g.news()).contains("raised: freezer was above -15 °C from 03:01 to 05:59; the worst was -13 °C");
    }

    @Test
    void worsePeakUploadedAfterAnAcknowledgementRaisesANewAlarm() throws RuleException {
        offlineForAnHour();
        upload(0, -14);
        assertSentOnlyAfter(10 * MINUTE, "raised");
        acknowledge();
        g.run(HOUR);
        upload(10 * MINUTE, -5, 20, -5, -13);
        g.run(MINUTE);
        assertSentStates("cleared", "raised");
        assertTrue(last().text().endsWith("; it was acknowledged at -14 °C, and has reached 20 °C"), last().text());
        acknowledge();
        restartAll();
        upload(0, -13);
        assertNothingSentFor(HOUR);
    }
}
