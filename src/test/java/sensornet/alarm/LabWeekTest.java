package sensornet.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The promises A5 to A8. {@code -Dweek.first=N -Dweek.seeds=M} chooses other seeds. */
@Tag("long")
class LabWeekTest {
    static LongStream seeds() {
        long first = Long.getLong("week.first", 1);
        return LongStream.range(first, first + Long.getLong("week.seeds", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aHealthyWeekGivesNoMessage(long seed) throws RuleException {
        assertEquals(List.of(), new LabWeek(seed, true).judge.heard.stream().map(WeekJudge.Heard::text).limit(5).toList());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyThawAndEverySilenceIsToldAndNothingElse(long seed) throws RuleException {
        WeekJudge judge = new LabWeek(seed, false).judge;
        if (!judge.faults.isEmpty()) {
            judge.outages.forEach(outage -> System.out.println(seed + " " + outage + " outage"));
            judge.cuts.forEach(cut -> System.out.println(seed + " " + cut + " cut"));
            judge.heard.forEach(one -> System.out.println(seed + " " + Instant.ofEpochMilli(one.time()) + " " + one));
        }
        Set<String> kinds = new HashSet<>();
        assertEquals(List.of(), judge.faults.stream().filter(fault -> kinds.add(fault.substring(0, 7))).toList(), "the first of each kind");
        assertTrue(judge.heard.size() > 50, "the week was eventful");
    }

    /** In this week, a merge brings a dead sensor's last reading to a host that takes it for live. */
    @Test
    void aLastReadingThatComesLateGivesNoAllClear() throws RuleException {
        everyThawAndEverySilenceIsToldAndNothingElse(282);
    }
}
