package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import sensornet.monitor.alarm.WeekFault.Label;

/** The promises A5 to A8, and the truth of each message. {@code -Dweek.first=N -Dweek.seeds=M} chooses other seeds. */
@Tag("long")
class LabWeekTest {
    static Stream<Arguments> weeks() {
        long first = Long.getLong("week.first", 1);
        return LongStream.range(first, first + Long.getLong("week.seeds", 1)).boxed()
                .flatMap(seed -> Stream.of(LabWeek.Kind.values()).map(kind -> Arguments.of(seed, kind)));
    }

    private static List<WeekFault> firstOfEachKind(List<WeekFault> faults) {
        Set<Label> seen = EnumSet.noneOf(Label.class);
        return faults.stream().filter(fault -> seen.add(fault.label())).toList();
    }

    @ParameterizedTest
    @MethodSource("weeks")
    void healthySimulatedWeekSendsDrillsButNoAlarms(long seed, LabWeek.Kind kind) {
        LabWeek lab = new LabWeek(seed, kind, true);
        assertEquals(List.of(), firstOfEachKind(WeekJudge.faultsOfHealthy(lab.record)));
        assertEquals(List.of(), lab.drills.faults);
        assertTrue(lab.drills.rung >= 5, "drills were held");
    }

    @ParameterizedTest
    @MethodSource("weeks")
    void simulatedWeekReportsEveryThawAndSilenceWithoutFalseAlarms(long seed, LabWeek.Kind kind) {
        LabWeek lab = new LabWeek(seed, kind, false);
        WeekRecord week = lab.record;
        List<WeekFault> faults = firstOfEachKind(WeekJudge.faults(week));
        if (!faults.isEmpty()) {
            week.outages().forEach(outage -> System.out.println(seed + " " + outage + " outage"));
            week.cuts().forEach(cut -> System.out.println(seed + " " + cut + " cut"));
            week.heard().forEach(one -> System.out.println(seed + " " + Instant.ofEpochMilli(one.time()) + " " + one));
        }
        assertEquals(List.of(), faults, "the first of each kind");
        assertTrue(week.heard().stream().filter(WeekRecord.Heard::rings).count() > 25, "the week was eventful");
        assertEquals(List.of(), lab.people.faults(week, lab.now()));
        assertTrue(lab.people.alarmsTold() > 0, "colleagues were told");
        assertEquals(List.of(), lab.drills.faults);
    }

    /** In this week, a merge brings a dead sensor's last reading to a host that takes it for live. */
    @Test
    void failedSensorsLastReadingArrivingInAMergeCausesNoFalseAllClear() {
        simulatedWeekReportsEveryThawAndSilenceWithoutFalseAlarms(282, LabWeek.Kind.RADIOS);
    }

    /** In this week, a logger with a slow clock begins a backlog with its newest row, where its uploads begin with the oldest. */
    @Test
    void newestFirstBacklogFromALoggerWithASlowClockCausesNoWrongMessage() {
        simulatedWeekReportsEveryThawAndSilenceWithoutFalseAlarms(24, LabWeek.Kind.LOGGERS);
    }
}
