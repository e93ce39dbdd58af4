package sensornet.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.alarm.AlarmGroup.HOUR;
import static sensornet.alarm.AlarmGroup.MINUTE;
import static sensornet.alarm.AlarmGroup.SECOND;

import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;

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
    void aRetiredLaptopIsNotBlamedAfterAPowerCut() throws RuleException {
        g.ask((desk, now) -> desk.retire("b", false, now));
        g.freeze("a", "b", "c");
        g.stops("freezer");
        g.pause(HOUR);
        g.start("a", "c");
        g.run(MINUTE);
        hears("raised: The group recorded nothing from 03:05 to 04:05 (1 h): no host was running, as in a power cut",
                "cleared: The group records again after 1 h; but freezer has given no value since 03:05",
                "raised: freezer has been silent since 03:05; it was last at -20 °C (silence limit 1 min)");
    }

    @ParameterizedTest
    @ValueSource(ints = {11, 180})
    void aStallAfterTheStartDoesNotHideAPowerCut(int seconds) {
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
    void aRetiredHostThatIsBackInServiceIsWatchedAgain() throws RuleException {
        g.kill("c");
        g.ask((desk, now) -> desk.retire("c", false, now));
        after(HOUR);
        g.start("c");
        after(MINUTE);
        g.kill("c");
        after(MINUTE, "raised");
    }

    @ParameterizedTest
    @ValueSource(strings = {"freezer", "freezer-new"})
    void aProbeThatGivesOnlyItsBatteryRingsAlsoAfterARestart(String sensor) {
        for (int i = 0; i < 600; i++) {
            g.reports("c", sensor, "battery_v", 3);
        }
        restartAll();
        g.run(MINUTE);
        hears("raised: " + sensor + " has sent no temperature since 03:05 or earlier (silence limit 1 min)");
    }

    @Test
    void aRuleForSomeHoursLeavesTheOthersWatched() throws RuleException {
        g.add("freezer silent for 2h during 08:00-18:00 UTC");
        g.stops("freezer");
        after(MINUTE, "raised");
    }

    @Test
    void aRuleForItsHostDoesNotPutItOff() throws RuleException {
        g.add("host c missing for 1d");
        g.kill("c");
        after(2 * MINUTE, "raised");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void norDoRestartsWithoutEnd(boolean ofAll) {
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
        heard("raised");
    }

    @Test
    void aNewDeviceThatUploadsFiveAtATimeIsSilentOnlyWhenItMissesThreeUploads() {
        for (int upload = 0; upload < 4; upload++) {
            for (int i = 4; i >= 0; i--) {
                g.record("c", "freezer2", g.wall("c") - i * MINUTE, Rule.TEMPERATURE, -20);
            }
            after(5 * MINUTE);
        }
        restartAll();
        after(10 * MINUTE, "raised");
    }

    @Test
    void aHostThatWasRetiredWhileItRanIsBackInServiceAfterItsNextStart() throws RuleException {
        g.ask((desk, now) -> desk.retire("b", false, now));
        g.kill("b");
        after(MINUTE);
        g.start("b");
        g.reports("b", "freezer2", Rule.TEMPERATURE, -20);
        after(MINUTE);
        g.kill("b");
        after(MINUTE, "raised");
    }

    @Test
    void uptimeAndTheVoltageOfItsBatteryAreNoMeasurement() throws RuleException {
        g.reports("cold1", -20);
        g.reports("c", "cold-meter", "voltage", 230);
        g.reports("c", "cold2", "voltage", 3);
        g.reports("c", "cold2", "battery", 90);
        g.reports("c", "cold2", "uptime", 5);
        g.add("cold* above -15");
        g.run(2 * MINUTE);
        hears("raised: cold2 has sent no temperature since 03:05 or earlier (silence limit 1 min)");
    }

    @Test
    void anOutageDoesNotMakeItselfUsual() {
        for (int outage = 0; outage < 2; outage++) {
            g.freeze("a", "b", "c");
            g.pause(10 * MINUTE);
            g.start("a", "b", "c");
            g.reports("freezer", -20);
            g.reports("a", "other", Rule.TEMPERATURE, 1);
            g.run(MINUTE);
            heard("raised", "cleared");
        }
    }

    @Test
    void twoBacklogsOfAFastSensorAreNoHabit() {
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
        after(MINUTE, "raised");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anotherSilenceHidesNoOutageAndMakesNoneOfAReboot(boolean isOutage) {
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
