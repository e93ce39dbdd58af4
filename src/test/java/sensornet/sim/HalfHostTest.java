package sensornet.sim;

import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import sensornet.monitor.alarm.rule.RuleException;

/** Runs {@link HalfHostRun} with each defect on each host. {@code -Dhalf.first=N -Dhalf.seeds=M} chooses other seeds. */
@Tag("long")
class HalfHostTest {
    static Stream<Arguments> cases() {
        long first = Long.getLong("half.first", 1);
        return LongStream.range(first, first + Long.getLong("half.seeds", 1)).boxed().flatMap(seed -> Stream.of(HalfHostRun.Defect.values())
                .flatMap(defect -> HalfHostRun.NAMES.stream().map(victim -> Arguments.of(seed, defect, victim))));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void alarmsAreDeliveredInTimeWhenPartOfOneHostStalls(long seed, HalfHostRun.Defect defect, String victim) throws RuleException {
        new HalfHostRun(seed, defect, victim).run();
    }
}
