package sensornet.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static sensornet.sim.Lab.MINUTE;
import static sensornet.sim.Lab.SECOND;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.sim.LabWorld.Fact;

/** Sequences of faults that seeds of {@link HostFaultRun} have found. {@link LabJudge} checks every message here too. */
@Tag("long")
class LabScenarioTest {
    private final Lab lab = new Lab(List.of("A", "B"), false);

    @Test
    void hostWithAnEmptyDiskDoesNotReportAnotherHostsDowntimeAsAnOutage() {
        lab.powerOff("B");
        lab.pass(4 * MINUTE);
        lab.start("B");
        lab.pass(12 * MINUTE);
        lab.powerOff("A");
        lab.pass(MINUTE);
        lab.eraseDisk("A");
        lab.start("A");
        lab.pass(2 * MINUTE);
        assertNull(lab.seen.get("GROUP raised"));
    }

    @Test
    void hostWithAStoppedClockReportsNoOutageIfItFailedJustAfterTheOtherHostsClockWasSet() {
        lab.pass(5 * SECOND);
        lab.powerOff("B");
        lab.pass(9 * MINUTE);
        lab.setClockLag("B", 9 * MINUTE);
        lab.start("B");
        lab.pass(42 * SECOND);
        lab.setClockLag("B", 0); // B rewrites the entry about its startup just after the last row that A gets.
        lab.pass(10 * SECOND);
        lab.powerOff("A");
        lab.pass(10 * MINUTE);
        lab.setClockLag("A", 10 * MINUTE);
        lab.connect("A", false);
        lab.start("A");
        lab.pass(7 * SECOND); // The hosts reconnect just before B's next reading.
        lab.connect("A", true);
        lab.pass(MINUTE);
        assertNull(lab.seen.get("GROUP raised"));
    }

    @Test
    void silenceStaysReportedWhenTheAlarmFromTheOtherSideOfAPartitionEnds() {
        Lab three = new Lab(List.of("A", "B", "C"), true);
        three.connect("A", false);
        three.pass(3 * MINUTE);
        three.powerOff("C");
        three.pass(3 * MINUTE);
        three.connect("A", true);
        three.set("C", Fact.PROBE_BROKEN, true);
        three.pass(6 * MINUTE);
        three.start("C");
        three.pass(6 * MINUTE);
    }

    @Test
    void nextExcursionSendsAReminderDespiteAnAllClearFromTheOtherSideOfAPartition() {
        lab.set("B", Fact.WARM, true);
        lab.pass(5 * MINUTE);
        lab.set("B", Fact.WARM, false);
        lab.pass(150 * SECOND);
        lab.seen.clear();
        lab.set("B", Fact.WARM, true);
        lab.pass(30 * SECOND);
        lab.powerOff("B");
        lab.set("A", Fact.PROBE_BROKEN, true); // The events of this silence put A's logical clock well ahead of B's.
        lab.pass(150 * SECOND);
        lab.set("A", Fact.PROBE_BROKEN, false);
        lab.pass(150 * SECOND);
        assertEquals(2, lab.seen.get("THAW raised"), "A raises the second alarm ten minutes after the first, on both channels");

        lab.connect("A", false);
        lab.set("B", Fact.WARM, false);
        lab.pass(4 * MINUTE);
        lab.start("B");
        lab.pass(90 * SECOND);
        assertEquals(2, lab.seen.get("THAW cleared"), "B finds the same excursion in its readings, and reports that it is over");

        lab.connect("A", true);
        lab.pass(6 * MINUTE);
        lab.set("B", Fact.WARM, true);
        lab.pass(3 * MINUTE);
        assertEquals(2, lab.seen.get("THAW reminder"), "A's alarm is still open, so the next thaw raises no new one");
    }

    @Test
    void heldOutageKeepsItsCorrectedTimesOverAnotherRestart() {
        Lab three = new Lab(List.of("A", "B", "C"), false);
        List.of("B", "C").forEach(three::powerOff);
        three.pass(MINUTE);
        three.powerOff("A");
        three.pass(5 * MINUTE);
        startWithStoppedClock(three, "B", 6 * MINUTE);
        three.start("A");
        three.pass(80 * SECOND);
        three.setClockLag("B", 0);
        three.pass(100 * SECOND);
        three.powerOff("B");
        three.pass(20 * SECOND);
        three.start("B");
        three.pass(3 * MINUTE);
        assertEquals(2, three.seen.get("GROUP raised"));
    }

    @Test
    void outageMessageWaitsForTheClockAlthoughTheProbesFailedBeforeThePower() {
        List.of("A", "B").forEach(host -> lab.set(host, Fact.PROBE_BROKEN, true));
        lab.pass(150 * SECOND);
        List.of("A", "B").forEach(lab::powerOff);
        List.of("A", "B").forEach(host -> lab.set(host, Fact.PROBE_BROKEN, false));
        lab.pass(9 * MINUTE);
        lab.start("A");
        startWithStoppedClock(lab, "B", 9 * MINUTE);
        lab.pass(MINUTE);
        lab.setClockLag("B", 0);
        lab.pass(2 * MINUTE);
    }

    @Test
    void outageIsReportedByTheHostThatSetItsClockFirstIfTheOtherLacksItsRows() {
        lab.set("B", Fact.PROBE_BROKEN, true);
        lab.connect("A", false);
        lab.pass(12 * MINUTE);
        List.of("A", "B").forEach(lab::powerOff);
        lab.pass(9 * MINUTE);
        lab.slowDownMerges(() -> 4 * MINUTE);
        List.of("A", "B").forEach(host -> startWithStoppedClock(lab, host, 9 * MINUTE));
        lab.pass(30 * SECOND);
        lab.connect("A", true);
        lab.pass(5 * SECOND);
        lab.setClockLag("A", 0);
        lab.pass(40 * SECOND);
        lab.setClockLag("B", 0);
        lab.pass(12 * MINUTE);
    }

    private static void startWithStoppedClock(Lab in, String host, long lagMs) {
        in.setClockLag(host, lagMs);
        in.start(host);
    }
}
