package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** Tests power failures of hosts whose clocks stop without power, as a Raspberry Pi's does. The power fails at 03:05. */
@FullTier
class StoppedClockTest {
    private static final String OUTAGE = "The group recorded nothing from 03:05 to 06:05 (3 h): no host was running, as in a power cut";
    private static final List<String> HOSTS = List.of("a", "b");

    /**
     * How the hosts return after three hours without power.
     *
     * @param minutesBehind the error of each host's clock at boot
     * @param setAfterSeconds when each host's clock is set, counted from the return of the network
     */
    record Boot(List<String> hostsWithSensor, List<Integer> minutesBehind, int secondsWithoutNetwork, List<Integer> setAfterSeconds) {
    }

    private final AlarmGroup g = new AlarmGroup();

    static List<Boot> boots() {
        List<Boot> boots = new ArrayList<>();
        for (List<String> hostsWithSensor : List.of(List.of("a"), List.of("b"), HOSTS)) {
            // A Pi may have saved its time long before the power failed, and a host with a real-time clock has no error.
            for (List<Integer> behind : List.of(List.of(180, 180), List.of(190, 220), List.of(0, 180), List.of(180, 0))) {
                for (int offline : List.of(0, 60, 200)) {
                    for (List<Integer> set : List.of(List.of(0, 0), List.of(13, 13), List.of(2, 45), List.of(120, 20))) {
                        boots.add(new Boot(hostsWithSensor, behind, offline, set));
                    }
                }
            }
        }
        boots.add(new Boot(HOSTS, List.of(180, 180), 1_200, List.of(2, 45)));
        boots.add(new Boot(HOSTS, List.of(180, 180), 0, List.of(1_200, 1_230)));
        return boots;
    }

    private void monitorFreezersOf(List<String> hosts) throws RuleException {
        g.recordsWhileOff = false;
        g.start("a", "b");
        hosts.forEach(host -> g.reports(host, host, Rule.TEMPERATURE, -20));
        g.add("* above -15");
        g.run(5 * MINUTE);
    }

    private void failPower() {
        g.freeze("a", "b");
        g.pause(3 * HOUR);
    }

    private void bootWithoutNetwork(String host, long behindMs) {
        g.clockErrors.put(host, -behindMs);
        g.offline.add(host);
        g.restartAlone(host);
    }

    private void reconnect() {
        g.offline.clear();
        g.merge("a", "b");
    }

    private List<String> messagesWith(String words) {
        return g.received.stream().map(Notice::text).filter(text -> text.contains(words)).toList();
    }

    private List<String> outages() {
        return messagesWith("no host was running");
    }

    @ParameterizedTest
    @MethodSource("boots")
    void powerFailureIsReportedOnceWithItsTrueTimesAfterTheHostClocksAreSet(Boot boot) throws RuleException {
        monitorFreezersOf(boot.hostsWithSensor());
        failPower();
        HOSTS.forEach(host -> bootWithoutNetwork(host, boot.minutesBehind().get(HOSTS.indexOf(host)) * MINUTE));
        g.run(boot.secondsWithoutNetwork() * SECOND);
        reconnect();
        for (int second = 0; !g.clockErrors.isEmpty(); second++) {
            int elapsed = second;
            g.clockErrors.keySet().removeIf(host -> boot.setAfterSeconds().get(HOSTS.indexOf(host)) == elapsed);
            g.run(SECOND);
        }
        g.run(MINUTE);
        assertEquals(List.of(OUTAGE), outages());
        g.run(10 * MINUTE);
        assertEquals(List.of(OUTAGE), outages());
    }

    @ParameterizedTest
    @CsvSource({"30, 0", "30, 60", "30, -10", "200, 0", "200, -60", "600, 0", "600, 60"})
    void hostThatWasOffWhileAnotherKeptRunningReportsNoOutage(int secondsWithoutNetwork, int setAfterSeconds) throws RuleException {
        monitorFreezersOf(List.of("a"));
        g.kill("a");
        g.run(3 * HOUR);
        bootWithoutNetwork("a", 3 * HOUR);
        g.run(secondsWithoutNetwork * SECOND);
        if (setAfterSeconds < 0) {
            g.clockErrors.clear();
            g.run(-setAfterSeconds * SECOND);
        }
        reconnect();
        g.run(Math.max(0, setAfterSeconds) * SECOND);
        g.clockErrors.clear();
        g.run(20 * MINUTE);
        assertEquals(List.of(), outages());
    }

    private void runDevice(long errorMs, long ms) {
        for (long passed = 0; passed < ms; passed += 2 * SECOND) {
            g.run(2 * SECOND);
            g.record("b", "device", g.wall("") + errorMs, Rule.TEMPERATURE, -20);
        }
    }

    @ParameterizedTest
    @CsvSource({"-2, 0", "2, 0", "-2, 3"})
    void deviceInAWrongTimeZoneDoesNotChangeTheReportedOutageTimes(int deviceHoursAhead, int hostHoursBehind) {
        g.start("a", "b");
        runDevice(deviceHoursAhead * HOUR, 5 * MINUTE);
        failPower();
        HOSTS.forEach(host -> bootWithoutNetwork(host, hostHoursBehind * HOUR));
        reconnect();
        runDevice(deviceHoursAhead * HOUR, 2 * SECOND);
        g.clockErrors.clear();
        runDevice(deviceHoursAhead * HOUR, MINUTE);
        assertEquals(List.of(OUTAGE), outages());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void outageReportWaitsUpToFiveMinutesForAStoppedClockToBeSet(boolean isClockSet) {
        g.start("a", "b");
        runDevice(0, 5 * MINUTE);
        failPower();
        bootWithoutNetwork("a", 3 * HOUR);
        bootWithoutNetwork("b", 0);
        reconnect();
        runDevice(0, 4 * MINUTE);
        assertEquals(List.of(), outages());
        if (isClockSet) {
            g.clockErrors.clear();
        }
        runDevice(0, MINUTE);
        assertEquals(List.of(isClockSet ? OUTAGE : OUTAGE.replace("03:05 to 06:05", "00:05 to 03:05")), outages());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void retiredHostWhoseClockIsLaterCorrectedCanBeSwitchedOffWithoutAnAlarm(boolean doesWatcherRestart) throws RuleException {
        monitorFreezersOf(HOSTS);
        g.clockErrors.put("b", -10 * MINUTE);
        g.start("b");
        g.run(MINUTE);
        g.ask((desk, now) -> desk.retire("b", false, now));
        g.run(MINUTE);
        g.clockErrors.clear();
        g.run(MINUTE);
        g.kill("b");
        if (doesWatcherRestart) {
            g.start("a");
        }
        g.run(20 * MINUTE);
        assertEquals(List.of(), g.news());
    }

    @Test
    void sensorOfARetiredHostRaisesNoSilenceAlarmWhenTheClockIsSetAfterAPowerFailure() throws RuleException {
        monitorFreezersOf(HOSTS);
        g.kill("b");
        g.run(MINUTE);
        g.ask((desk, now) -> desk.retire("b", false, now));
        g.run(20 * MINUTE);
        failPower();
        g.clockErrors.put("a", -3 * HOUR);
        g.start("a").run(MINUTE);
        g.clockErrors.clear();
        g.run(10 * MINUTE);
        assertEquals(List.of(), messagesWith("silent"));
    }

    @Test
    void hostThatWasOffWhileAnotherKeptRunningReportsNoOutageEvenIfItsClockStaysBehind() {
        g.recordsWhileOff = false;
        g.start("a", "b");
        runDevice(0, 5 * MINUTE);
        g.kill("a");
        runDevice(0, 20 * MINUTE);
        bootWithoutNetwork("a", 20 * MINUTE);
        reconnect();
        runDevice(0, 10 * MINUTE);
        assertEquals(List.of(), outages());
    }

    @Test
    void quickRebootIsNotReportedAsAnOutageDespiteASlowDeviceInAWrongTimeZone() {
        g.start("a", "b");
        runDevice(-2 * HOUR, 5 * MINUTE);
        g.freeze("a", "b");
        g.pause(70 * SECOND);
        HOSTS.forEach(host -> bootWithoutNetwork(host, 70 * SECOND));
        reconnect();
        runDevice(-2 * HOUR, 4 * SECOND);
        g.clockErrors.clear();
        for (int minute = 0; minute < 10; minute++) {
            g.run(58 * SECOND);
            runDevice(-2 * HOUR, 2 * SECOND);
        }
        assertEquals(List.of(), outages());
    }

    @Test
    void silenceAlarmsFromBeforeTheNetworkReturnedDoNotHideTheOutage() throws RuleException {
        monitorFreezersOf(HOSTS);
        failPower();
        HOSTS.forEach(g::stops); // Wi-Fi sensors return later than the router.
        HOSTS.forEach(host -> bootWithoutNetwork(host, 3 * HOUR));
        g.run(3 * MINUTE);
        reconnect();
        g.clockErrors.clear();
        g.run(2 * MINUTE);
        assertEquals(List.of(OUTAGE), outages());
    }

    @Test
    void hostWhoseClockIsAheadAtBootAndThenCorrectedReportsNoOutage() throws RuleException {
        monitorFreezersOf(HOSTS);
        g.freeze("a", "b");
        g.clockErrors.put("a", 2 * HOUR);
        g.start("a").run(MINUTE);
        g.clockErrors.clear();
        g.run(10 * MINUTE);
        assertEquals(List.of(), outages());
    }

    @Test
    void thawAlarmAfterBootDoesNotWaitForTheClockToBeSet() throws RuleException {
        monitorFreezersOf(HOSTS);
        failPower();
        HOSTS.forEach(host -> bootWithoutNetwork(host, 3 * HOUR));
        reconnect();
        g.run(SECOND);
        g.reports("a", "a", Rule.TEMPERATURE, -5);
        assertEquals(1, messagesWith("a is at -5").size());
        g.clockErrors.clear();
        g.reports("b", "b", Rule.TEMPERATURE, -5);
        assertEquals(1, messagesWith("b is at -5").size());
    }
}
