package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static sensornet.monitor.alarm.AlarmGroup.BEGIN;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** A5: neither a wrong clock nor another alarm hides an excursion. */
@FullTier
class HiddenExcursionTest extends FreezerScenario {
    private static final long YEAR_2000 = Instant.parse("2000-01-01T00:00:00Z").toEpochMilli();
    private static final double[] THAW = {-20, -20, -5, 3, -5, -20, -20, -20};

    private enum Order { OLDEST_FIRST, NEWEST_FIRST, SHUFFLED }

    /** The first timestamp of an upload, its order, and whether a reading with the right time follows at once. */
    static Stream<Arguments> uploads() {
        return Stream.of(0L, YEAR_2000, YEAR_2000 - HOUR, BEGIN + 7 * HOUR).flatMap(start -> Stream.of(Order.values())
                .flatMap(order -> Stream.of(false, true).map(isCorrected -> Arguments.of(start, order, isCorrected))));
    }

    /** A device that sends one row per request takes them from one end of its buffer. */
    static Stream<Arguments> slowUploads() {
        return uploads().filter(upload -> upload.get()[1] != Order.SHUFFLED);
    }

    private void offlineForTwoHours() throws RuleException {
        watch("freezer above -15 for 15m");
        g.add("freezer silent for 2d");
        g.stops("freezer");
        g.run(2 * HOUR);
    }

    private void uploadFrom(long start, Order order, boolean isCorrected, double... values) {
        uploadAtPace(10, start, order, isCorrected, values);
    }

    private void uploadAtPace(long paceMs, long start, Order order, boolean isCorrected, double... values) {
        List<Integer> rows = new ArrayList<>(IntStream.range(0, values.length).boxed().toList());
        if (order == Order.SHUFFLED) {
            Collections.shuffle(rows, new Random(1));
        }
        for (int i : order == Order.NEWEST_FIRST ? rows.reversed() : rows) {
            g.record("c", "freezer", start + i * 10 * MINUTE, Rule.TEMPERATURE, values[i]);
            g.run(paceMs); // The engine also runs in the middle of the upload.
        }
        if (isCorrected) {
            g.reports("freezer", -20);
        }
    }

    private List<String> raised() {
        return g.news().stream().filter(message -> message.startsWith("raised")).toList();
    }

    @ParameterizedTest
    @MethodSource("uploads")
    void thawInAMisdatedUploadAlarmsOnceAndHidesNoLaterThaw(long start, Order order, boolean isCorrected) throws RuleException {
        offlineForTwoHours();
        uploadFrom(start, order, isCorrected, THAW);
        g.run(MINUTE);
        assertThat(g.news()).hasSize(2).first().asString().startsWith("raised").contains("the worst was 3 °C");
        uploadFrom(start, order, isCorrected, THAW);
        g.run(20 * MINUTE);
        restartAll();
        g.run(HOUR);
        assertNothingSent();
        g.reports("freezer", -10);
        g.run(15 * MINUTE + 10 * SECOND);
        assertSentStates("raised");
    }

    @ParameterizedTest
    @MethodSource("uploads")
    void misdatedUploadThatEndsInAThawAlarmsAtOnce(long start, Order order, boolean isCorrected) throws RuleException {
        offlineForTwoHours();
        uploadFrom(start, order, isCorrected, -20, -20, -10, -9, -8, -7);
        g.run(MINUTE);
        assertSentStates(isCorrected ? new String[] {"raised", "cleared"} : new String[] {"raised"});
    }

    @ParameterizedTest
    @MethodSource("uploads")
    void openDoorInAMisdatedUploadRaisesNothing(long start, Order order, boolean isCorrected) throws RuleException {
        offlineForTwoHours();
        uploadFrom(start, order, isCorrected, -5, -20, -20, -5, -20, -20, -5, -20, -20);
        g.run(HOUR);
        assertNothingSent();
    }

    @ParameterizedTest
    @MethodSource("slowUploads")
    void thawInAMisdatedUploadOfOneRowPerRequestAlarms(long start, Order order, boolean isCorrected) throws RuleException {
        offlineForTwoHours();
        uploadAtPace(5 * SECOND, start, order, isCorrected, THAW);
        g.run(MINUTE);
        assertThat(g.news()).hasSize(2).first().asString().startsWith("raised").contains("the worst was 3 °C");
    }

    @ParameterizedTest
    @MethodSource("slowUploads")
    void slowMisdatedUploadThatEndsInAThawAlarmsAtOnce(long start, Order order, boolean isCorrected) throws RuleException {
        offlineForTwoHours();
        uploadAtPace(15 * SECOND, start, order, false, -20, -20, -20, -20, -20, -10, -9, -8);
        g.run(MINUTE);
        assertThat(g.news()).singleElement().asString().startsWith("raised: freezer is at -8 °C");
        if (isCorrected) {
            g.reports("freezer", -20);
            g.run(6 * MINUTE);
            assertSentStates("cleared");
        }
    }

    @ParameterizedTest
    @MethodSource("slowUploads")
    void openDoorInASlowMisdatedUploadRaisesNothing(long start, Order order, boolean isCorrected) throws RuleException {
        offlineForTwoHours();
        uploadAtPace(15 * SECOND, start, order, isCorrected, -20, -5, -20, -20, -5, -20, -20, -5, -20, -20);
        g.reports("freezer", -20);
        g.run(HOUR);
        assertNothingSent();
    }

    @Test
    void openDoorRaisesNothingIfTheDeviceSendsItsUptimeInMillisecondsAsSeconds() throws RuleException {
        offlineForTwoHours();
        for (int i = 0; i < 20; i++) {
            g.record("c", "freezer", i * 15_000 * SECOND, Rule.TEMPERATURE, i / 5 == 2 ? -5 : -20);
            g.run(15 * SECOND);
        }
        assertNothingSent();
    }

    @Test
    void resetUploadThatEndsInAThawAfterAShortOutageKeepsItsAlarmOpen() throws RuleException {
        watch("freezer above -15 for 15m");
        g.add("freezer silent for 2d");
        g.stops("freezer");
        g.run(40 * MINUTE);
        uploadFrom(YEAR_2000, Order.OLDEST_FIRST, false, -20, -10, -9, -8);
        g.run(10 * MINUTE);
        assertThat(g.news()).singleElement().asString().startsWith("raised: freezer is at -8 °C");
    }

    @Test
    void slowResetBacklogAfterACorrectReadingDoesNotClearAnAlarm() throws RuleException {
        watch("freezer above -15 for 15m");
        g.add("freezer silent for 2d");
        g.reports("freezer", -5);
        g.run(16 * MINUTE);
        g.stops("freezer");
        uploadAtPace(MINUTE, YEAR_2000, Order.OLDEST_FIRST, false, -20, -20, -20, -20, -20, -20);
        g.run(30 * MINUTE);
        assertSentStates("raised");
    }

    @ParameterizedTest
    @ValueSource(longs = {MINUTE, 100 * SECOND})
    void deviceWithAResetClockRaisesNoSilenceAlarmAtARestart(long everyMs) throws RuleException {
        watch("freezer* above -15 for 15m");
        for (int i = 0; i < 60; i++) {
            g.run(everyMs);
            g.record("c", "freezer2", i < 20 ? g.wall("c") : YEAR_2000 + i * everyMs, Rule.TEMPERATURE, -20);
            if (i == 50) {
                restartAll();
            }
        }
        assertNothingSent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2019-05-01T00:00:00Z", "2001-06-01T00:00:00Z", "1999-12-30T23:50:00Z"})
    void oldFileWithPlausibleDatesRaisesNothing(String start) throws RuleException {
        watch("freezer* above -15 for 15m");
        for (int i = 0; i < THAW.length; i++) {
            g.record("c", "freezer2", Instant.parse(start).toEpochMilli() + i * 10 * MINUTE, Rule.TEMPERATURE, THAW[i]);
        }
        g.run(MINUTE);
        assertThat(raised()).noneMatch(message -> message.contains("above"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void resetBacklogAfterCorrectReadingsNeitherDelaysNorClearsAnAlarm(int rows) throws RuleException {
        watch("freezer above -15 for 15m");
        g.reports("freezer", -5);
        g.run(10 * MINUTE);
        uploadFrom(0, Order.OLDEST_FIRST, false, Arrays.copyOf(new double[] {-20, -20, -20}, rows));
        g.run(5 * MINUTE + SECOND);
        assertSentStates("raised");
        uploadFrom(YEAR_2000, Order.OLDEST_FIRST, false, Arrays.copyOf(new double[] {-20, -20, -20}, rows));
        g.run(30 * MINUTE);
        assertNothingSent();
    }

    @Test
    void thawInAResetBacklogAfterCorrectReadingsAlarms() throws RuleException {
        watch("freezer above -15 for 15m");
        g.run(2 * HOUR);
        uploadFrom(YEAR_2000, Order.OLDEST_FIRST, false, THAW);
        g.run(MINUTE);
        assertSentStates("raised", "cleared");
    }

    @Test
    void lateFreezeIsReportedWhileTheAlarmForWarmthIsOpen() throws RuleException {
        watch("freezer outside -25..-15 for 15m");
        g.add("freezer silent for 2d");
        g.reports("freezer", -5);
        g.run(20 * MINUTE);
        assertSentStates("raised");
        g.stops("freezer");
        g.run(35 * MINUTE);
        g.reports("freezer", -5);
        long now = g.wall("c");
        for (int minutes = 34; minutes > 0; minutes--) {
            g.record("c", "freezer", now - minutes * MINUTE, Rule.TEMPERATURE, minutes > 5 && minutes < 30 ? -27 : -20);
        }
        g.run(MINUTE);
        assertThat(raised()).singleElement().asString().contains("the worst was -27 °C");
        restartAll();
        g.run(30 * MINUTE);
        assertThat(raised()).isEmpty();
    }

    @Test
    void thawAfterAPartitionInWhichOnlyOneSideSawTheAllClearRaisesANewAlarm() throws RuleException {
        watch("freezer above -15 for 1m");
        g.reports("freezer", -5);
        g.run(30 * SECOND);
        g.cut(List.of("a"), List.of("b", "c"));
        g.run(MINUTE);
        assertSentStates("raised", "raised");
        g.reports("freezer", -20);
        g.run(20 * MINUTE);
        g.reports("freezer", -5);
        g.news();
        g.merge("a", "b", "c");
        g.run(Alarm.FLAPPING_MS + 2 * MINUTE);
        assertThat(raised()).filteredOn(message -> message.contains("above -15")).hasSize(1);
    }
}
