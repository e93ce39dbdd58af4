package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** A5 for a device that uploads 20 minutes of readings at a time, whatever its clock, its pace and its order. */
@Tag("long")
class UploadAlarmTest extends FreezerScenario {
    private static final long UPLOAD = 20 * MINUTE;

    enum Order { OLDEST_FIRST, NEWEST_FIRST, SHUFFLED }

    record Device(long clockError, long every, Order order) {
    }

    /** Shuffled rows do not show that their clock is hours off. */
    static Stream<Device> devices() {
        return Stream.of(0L, -30 * SECOND, 30 * SECOND, -2 * HOUR, 2 * HOUR).flatMap(error -> Stream.of(5 * SECOND, MINUTE)
                .flatMap(every -> Stream.of(Order.values()).map(order -> new Device(error, every, order))))
                .filter(device -> device.order() != Order.SHUFFLED || Math.abs(device.clockError()) < HOUR);
    }

    /** It was warm for so long from the fifth minute on. */
    private void uploads(Device device, long warmMs) {
        List<Long> times = new ArrayList<>(LongStream.rangeClosed(1, UPLOAD / device.every()).mapToObj(i -> i * device.every()).toList());
        if (device.order() == Order.NEWEST_FIRST) {
            Collections.reverse(times);
        } else if (device.order() == Order.SHUFFLED) {
            Collections.shuffle(times, new Random(g.wall("c")));
        }
        times.forEach(time -> g.record("c", "freezer", g.wall("c") + device.clockError() - UPLOAD + time, Rule.TEMPERATURE,
                time >= 5 * MINUTE && time < 5 * MINUTE + warmMs ? 3 : -20));
        g.run(UPLOAD);
    }

    @ParameterizedTest
    @MethodSource("devices")
    void uploadedThawIsReportedOnceAndABriefExcursionIsIgnored(Device device) throws RuleException {
        g.record("c", "freezer", g.wall("c") + device.clockError(), Rule.TEMPERATURE, -20);
        g.add("freezer silent for 2d");
        g.add("freezer above -15 for 3m");
        g.run(UPLOAD);
        for (int i = 0; i < 3; i++) {
            uploads(device, 2 * MINUTE);
        }
        assertNothingSent();
        uploads(device, 9 * MINUTE);
        assertSentStates("raised", "cleared");
        restartAll();
        uploads(device, 0);
        assertNothingSent();
    }

    @Test
    void thawThatEndedSecondsBeforeItsUploadIsReportedAsALateAlarm() throws RuleException {
        watch("freezer above -15 for 3s");
        g.stops("freezer");
        g.run(20 * SECOND);
        for (int age = 19; age >= 0; age--) {
            g.record("c", "freezer", g.wall("c") - age * SECOND, Rule.TEMPERATURE, age > 5 ? 3 : -20);
            g.run(10);
        }
        g.run(5 * SECOND);
        assertSentStates("raised", "cleared");
        assertTrue(g.received.get(0).late());
    }

    @Test
    void fastSensorWhoseClockIsSecondsBehindRaisesAnAlarm() throws RuleException {
        watch("freezer* above -15");
        for (int i = 0; i < 15; i++) {
            g.record("c", "freezer2", g.wall("c") - 5 * SECOND, Rule.TEMPERATURE, 3);
            g.run(100);
        }
        assertSentStates("raised");
    }

    @Test
    void secondUploadedThawIsReportedAtOnceAndAThirdIsDelayedAsFlapping() throws RuleException {
        watch("freezer above -15");
        g.add("freezer silent for 2d");
        g.stops("freezer");
        for (int messages : new int[] {2, 2, 0}) {
            g.run(MINUTE);
            upload(20 * SECOND, 3, -20, -20);
            g.run(5 * SECOND);
            assertEquals(messages, g.news().size());
        }
        g.run(10 * MINUTE);
        assertSentStates("raised", "cleared");
    }

    /** The upload that ends with a good value clears the alarm, and the next ones show that it never was over. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thawThatResumesAfterItsAllClearRaisesAnAlarmWithANewId(boolean comesAtOnce) throws RuleException {
        watch("freezer above -15 for 20m");
        g.add("freezer silent for 2d");
        g.stops("freezer");
        for (double last : new double[] {-5, -5, -5, -15.1}) {
            g.run(10 * MINUTE);
            upload(2 * MINUTE, -5, -5, -5, -5, last);
        }
        g.run(10 * MINUTE);
        String first = last().alarm();
        assertSentStates("raised", "cleared");
        double[] hovering = IntStream.range(1, 61).mapToDouble(i -> i > 30 ? -20 : i % 10 == 0 ? -15.1 : -5).toArray();
        int size = comesAtOnce ? hovering.length : 10;
        for (int from = 0; from < hovering.length; from += size) {
            g.run(size * 2 * MINUTE - 10 * MINUTE);
            upload(2 * MINUTE, Arrays.copyOfRange(hovering, from, from + size));
            g.run(10 * MINUTE);
        }
        assertSentStates("raised", "cleared");
        assertNotEquals(first, last().alarm(), "a message with a known id is not sent again");
    }

    @Test
    void backlogDeliveredAfterANetworkPartitionDoesNotDelayALaterSilenceAlarm() throws RuleException {
        watch("freezer above -15");
        g.run(10 * MINUTE);
        g.cut(List.of("c"), List.of("a", "b"));
        g.run(30 * MINUTE);
        g.stops("freezer");
        g.merge("a", "b", "c");
        g.run(30 * MINUTE);
        upload(10 * SECOND, DoubleStream.generate(() -> -20).limit(180).toArray());
        g.run(30 * SECOND);
        g.news();
        g.run(15 * MINUTE);
        assertSentStates("raised");
    }
}
