package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.delivery.ChannelSpec;

/** News is whatever differs from the last message, however its rows arrive and whether or not anybody has acknowledged. */
@Tag("long")
class LaterNewsTest {
    private static final String RULE = "freezer above -15 for 20m";
    private static final long INTERVAL = 5 * MINUTE;
    /** An upload every 20 minutes. */
    private static final int BATCH = 4;

    private record Row(long time, double value) {
    }

    private final AlarmGroup g = new AlarmGroup().start("a", "b", "c");
    /** What the logger has measured and not sent. */
    private final List<Row> buffer = new ArrayList<>();
    private long clockError;

    private void offline(long ms, double value) {
        for (long passed = 0; passed < ms; passed += INTERVAL) {
            g.run(INTERVAL);
            buffer.add(new Row(g.wall("c") + clockError, value));
        }
    }

    private void upload() {
        buffer.forEach(row -> g.record("c", "freezer", row.time(), "temperature_c", row.value()));
        buffer.clear();
        g.settle();
    }

    private void online(long ms, double value) {
        for (long passed = 0; passed < ms; passed += INTERVAL) {
            offline(INTERVAL, value);
            upload();
        }
    }

    private void batches(long ms, double value) {
        for (long passed = 0; passed < ms; passed += INTERVAL) {
            offline(INTERVAL, value);
            if (buffer.size() >= BATCH) {
                upload();
            }
        }
    }

    private void watch() throws RuleException {
        online(2 * HOUR, -20);
        g.add(RULE);
        online(HOUR, -20);
    }

    private void assertTold(String state, String words) {
        List<String> news = g.news();
        assertTrue(news.stream().anyMatch(message -> message.startsWith(state) && message.contains(words)), news.toString());
    }

    @Test
    void unacknowledgedAlarmIsRaisedAgainWhenTheValueGetsWorse() throws RuleException {
        watch();
        online(48 * HOUR + 30 * MINUTE, -14.5);
        assertTold("raised", "is at -14.5 °C");
        online(30 * MINUTE, -5);
        assertTold("raised", "is at -5 °C");
    }

    @Test
    void slowRiseRaisesOneAlarmInTenHoursAndANewAlarmWhenItResumesADayLater() throws RuleException {
        watch();
        for (int hour = 0; hour < 10; hour++) {
            online(HOUR, -14 + 2 * hour);
        }
        assertEquals(1, g.valueAlarms().size());
        online(24 * HOUR, 4);
        for (int hour = 1; hour <= 3; hour++) {
            online(HOUR, 4 + 2 * hour);
        }
        assertTold("raised", "is at 10 °C, above -15 °C since 2 Nov 06:05; it was reported at 4 °C");
    }

    @ParameterizedTest
    @CsvSource({"false, 30", "true, 55"})
    void worseningRestartsTheEscalationDelayOnlyIfTheAlarmWasAcknowledged(boolean isAcknowledged, long minutes) throws RuleException {
        g.channels = List.of(ChannelSpec.of("ops", ChannelSpec.Kind.WEBHOOK, 0),
                ChannelSpec.of("boss", ChannelSpec.Kind.WEBHOOK, 30 * MINUTE));
        g.freeze("a", "b", "c");
        g.start("a", "b", "c");
        watch();
        online(25 * MINUTE, -14);
        online(10 * MINUTE, -8);
        online(10 * MINUTE, -7);
        if (isAcknowledged) {
            g.ask((desk, now) -> desk.acknowledge("freezer", "", Double.NaN, now));
        }
        online(5 * MINUTE, 5);
        assertEquals(3, g.valueAlarms().size());
        online((minutes - 30) * MINUTE, 5);
        assertFalse(g.sends.stream().anyMatch(send -> send.channel().id().equals("boss")));
        online(5 * MINUTE, 5);
        assertTrue(g.sends.stream().anyMatch(send -> send.channel().id().equals("boss")));
    }

    @Test
    void worseBufferedValuesRaiseANewAlarmAtOnceIfTheCurrentValueIsAlsoOutOfRange() throws RuleException {
        watch();
        online(HOUR, -13);
        offline(2 * HOUR, 8);
        offline(30 * MINUTE, -13);
        buffer.add(0, buffer.remove(buffer.size() - 1));
        upload();
        g.run(5 * SECOND);
        assertTold("raised", "it was reported at -13 °C, and has reached 8 °C");
    }

    @Test
    void worseBufferedValuesUploadedAfterAnAcknowledgedAlarmHasClearedRaiseANewAlarm() throws RuleException {
        watch();
        online(HOUR, -13);
        g.ask((desk, now) -> desk.acknowledge("freezer", "", Double.NaN, now));
        offline(2 * HOUR, 8);
        List<Row> backlog = List.copyOf(buffer);
        buffer.clear();
        online(HOUR, -20);
        assertTold("cleared", "the worst was -13 °C");
        buffer.addAll(backlog);
        online(HOUR, -20);
        assertTold("raised", "the worst was 8 °C");
    }

    @Test
    void allClearIncludesThePeakOfABacklogSentAfterTheCurrentReading() throws RuleException {
        watch();
        online(HOUR, -13);
        assertTold("raised", "is at -13 °C");
        offline(2 * HOUR, 8);
        offline(30 * MINUTE, -20);
        buffer.add(0, buffer.remove(buffer.size() - 1));
        upload();
        online(2 * HOUR, -20);
        assertTold("cleared", "the worst was 8 °C");
        assertEquals(List.of(), g.received.stream().map(Notice::text).filter(text -> text.contains("the worst was -13 °C")).toList());
    }

    @Test
    void thawAfterRecoveryFromAnAcknowledgedRelapseRaisesANewAlarm() throws RuleException {
        watch();
        online(5 * HOUR, -9);
        online(55 * MINUTE, -17);
        online(HOUR, -12);
        assertTold("raised", "is at -12 °C");
        g.ask((desk, now) -> desk.acknowledge("freezer", "", Double.NaN, now));
        online(90 * MINUTE, -17);
        online(24 * HOUR, -10.5);
        assertTold("raised", "is at -10.5 °C");
        online(3 * HOUR, -20);
        assertTold("cleared", "after 24 h above -15 °C; the worst was -10.5 °C");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void relapseThroughTheHysteresisBandRaisesANewAlarmDespiteAcknowledgement(boolean isUploaded) throws RuleException {
        online(2 * HOUR, -20);
        g.add(RULE + " until -17");
        online(5 * HOUR, -9);
        online(55 * MINUTE, -18);
        online(HOUR, -12);
        g.ask((desk, now) -> desk.acknowledge("freezer", "", Double.NaN, now));
        BiConsumer<Long, Double> measure = isUploaded ? this::offline : this::online;
        measure.accept(85 * MINUTE, -18.0);
        measure.accept(10 * MINUTE, -16.0);
        online(HOUR, -10.5);
        assertTold("raised", "is at -10.5 °C");
    }

    @ParameterizedTest
    @CsvSource({"30, 15, 0", "10, 0, 30"})
    void peakOfABacklogIsReportedAlthoughTwoRelapsesFollow(long relapse, long recovery, long afterUpload) throws RuleException {
        watch();
        online(HOUR, -13);
        g.ask((desk, now) -> desk.acknowledge("freezer", "", Double.NaN, now));
        offline(3 * HOUR, 8);
        offline(30 * MINUTE, -20);
        offline(relapse * MINUTE, -13);
        offline(recovery * MINUTE, -20);
        upload();
        online(afterUpload * MINUTE, -13);
        online(15 * MINUTE, -20);
        online(40 * MINUTE, -13);
        online(HOUR, -20);
        List<String> news = g.news();
        assertTrue(news.stream().anyMatch(message -> message.contains(" 8 °C")), news.toString());
    }

    @Test
    void briefExcursionsAfterAThawDoNotAddToItsReportedDuration() throws RuleException {
        watch();
        online(5 * HOUR, -9);
        online(55 * MINUTE, -20);
        online(50 * MINUTE, -9);
        for (int door = 0; door < 2; door++) {
            online(30 * MINUTE, -20);
            online(5 * MINUTE, -12);
        }
        online(3 * HOUR, -20);
        assertTold("cleared", "after 50 min above -15 °C");
    }

    private void watchUploads(long errorSeconds) throws RuleException {
        clockError = errorSeconds * SECOND;
        batches(4 * HOUR, -20);
        g.add("freezer above -15 for 60m");
        batches(2 * HOUR, -20);
        g.news(); // the group has missed its first reading
    }

    @ParameterizedTest
    @ValueSource(longs = {-20, 0, 20})
    void uploadedExcursionShorterThanTheDelayRaisesNoAlarmDespiteClockSkew(long errorSeconds) throws RuleException {
        watchUploads(errorSeconds);
        batches(5 * MINUTE, -20);
        batches(35 * MINUTE, -8);
        batches(3 * HOUR, -20);
        assertEquals(List.of(), g.news());
    }

    @ParameterizedTest
    @ValueSource(longs = {-20, 0, 20})
    void uploadedThawIsReportedWithItsTrueStartAndDurationDespiteClockSkew(long errorSeconds) throws RuleException {
        watchUploads(errorSeconds);
        batches(10 * MINUTE, -20);
        batches(70 * MINUTE, -5);
        batches(4 * HOUR, -20);
        // The 20 s may cost a minute in rounding.
        String news = g.news().toString();
        assertTrue(news.matches(".*since 09:1[45].*after 1 h (9|10) min above.*"), news);
    }

    /** The rule is edited twice, an hour before the thaw ends or an hour after it. */
    @ParameterizedTest
    @CsvSource({"-16, 10, 60, was above -15 °C", "-16, -15.5, 60, ''", "-10, -12, 60, was above -15 °C", "-16, 10, -60, was above -16 °C"})
    void backlogIsEvaluatedOnceByTheRuleInForceWhenItWasMeasured(int limit, double value, long editedAfter, String told)
            throws RuleException {
        watch();
        offline(2 * HOUR, value);
        offline(Math.max(0, editedAfter) * MINUTE, -20);
        g.ask((desk, now) -> desk.put(RULE, "freezer above -17 for 20m", null, now));
        g.ask((desk, now) -> desk.put("1", "freezer above " + limit + " for 20m", null, now));
        offline(Math.max(0, -editedAfter) * MINUTE, value);
        offline(HOUR, -20);
        upload();
        online(HOUR, -20);
        g.freeze("a", "b", "c");
        g.start("a", "b", "c");
        online(HOUR, -20);
        assertEquals(told.isEmpty() ? List.of() : List.of("freezer " + told),
                g.valueAlarms().stream().map(text -> text.replaceFirst(" from .*", "")).toList());
    }

    @ParameterizedTest
    @ValueSource(longs = {-20, 20})
    void delayedBacklogChangesNeitherTheLatestValueNorTheSilenceLimit(long errorSeconds) throws RuleException {
        clockError = errorSeconds * SECOND;
        for (int hour = 0; hour < 8; hour++) {
            offline(HOUR, -20);
            upload();
        }
        g.add(RULE);
        offline(55 * MINUTE, -22);
        List<Row> backlog = List.copyOf(buffer);
        buffer.clear();
        online(INTERVAL, -19);
        g.run(2 * MINUTE);
        buffer.addAll(backlog);
        upload();
        g.run(4 * HOUR);
        assertTold("raised", "it was last at -19 °C (silence limit 3 h)");
    }

    @Test
    void hysteresisPreventsNewAlarmsForAnAcknowledgedValueFlappingAtItsLimit() throws RuleException {
        online(HOUR, -20);
        g.add("freezer above -15 until -17");
        online(4 * HOUR, -10);
        for (int i = 0; i < 12; i++) {
            g.ask((desk, now) -> desk.acknowledge("freezer", "", Double.NaN, now));
            online(INTERVAL, -15.1);
            online(2 * INTERVAL, -14.9);
        }
        assertEquals(1, g.valueAlarms().size());
    }

    @Test
    void loggerThatSwitchesToRareUploadsRaisesOnlyThreeSilenceAlarms() throws RuleException {
        watch();
        for (int i = 0; i < 8; i++) {
            offline(6 * HOUR, -20);
            upload();
        }
        assertEquals(3, g.news().stream().filter(message -> message.matches("raised: .* has been silent .*")).count());
    }

    @Test
    void removedRuleIsNotAppliedToTheBacklogOfAnotherSensor() throws RuleException {
        watch();
        g.record("c", "other", g.wall("c"), "temperature_c", -30);
        g.add("other above -25");
        offline(HOUR, -20);
        g.ask((desk, now) -> desk.remove("other above -25", now));
        upload();
        online(HOUR, -20);
        assertEquals(List.of(), g.valueAlarms());
    }

    @Test
    void replacedRuleAppliesOnlyToBacklogReadingsFromBeforeTheEdit() throws RuleException {
        watch();
        offline(HOUR, -20);
        offline(HOUR, -12);
        g.run(SECOND);
        g.ask((desk, now) -> desk.put(RULE, "freezer above 30 for 20m", null, now));
        offline(2 * HOUR, 20);
        upload();
        online(HOUR, 20);
        assertEquals(List.of("freezer was above -15 °C from 07:05 to 08:00; the worst was -12 °C"), g.valueAlarms());
    }

    @Test
    void backlogRaisesTheAlarmOfASecondRuleWhileTheFirstRulesAlarmIsOpen() throws RuleException {
        watch();
        online(HOUR, -13);
        g.add("freezer above -12 for 20m");
        offline(HOUR, -11);
        offline(HOUR, -13);
        upload();
        online(HOUR, -13);
        assertTold("raised", "was above -12 °C");
    }

    @Test
    void worseBufferedValuesFromBeforeAnAlarmRaiseItAgainWithAnEarlierStartTime() throws RuleException {
        watch();
        offline(3 * HOUR, 8);
        List<Row> backlog = List.copyOf(buffer);
        buffer.clear();
        online(30 * MINUTE, -13);
        buffer.addAll(backlog);
        online(3 * HOUR, -13);
        online(HOUR, -20);
        assertEquals(List.of("freezer is at -13 °C, above -15 °C since 09:05",
                "It got worse: freezer is at -13 °C, above -15 °C since 06:05; it was reported at -13 °C, and has reached 8 °C"),
                g.valueAlarms());
        assertTold("cleared", "after 6 h 30 min above -15 °C; the worst was 8 °C");
    }

    @Test
    void valueThatImprovesAndThenWorsensToTheLastNotifiedValueRaisesNoNewAlarm() throws RuleException {
        watch();
        online(25 * MINUTE, -5);
        online(10 * MINUTE, -14);
        online(40 * MINUTE, -5);
        assertEquals(1, g.valueAlarms().size());
    }

    @Test
    void twoUploadsAfterSixHoursOfflineDoNotRaiseTheSilenceLimitAboveFourHours() throws RuleException {
        watch();
        for (int i = 0; i < 2; i++) {
            offline(6 * HOUR, -20);
            upload();
        }
        online(INTERVAL, -20);
        g.news();
        g.run(4 * HOUR + MINUTE);
        long limit = g.board("a").silenceLimits().get("freezer");
        assertTrue(limit <= 4 * HOUR, "the silence limit is " + limit / MINUTE + " minutes");
        assertTold("raised", "has been silent");
    }
}
