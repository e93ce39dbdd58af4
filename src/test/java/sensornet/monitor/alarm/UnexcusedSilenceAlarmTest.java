package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** A6: nothing but the owner puts a silence off. */
@FullTier
class UnexcusedSilenceAlarmTest extends FreezerScenario {
    @BeforeEach
    void watchTheFreezer() throws RuleException {
        watch("freezer* above -15");
        g.reports("a", "other", Rule.TEMPERATURE, 1);
        g.run(5 * MINUTE);
    }

    @Test
    void absentRetiredHostDoesNotSuppressASilenceAlarmAfterAPowerFailure() throws RuleException {
        g.ask((desk, now) -> desk.retire("b", false, now));
        g.freeze("a", "b", "c");
        g.stops("freezer");
        g.pause(HOUR);
        g.start("a", "c");
        g.run(MINUTE);
        assertSent("raised: The group recorded nothing from 03:05 to 04:05 (1 h): no host was running, as in a power cut",
                "cleared: The group records again after 1 h; but freezer has given no value since 03:05",
                "raised: freezer has been silent since 03:05; it was last at -20 °C (silence limit 1 min)");
    }

    @ParameterizedTest
    @ValueSource(ints = {11, 180})
    void powerFailureIsReportedEvenIfTheHostsStallJustAfterStartup(int seconds) {
        g.freeze("a", "b", "c");
        g.pause(3 * HOUR);
        g.start("a", "b", "c");
        g.reports("freezer", -20);
        g.pause(seconds * 1_000L);
        g.run(MINUTE);
        List<String> news = g.news();
        assertEquals(2, news.size(), news::toString);
        assertTrue(news.get(0).startsWith("raised: The group recorded nothing from 03:05 to 06:0"), news::toString);
    }

    @Test
    void retiredHostThatResumesReportingRaisesAnAlarmWhenItFailsAgain() throws RuleException {
        g.kill("c");
        g.ask((desk, now) -> desk.retire("c", false, now));
        assertNothingSentFor(HOUR);
        g.start("c");
        assertNothingSentFor(MINUTE);
        g.kill("c");
        assertSentOnlyAfter(MINUTE, "raised");
    }

    @ParameterizedTest
    @ValueSource(strings = {"freezer", "freezer-new"})
    void probeThatSendsOnlyBatteryReadingsRaisesAnAlarmEvenAfterARestart(String sensor) {
        for (int i = 0; i < 600; i++) {
            g.reports("c", sensor, "battery_v", 3);
        }
        restartAll();
        g.run(MINUTE);
        assertSent("raised: " + sensor + " has sent no temperature since 03:05 or earlier (silence limit 1 min)");
    }

    @Test
    void defaultSilenceLimitAppliesOutsideTheHoursOfASilenceRule() throws RuleException {
        g.add("freezer silent for 2h during 08:00-18:00 UTC");
        g.stops("freezer");
        assertSentOnlyAfter(MINUTE, "raised");
    }

    @Test
    void failedHostWithAMonitoredSensorRaisesAnAlarmInTwoMinutesDespiteAOneDayHostRule() throws RuleException {
        g.add("host c missing for 1d");
        g.kill("c");
        assertSentOnlyAfter(2 * MINUTE, "raised");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void repeatedRestartsDoNotSuppressASilenceAlarm(boolean ofAll) {
        g.stops("freezer");
        for (int i = 0; i < 7; i++) {
            if (ofAll) {
                restartAll();
            } else {
                g.kill("c");
                g.start("c");
            }
            g.run(20 * SECOND);
        }
        assertSentStates("raised");
    }

    @Test
    void newDeviceThatUploadsReadingsInBatchesIsSilentOnlyAfterThreeMissedUploads() {
        for (int upload = 0; upload < 4; upload++) {
            for (int i = 4; i >= 0; i--) {
                g.record("c", "freezer2", g.wall("c") - i * MINUTE, Rule.TEMPERATURE, -20);
            }
            assertNothingSentFor(5 * MINUTE);
        }
        restartAll();
        assertSentOnlyAfter(10 * MINUTE, "raised");
    }

    @Test
    void sensorOfAHostRetiredWhileRunningIsMonitoredAfterTheHostRestarts() throws RuleException {
        g.ask((desk, now) -> desk.retire("b", false, now));
        g.kill("b");
        assertNothingSentFor(MINUTE);
        g.start("b");
        g.reports("b", "freezer2", Rule.TEMPERATURE, -20);
        assertNothingSentFor(MINUTE);
        g.kill("b");
        assertSentOnlyAfter(MINUTE, "raised");
    }

    @Test
    void deviceWithOnlyUptimeAndBatteryFieldsRaisesAMissingTemperatureAlarm() throws RuleException {
        g.reports("cold1", -20);
        g.reports("c", "cold-meter", "voltage", 230);
        g.reports("c", "cold2", "voltage", 3);
        g.reports("c", "cold2", "battery", 90);
        g.reports("c", "cold2", "uptime", 5);
        g.add("cold* above -15");
        g.run(2 * MINUTE);
        assertSent("raised: cold2 has sent no temperature since 03:05 or earlier (silence limit 1 min)");
    }

    @Test
    void secondOutageOfTheSameLengthIsAlsoReported() {
        for (int outage = 0; outage < 2; outage++) {
            g.freeze("a", "b", "c");
            g.pause(10 * MINUTE);
            g.start("a", "b", "c");
            g.reports("freezer", -20);
            g.reports("a", "other", Rule.TEMPERATURE, 1);
            g.run(MINUTE);
            assertSentStates("raised", "cleared");
        }
    }

    @Test
    void twoBacklogsOfAFastSensorDoNotRaiseItsSilenceLimit() {
        g.stops("freezer");
        for (int outage = 0; outage < 2; outage++) {
            g.run(20 * MINUTE);
            upload(2 * SECOND, DoubleStream.generate(() -> -20).limit(600).toArray());
            for (int i = 0; i < 60; i++) {
                g.run(2 * SECOND);
                upload(0, -20);
            }
        }
        g.news();
        assertSentOnlyAfter(MINUTE, "raised");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void hourOfDowntimeIsReportedButAQuickRebootIsNotEvenIfSensorsWereAlreadySilent(boolean isOutage) {
        g.stops("other");
        for (int i = 0; i < 3; i++) {
            g.run(10 * MINUTE);
            g.record("c", "freezer2", g.wall("c"), Rule.TEMPERATURE, -20);
        }
        g.stops("freezer");
        g.run(isOutage ? 2 * MINUTE : HOUR);
        g.freeze("a", "b", "c");
        g.pause(isOutage ? HOUR : 0);
        g.start("a", "b", "c");
        g.reports("freezer2", -20);
        g.run(MINUTE);
        assertEquals(isOutage, g.news().stream().anyMatch(message -> message.contains("no host was running")));
    }
}
