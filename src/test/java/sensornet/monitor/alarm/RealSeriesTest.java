package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.BEGIN;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.monitor.alarm.book.AlarmRecords;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Condition;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;

/** Replays public series through a host's alarms. */
@Tag("long")
class RealSeriesTest {
    private record Row(long time, String sensor, double value) {
    }

    private final AlarmGroup g = new AlarmGroup();
    /** What the host showed as the sensor's limit just before a reading that came after a long pause. */
    private final Map<Row, Long> shown = new HashMap<>();

    /** @param most a quarter of the needless silence alarms of release 0.4.0 */
    @ParameterizedTest
    @CsvSource({"flat, * outside 10..30 for 20m, 84", "tower, tower below 0 for 20m, 0"})
    void replayedRealReadingsRaiseEveryExpectedAlarmAndFewFalseSilenceAlarms(String name, String text, int most)
            throws IOException, RuleException {
        List<Row> rows = read(RealSeries.file(name + ".csv.gz"));
        replay(rows, text);
        Rule rule = RuleParser.parse(text);
        long needless = 0;
        for (List<Row> own : rows.stream().collect(Collectors.groupingBy(Row::sensor)).values()) {
            List<Notice> raised = g.received.stream()
                    .filter(notice -> notice.state() == Notice.State.RAISED && notice.sensor().equals(own.get(0).sensor())).toList();
            needless += checkSilences(own, raised.stream().filter(notice -> !notice.rule().equals(text)).map(Notice::since).toList());
            assertExcursionsReported(own, rule);
        }
        System.out.println(name + ": " + needless + " needless silence alarms");
        assertTrue(needless <= most, needless + " needless silence alarms");
        assertEquals(AlarmRecords.outlines(g.member("a").logbook, alarm -> alarm.source().rule().equals(text), 1000, any -> true).size(),
                RuleTrial.run(rule, List.of(), BEGIN, g.lookback("a"), g.member("a").now()).count(), "alarm try says what happened");
    }

    private static List<Row> read(Path file) throws IOException {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)),
                StandardCharsets.UTF_8))) {
            List<Row> rows = in.lines().map(line -> line.split(","))
                    .map(cells -> new Row(Long.parseLong(cells[0]), cells[1], Double.parseDouble(cells[3]))).toList();
            return rows.stream().map(row -> new Row(BEGIN + row.time() - rows.get(0).time(), row.sensor(), row.value())).toList();
        }
    }

    private void replay(List<Row> rows, String rule) throws RuleException {
        g.start("a");
        Map<String, Long> last = new HashMap<>();
        boolean isWatched = false;
        for (Row row : rows) {
            g.run(row.time() - g.wall("a"));
            if (isWatched && row.time() - last.getOrDefault(row.sensor(), row.time()) > 20 * MINUTE) {
                shown.put(row, g.board("a").silenceLimits().get(row.sensor()));
            }
            last.put(row.sensor(), row.time());
            g.record("a", row.sensor(), row.time(), Rule.TEMPERATURE, row.value());
            g.settle();
            if (!isWatched && row.time() >= BEGIN + 3 * HOUR) {
                g.add(rule);
                isWatched = true;
            }
        }
    }

    /** Returns how many of them were no outage: no longer than 20 minutes, or than twice the sensor's 99th percentile. */
    private long checkSilences(List<Row> own, List<Long> told) {
        long[] gaps = IntStream.range(1, own.size()).mapToLong(i -> own.get(i).time() - own.get(i - 1).time()).sorted().toArray();
        long outage = Math.max(20 * MINUTE, 2 * gaps[gaps.length * 99 / 100]);
        long needless = 0;
        for (int i = 1; i < own.size(); i++) {
            long gap = own.get(i).time() - own.get(i - 1).time();
            boolean isTold = told.contains(own.get(i - 1).time());
            needless += isTold && gap <= outage ? 1 : 0;
            Long limit = shown.get(own.get(i));
            assertTrue(limit == null || gap == limit || isTold == gap > limit, own.get(i) + " after " + gap + " with the limit " + limit);
        }
        return needless;
    }

    private void assertExcursionsReported(List<Row> own, Rule rule) {
        List<AlarmRecords.PastAlarm> alarms = AlarmRecords.outlines(g.member("a").logbook,
                alarm -> alarm.source().rule().equals(rule.text()) && alarm.source().sensor().equals(own.get(0).sensor()), 1000,
                any -> true);
        List<Row> run = new ArrayList<>();
        for (Row row : own) {
            if (!((Condition.Limits) rule.condition()).isBad(row.value())) {
                run.clear();
            } else if (run.add(row) && row.time() - run.get(0).time() >= rule.forMs()) {
                assertTrue(alarms.stream().anyMatch(past -> past.alarm().since() <= row.time()
                        && (past.ending() == null || past.ending().since() + past.ending().lastedMs() >= row.time())), row::toString);
            }
        }
    }
}
