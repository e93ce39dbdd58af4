package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import sensornet.monitor.alarm.ClashWeek.Message;
import sensornet.monitor.alarm.ClashWeek.Setup;
import sensornet.monitor.alarm.ClashWeek.Thaw;
import sensornet.monitor.alarm.WeekRecord.Interval;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.RuleException;

/** Weeks with several sources under one id. {@code -Dweek.first=N -Dweek.seeds=M} chooses other seeds. */
@Tag("long")
class ClashWeekTest {
    static Stream<Arguments> weeks() {
        List<Setup> several = Stream.of(Setup.values()).filter(setup -> setup.probes > 1).toList();
        List<Setup> single = Stream.of(Setup.values()).filter(setup -> setup.probes == 1).toList();
        long first = Long.getLong("week.first", 1);
        return LongStream.range(first, first + Long.getLong("week.seeds", 1)).boxed()
                .flatMap(seed -> Stream.of(several, single).map(setups -> Arguments.of(seed, setups.get((int) (seed % setups.size())))));
    }

    @ParameterizedTest
    @MethodSource("weeks")
    void healthyWeekSendsNothingAndEndsWithOneIdPerProbe(long seed, Setup setup) throws RuleException {
        ClashWeek week = new ClashWeek(seed, setup, true);
        assertThat(week.messages).isEmpty();
        assertThat(week.ids).hasSize(setup.probes);
    }

    @ParameterizedTest
    @MethodSource("weeks")
    void thawAtAnyProbeRaisesAnAlarmWithinTheDelay(long seed, Setup setup) throws RuleException {
        ClashWeek week = new ClashWeek(seed, setup, false);
        List<Message> raised = week.messages.stream().filter(message -> message.notice().state() == Notice.State.RAISED).toList();
        List<Long> limitAlarms = raised.stream().filter(message -> message.notice().rule().contains(" above ")).map(Message::time).toList();
        for (Thaw thaw : week.thaws) {
            Interval inTime = new Interval(thaw.began(), thaw.aboveLimit() + ClashWeek.DELAY + week.intervalMs + MINUTE);
            assertThat(limitAlarms).as("an alarm for " + thaw).anyMatch(inTime::has);
        }
        assertThat(limitAlarms).as("limit alarms come only from thaws")
                .allMatch(time -> week.thaws.stream().anyMatch(thaw -> thaw.began() < time && time <= thaw.ended() + week.intervalMs));
        assertThat(raised).as("other alarms come only from partitions")
                .filteredOn(message -> !message.notice().rule().contains(" above "))
                .allMatch(message -> week.partitions.stream().anyMatch(partition -> partition.has(message.time())));
        assertThat(week.ids).hasSize(setup.probes);
    }
}
