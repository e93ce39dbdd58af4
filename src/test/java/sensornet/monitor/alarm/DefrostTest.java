package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.domain.health.Part;
import sensornet.monitor.alarm.book.AlarmBook;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** A snooze that ends with a recovery. {@link DefrostMishapTest} has the other ways in which it ends. */
@FullTier
class DefrostTest extends DefrostScenario {
    @Test
    void defrostEndsAfterAStableRecoveryAndTheNextThawRaisesAnAlarm() throws RuleException {
        assertThat(defrost("freezer", "24h"))
                .startsWith("Snoozed freezer for at most 24 h.\nThe sensor is monitored again once it has exceeded a limit");
        reads(15, 3 * HOUR);
        reads(-16, HOUR);
        reads(-20, 4 * MINUTE);
        reads(-10, MINUTE);
        reads(-20, 0);
        assertSnoozeEndsAfter(5 * MINUTE, RECOVERED);
        g.run(HOUR);
        assertNothingSent();
        assertEquals(List.of(), g.member("a").logbook.all(AlarmBook.HELD));
        reads(-5, 10 * MINUTE);
        assertSent("phone: raised", "siren: raised");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4})
    void endingMaintenanceJustAfterTheValueIsBackInRangeSendsNothing(int minutes) throws RuleException {
        defrost("freezer", "24h");
        reads(15, 3 * HOUR);
        reads(-20, minutes * MINUTE + 30_000);
        g.ask((desk, now) -> desk.snooze("freezer", "0", "", now));
        g.run(HOUR);
        assertNothingSent();
    }

    @Test
    void defrostWithOnlyABriefExcursionExpiresOnTimeWithoutAnAlarm() throws RuleException {
        defrost("freezer", "2h");
        reads(-5, 9 * MINUTE);
        reads(-20, 0);
        assertSnoozeEndsAfter(111 * MINUTE, "phone: freezer is watched again: the time of its snooze is over. At worst it was at -5 °C.");
    }

    @Test
    void sensorStillWarmWhenTheDefrostExpiresRaisesAnAlarm() throws RuleException {
        defrost("freezer", "2h");
        reads(15, 0);
        assertSnoozeEndsAfter(2 * HOUR, "phone: raised", "siren: raised");
        reads(-20, 5 * MINUTE);
        assertSent("phone: cleared", "siren: cleared");
    }

    @Test
    void defrostStartedDuringAnAlarmStopsEscalationAndEndsOnRecovery() throws RuleException {
        reads(15, 11 * MINUTE);
        assertSent("phone: raised", "siren: raised");
        defrost("freezer", "24h");
        g.run(HOUR);
        reads(-20, 0);
        assertSnoozeEndsAfter(5 * MINUTE, "phone: cleared", RECOVERED, "siren: cleared");
    }

    @Test
    void plainSnoozeThatReplacesADefrostDoesNotEndOnRecovery() throws RuleException {
        defrost("freezer", "24h");
        reads(15, HOUR);
        g.ask((desk, now) -> desk.snooze("freezer", "3h", "", now));
        reads(-20, 0);
        assertSnoozeEndsAfter(3 * HOUR);
    }

    @Test
    void endOfADefrostIsNotAnnouncedWhileAnotherSnoozeApplies() throws RuleException {
        g.ask((desk, now) -> desk.snooze("free*", "9h", "", now));
        defrost("freezer", "24h");
        reads(15, HOUR);
        reads(-20, HOUR);
        assertSnoozed("free*");
        assertNothingSent();
    }

    @Test
    void extendedDefrostEndsOnRecoveryButANewDefrostWaitsForItsOwnWarmPhase() throws RuleException {
        defrost("freezer", "2h");
        reads(15, HOUR);
        reads(-20, MINUTE);
        defrost("freezer", "24h");
        assertSnoozeEndsAfter(4 * MINUTE, RECOVERED);
        defrost("freezer", "24h");
        g.run(HOUR);
        assertSnoozed("freezer");
        reads(15, HOUR);
        reads(-20, 0);
        assertSnoozeEndsAfter(5 * MINUTE, RECOVERED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart", "takeover", "cut"})
    void defrostEndsOnTimeDespiteARestartFailoverOrPartition(String fault) throws RuleException {
        defrost("freezer", "24h");
        reads(15, HOUR);
        reads(-20, 2 * MINUTE);
        switch (fault) {
            case "restart" -> {
                g.freeze("a", "b", "c");
                g.start("a", "b", "c");
            }
            case "takeover" -> g.kill("a");
            default -> g.cut(List.of("a"), List.of("b", "c"));
        }
        g.run(3 * MINUTE - SECOND);
        assertSnoozed("freezer");
        g.run(SECOND);
        assertNothingSnoozed();
        if (fault.equals("cut")) {
            g.merge("a", "b", "c");
        }
        g.run(HOUR);
        assertNothingSnoozed();
        assertEquals(List.of(RECOVERED), told.stream().filter(line -> line.contains("freezer")).toList());
        assertEquals(List.of(), g.received.stream().filter(notice -> !notice.sensor().isEmpty()).toList());
    }

    @Test
    void partitionedHostThatMissedTheWarmPhaseDoesNotEndTheDefrost() throws RuleException {
        defrost("freezer", "24h");
        g.cut(List.of("a"), List.of("b", "c"));
        reads(15, HOUR);
        g.merge("a", "b", "c");
        g.run(HOUR);
        assertSnoozed("freezer");
        told.clear();
        reads(-20, 0);
        assertSnoozeEndsAfter(5 * MINUTE, RECOVERED);
    }

    @Test
    void anotherHostEndsTheDefrostIfTheWatcherHangs() throws RuleException {
        defrost("freezer", "24h");
        g.member("a").hung.add(Part.ALARM);
        reads(15, HOUR);
        reads(-20, 10 * MINUTE);
        assertNothingSnoozed();
        assertSent(RECOVERED);
    }

    @Test
    void defrostContinuesIfTheSensorFallsSilentAfterOneGoodReading() throws RuleException {
        defrost("freezer", "3h");
        reads(15, HOUR);
        reads(-20, 0);
        g.stops("freezer");
        g.run(HOUR);
        assertSnoozed("freezer");
        reads(-20, 5 * MINUTE);
        assertNothingSnoozed();
        assertSent(RECOVERED);
    }

    @Test
    void defrostEndsIfWarmPhaseAndRecoveryArriveInOneUpload() throws RuleException {
        defrost("freezer", "24h");
        g.stops("freezer");
        g.run(2 * HOUR);
        for (int minute = 119; minute >= 0; minute--) {
            g.record("c", "freezer", g.wall("c") - minute * MINUTE, Rule.TEMPERATURE, minute > 30 ? 15 : -20);
        }
        reads(-20, 2 * MINUTE);
        assertNothingSnoozed();
        g.run(HOUR);
        assertSent(RECOVERED);
    }

    @Test
    void afterARuleEditTheDefrostEndsWhenTheValueStaysWithinTheNewLimit() throws RuleException {
        defrost("freezer", "24h");
        reads(15, HOUR);
        g.ask((desk, now) -> desk.put(RULE, "freezer above -12 for 10m", null, now));
        g.run(HOUR);
        reads(-14, 0);
        assertSnoozeEndsAfter(5 * MINUTE, RECOVERED);
    }

    @Test
    void defrostEndsOnlyWhenBothProbesOfAPairAreCold() throws RuleException {
        List.of("freezer", "second").forEach(id -> names.give(id, "freezer"));
        g.reports("b", "second", Rule.TEMPERATURE, -20);
        g.run(HOUR);
        assertEquals("Snoozed freezer for", defrost("*", "24h").substring(0, 19));
        g.reports("b", "second", Rule.TEMPERATURE, 15);
        reads(15, HOUR);
        reads(-20, HOUR);
        assertSnoozed("freezer");
        g.reports("b", "second", Rule.TEMPERATURE, -20);
        assertSnoozeEndsAfter(5 * MINUTE, RECOVERED);
    }

    @Test
    void warmPhaseOfADefrostRaisesNoAlarmAfterwardsIfTheSensorClockIsAhead() throws RuleException {
        g.ask((desk, now) -> desk.put(RULE, "freezer above -15", null, now));
        g.clockErrors.put("b", 20 * SECOND);
        g.clockErrors.put("c", 20 * SECOND);
        g.run(HOUR);
        defrost("freezer", "24h");
        g.run(MINUTE);
        reads(15, HOUR);
        reads(-20, HOUR);
        assertSent(RECOVERED);
    }

    @Test
    void patternStartsOneDefrostPerSensorAndCanEndThemTogether() throws RuleException {
        List.of("freezer2", "freezer3", "fridge").forEach(id -> g.reports(id, -20));
        assertThat(defrost("freezer*", "24h")).startsWith("Snoozed freezer, freezer2 and freezer3 for at most 24 h.\nEach sensor is");
        g.reports("freezer4", -20);
        reads(15, HOUR);
        reads(-20, 5 * MINUTE);
        assertSent(RECOVERED);
        assertSnoozed("freezer2", "freezer3");
        g.ask((desk, now) -> desk.snooze("freezer4", "1h", "", now));
        assertEquals("Ended the snooze for freezer2 and freezer3", g.ask((desk, now) -> desk.snooze("freezer*", "0", "", now)));
        assertSnoozed("freezer4");
        assertNothingSent();
    }

    @Test
    void defrostOfAHostIsRefused() {
        assertEquals("no sensor matches b: did you mean freezer?",
                assertThrows(RuleException.class, () -> defrost("b", "1h")).getMessage());
    }

    private void weakBattery(int minutes) {
        for (int i = 0; i < minutes; i++) {
            g.record("c", "freezer", g.wall("c"), "battery_pct", 15);
            g.run(MINUTE);
        }
    }

    @Test
    void thawAfterADefrostRaisesAnAlarmAlthoughABatteryAlarmIsStillOpen() throws RuleException {
        weakBattery(2);
        g.add("freezer battery_pct below 20");
        weakBattery(5);
        g.ask((desk, now) -> desk.acknowledge("freezer", "ordered", Double.NaN, now));
        defrost("freezer", "24h");
        g.reports("freezer", 15);
        weakBattery(120);
        g.reports("freezer", -20);
        weakBattery(180);
        told.clear();
        g.reports("freezer", 5);
        weakBattery(300);
        assertTrue(told.contains("phone: raised"), "a thaw of five hours was told to nobody");
    }

    @Test
    void endingAPatternSnoozeDoesNotEndTheDefrostOfAMatchingSensor() throws RuleException {
        defrost("freezer", "24h");
        reads(15, HOUR);
        g.ask((desk, now) -> desk.snooze("free*", "1h", "", now));
        g.ask((desk, now) -> desk.snooze("free*", "0", "", now));
        assertSnoozed("freezer");
    }

    @Test
    void snoozeThatReplacesADefrostWarnsThatItDoesNotEndOnRecovery() throws RuleException {
        defrost("freezer", "24h");
        names.give("freezer", "Freezer 1");
        String said = g.ask((desk, now) -> desk.snooze("freezer", "1h", "", now));
        assertTrue(said.startsWith("Snoozed Freezer 1 for 1 h.") && said.endsWith("does not end when the sensor recovers."), said);
    }

    @Test
    void defrostIsStillActiveAnHourAfterASilentSensorReturnsCold() throws RuleException {
        defrost("freezer", "24h");
        g.stops("freezer");
        g.run(HOUR);
        reads(-20, HOUR);
        assertSnoozed("freezer");
    }

    /** A logger hands in what it has buffered only after the defrost has ended. */
    @Test
    void thawBeforeADefrostRaisesAnAlarmEvenIfUploadedAfterIt() throws RuleException {
        g.stops("freezer");
        long thawed = g.wall("c");
        g.run(15 * MINUTE);
        reads(-20, 10 * MINUTE);
        defrost("freezer", "24h");
        reads(15, HOUR);
        reads(-20, HOUR);
        assertNothingSnoozed();
        told.clear();
        for (int minute = 1; minute <= 14; minute++) {
            g.record("c", "freezer", thawed + minute * MINUTE, Rule.TEMPERATURE, 5);
        }
        g.run(10 * MINUTE);
        assertTrue(told.contains("siren: raised"), told::toString);
    }
}
