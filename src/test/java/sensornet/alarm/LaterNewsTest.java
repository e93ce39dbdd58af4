package sensornet.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.alarm.AlarmGroup.HOUR;
import static sensornet.alarm.AlarmGroup.MINUTE;
import static sensornet.alarm.AlarmGroup.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** News is whatever differs from the last message, however its rows arrive and whether or not anybody has acknowledged. */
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
    void anAlarmThatNobodyHasAcknowledgedRingsAnewWhenItGetsWorse() throws RuleException {
        watch();
        online(48 * HOUR + 30 * MINUTE, -14.5);
        assertTold("raised", "is at -14.5 °C");
        online(30 * MINUTE, -5);
        assertTold("raised", "is at -5 °C");
    }

    @Test
    void aBacklogThatFollowsThePresentReadingCountsForTheOpenAlarm() throws RuleException {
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
    void aRecoveryEndsTheAcknowledgementAlsoWhileTheAllClearIsHeldBack() throws RuleException {
        watch();
        online(5 * HOUR, -9);
        online(55 * MINUTE, -17);
        online(HOUR, -12);
        assertTold("raised", "is at -12 °C");
        g.ask((desk, now) -> desk.acknowledge("freezer", "", now));
        online(90 * MINUTE, -17);
        online(24 * HOUR, -10.5);
        assertTold("raised", "is at -10.5 °C");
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
    void aDefrostInUploadsDoesNotRingIfTheClockIsALittleOff(long errorSeconds) throws RuleException {
        watchUploads(errorSeconds);
        batches(5 * MINUTE, -20);
        batches(35 * MINUTE, -8);
        batches(3 * HOUR, -20);
        assertEquals(List.of(), g.news());
    }

    @ParameterizedTest
    @ValueSource(longs = {-20, 0, 20})
    void aThawInUploadsKeepsItsStartAndLengthIfTheClockIsALittleOff(long errorSeconds) throws RuleException {
        watchUploads(errorSeconds);
        batches(10 * MINUTE, -20);
        batches(70 * MINUTE, -5);
        batches(4 * HOUR, -20);
        // The 20 s may cost a minute in rounding.
        String news = g.news().toString();
        assertTrue(news.matches(".*since 09:1[45].*after 1 h (9|10) min above.*"), news);
    }

    @Test
    void aBacklogIsJudgedByTheRuleOfItsMoment() throws RuleException {
        watch();
        offline(2 * HOUR, 10);
        offline(HOUR, -20);
        g.ask((desk, now) -> desk.put(RULE, "freezer above -16 for 20m", null, now));
        offline(HOUR, -20);
        upload();
        online(HOUR, -20);
        assertTold("raised", "the worst was 10 °C");
    }

    @Test
    void twoBufferedOutagesDoNotRaiseTheSilenceLimitAboveFourHours() throws RuleException {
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
