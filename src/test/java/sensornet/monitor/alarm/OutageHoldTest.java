package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.Spans;

/** The message that no host was running waits for the hosts that could refute it. Host a has the freezer, and b has no sensor. */
@FullTier
class OutageHoldTest {
    private static final String OUTAGE = "The group recorded nothing from 03:05 to 04:05 (1 h): no host was running, as in a power cut";
    private static final String B_UNHEARD = ". Host b was not heard, and may have kept running";

    private final AlarmGroup g = new AlarmGroup();

    @BeforeEach
    void monitorTheFreezer() throws RuleException {
        g.recordsWhileOff = false;
        g.start("a", "b");
        g.reports("a", "freezer", Rule.TEMPERATURE, -20);
        g.add("freezer above -15");
        g.run(5 * MINUTE);
    }

    private List<String> outages() {
        return g.received.stream().map(Notice::text).filter(text -> text.contains("no host was running")).toList();
    }

    private void cutPower(long ms) {
        g.freeze("a", "b");
        g.pause(ms);
    }

    private void bootWithoutNetwork() {
        g.offline.add("a");
        g.restartAlone("a");
    }

    private void reconnect() {
        g.offline.clear();
        g.merge("b", "a");
    }

    private void assertNothingIsSaved() {
        assertEquals(List.of(), g.member("a").logbook.all("alarm.outage"));
    }

    @ParameterizedTest
    @ValueSource(ints = {35, 120, 297})
    void hostBootingWithoutNetworkReportsNoOutageIfAnotherHostKeptRunning(int seconds) {
        g.kill("a");
        g.run(HOUR);
        bootWithoutNetwork();
        g.run(seconds * SECOND);
        reconnect();
        g.run(20 * MINUTE);
        assertEquals(List.of(), outages());
        assertNothingIsSaved();
    }

    @Test
    void hostWhoseClockIsSetAsItReconnectsReportsNoOutageIfAnotherHostKeptRunning() {
        g.kill("a");
        g.run(HOUR);
        g.clockErrors.put("a", -30 * MINUTE);
        bootWithoutNetwork();
        g.run(MINUTE);
        g.clockErrors.clear();
        reconnect();
        g.run(20 * MINUTE);
        assertEquals(List.of(), outages());
        assertNothingIsSaved();
    }

    @Test
    void secondRebootWhileAwaitingTheOtherHostReportsNoFalseOutage() {
        g.kill("a");
        g.run(HOUR);
        bootWithoutNetwork();
        g.run(MINUTE);
        bootWithoutNetwork();
        g.run(MINUTE);
        reconnect();
        g.run(20 * MINUTE);
        assertEquals(List.of(), outages());
        assertNothingIsSaved();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20, 35, 200})
    void anOutageIsReportedAsSoonAsTheLastHostConfirmsIt(int seconds) {
        cutPower(HOUR);
        g.start("a");
        g.run(seconds * SECOND);
        g.start("b").merge("a", "b");
        assertEquals(List.of(), outages());
        g.run(10 * SECOND);
        assertEquals(List.of(OUTAGE), outages());
        g.run(20 * MINUTE);
        assertEquals(List.of(OUTAGE), outages());
        assertNothingIsSaved();
    }

    @Test
    void outageIsReportedAfterFiveMinutesAndNamesTheHostThatDidNotReturn() {
        cutPower(HOUR);
        g.start("a");
        g.run(5 * MINUTE - SECOND);
        assertEquals(List.of(), outages());
        g.run(SECOND);
        assertEquals(List.of(OUTAGE + B_UNHEARD), outages());
        g.run(20 * MINUTE);
        assertEquals(List.of(OUTAGE + B_UNHEARD), outages());
        assertNothingIsSaved();
    }

    @Test
    void outageAllClearWaitsForTheSensorsOfAHostThatReturnsLate() throws RuleException {
        g.reports("b", "room", Rule.TEMPERATURE, 21);
        g.add("room above 30");
        g.stops("room");
        cutPower(HOUR);
        g.start("a");
        g.run(MINUTE);
        g.start("b").merge("a", "b");
        g.run(15 * SECOND);
        g.reports("b", "room", Rule.TEMPERATURE, 21);
        g.run(MINUTE);
        assertEquals(List.of("raised: " + OUTAGE, "cleared: The group records again after 1 h"), g.news());
    }

    @Test
    void pendingOutageReportOfAPermanentlyFailedHostExpires() {
        g.start("c");
        g.freeze("c");
        cutPower(HOUR);
        g.start("a", "c");
        g.run(MINUTE);
        g.kill("c");
        g.run(10 * MINUTE);
        assertEquals(1, g.member("a").logbook.all("alarm.outage").size());
        g.pause(9 * Spans.DAY);
        g.run(10 * MINUTE);
        assertNothingIsSaved();
    }

    @Test
    void outageReportDoesNotWaitForARetiredHost() throws RuleException {
        g.ask((desk, now) -> desk.retire("b", false, now));
        cutPower(HOUR);
        g.start("a");
        g.run(10 * SECOND);
        assertEquals(List.of(OUTAGE), outages());
    }

    @Test
    void reportedOutageBeginsWhenTheLastHostStopped() {
        g.reports("b", "room", Rule.TEMPERATURE, 21);
        g.kill("a");
        g.stops("freezer");
        g.run(MINUTE);
        cutPower(59 * MINUTE);
        g.restartAlone("a");
        g.run(MINUTE);
        g.start("b").merge("a", "b");
        g.run(20 * MINUTE);
        assertEquals(List.of(OUTAGE.replace("03:05 to 04:05 (1 h)", "03:06 to 04:05 (59 min)")), outages());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void secondPowerFailureWhileTheFirstReportIsPendingReportsBothOutages(boolean doesOtherHostReturn) {
        cutPower(HOUR);
        g.start("a");
        g.run(MINUTE);
        cutPower(10 * MINUTE);
        g.start(doesOtherHostReturn ? new String[] {"a", "b"} : new String[] {"a"});
        g.run(20 * MINUTE);
        String second = OUTAGE.replace("03:05 to 04:05 (1 h)", "04:06 to 04:16 (10 min)");
        assertEquals(List.of(OUTAGE + B_UNHEARD, doesOtherHostReturn ? second : second + B_UNHEARD), outages());
        assertNothingIsSaved();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aRestartOfOneHostBeforeTheNetworkReturnsDoesNotHideTheOutage(String restarted) {
        g.reports("b", "room", Rule.TEMPERATURE, 21);
        cutPower(HOUR);
        g.offline.addAll(List.of("a", "b"));
        g.restartAlone("a");
        g.run(10 * SECOND);
        g.restartAlone("b");
        g.run(MINUTE);
        g.restartAlone(restarted);
        g.run(MINUTE);
        reconnect();
        g.run(20 * MINUTE);
        // Only a host that started before the restarted one can confirm the saved outage.
        assertEquals(List.of(restarted.equals("a") ? OUTAGE + B_UNHEARD : OUTAGE), outages());
        assertNothingIsSaved();
    }

    @Test
    void hostThatWasOffReportsNoOutageIfTheOtherHostOnlyRebootedMeanwhile() {
        g.reports("b", "room", Rule.TEMPERATURE, 21);
        g.kill("a");
        g.run(HOUR);
        g.restartAlone("b");
        g.run(MINUTE);
        bootWithoutNetwork();
        g.run(MINUTE);
        bootWithoutNetwork();
        g.run(MINUTE);
        reconnect();
        g.run(20 * MINUTE);
        assertEquals(List.of(), outages());
        assertNothingIsSaved();
    }

    @Test
    void pendingOutageReportIsDroppedIfTheOtherHostHasAlreadySentOne() {
        g.reports("b", "room", Rule.TEMPERATURE, 21);
        g.kill("a");
        g.run(MINUTE); // The hosts now have different last readings, so their outages get different ids.
        cutPower(59 * MINUTE);
        g.restartAlone("b");
        g.run(10 * MINUTE);
        bootWithoutNetwork();
        g.run(MINUTE);
        bootWithoutNetwork();
        g.run(MINUTE);
        reconnect();
        g.run(20 * MINUTE);
        assertEquals(1, outages().size(), outages()::toString);
        assertNothingIsSaved();
    }

    @Test
    void repeatedRestartsDoNotDelayTheOutageReportBeyondFiveMinutes() {
        cutPower(HOUR);
        for (int minute = 0; minute < 5; minute++) {
            g.restartAlone("a");
            assertEquals(List.of(), outages());
            g.run(MINUTE);
        }
        assertEquals(List.of(OUTAGE + B_UNHEARD), outages());
    }

    @Test
    void restartWithAClockThatIsBehindStillReportsTheOutageWithinFiveMinutes() {
        cutPower(HOUR);
        g.start("a");
        g.run(MINUTE);
        g.clockErrors.put("a", -30 * MINUTE);
        g.restartAlone("a");
        g.run(5 * MINUTE);
        assertEquals(1, outages().size());
    }

    /** A reading that was uncommitted when the power failed arrives with the first new one. The two resemble a new logger's batch. */
    @Test
    void readingThatIsCommittedAfterAPowerFailureHidesNeitherTheOutageNorALaterSilence() {
        g.stops("freezer");
        cutPower(HOUR);
        g.restartAlone("a");
        g.record("a", "freezer", g.wall("a") - HOUR + SECOND, Rule.TEMPERATURE, -20);
        g.record("a", "freezer", g.wall("a"), Rule.TEMPERATURE, -20);
        g.run(5 * MINUTE);
        assertEquals(List.of(OUTAGE + B_UNHEARD), outages());
        assertThat(g.news()).contains("raised: freezer has been silent since 04:05; it was last at -20 °C (silence limit 1 min)");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void sensorWhoseClockIsHoursBehindCausesNoFalseOutageIfItReportsRightAfterARestart(int seconds) {
        g.stops("freezer");
        reportThreeHoursBehind(4 * 60);
        cutPower(0);
        g.restartAlone("a");
        g.restartAlone("b");
        g.merge("a", "b");
        g.run(seconds * SECOND);
        reportThreeHoursBehind(10);
        assertEquals(List.of(), outages());
    }

    private void reportThreeHoursBehind(int minutes) {
        for (int i = 0; i < 4 * minutes; i++) {
            g.record("a", "freezer", g.wall("a") - 3 * HOUR, Rule.TEMPERATURE, -20);
            g.run(15 * SECOND);
        }
    }

    @Test
    void slowSensorRaisesNoSilenceAlarmWithinItsIntervalAfterAnOutage() throws RuleException {
        for (int i = 0; i < 6; i++) {
            g.record("a", "slow", g.wall("a"), Rule.TEMPERATURE, 4);
            g.run(10 * MINUTE);
        }
        g.add("slow above 8");
        cutPower(HOUR);
        g.start("a");
        g.run(9 * MINUTE);
        g.record("a", "slow", g.wall("a"), Rule.TEMPERATURE, 4);
        g.run(MINUTE);
        assertEquals(1, outages().size());
        assertEquals(List.of(), g.received.stream().filter(notice -> notice.sensor().equals("slow")).toList());
    }
}
