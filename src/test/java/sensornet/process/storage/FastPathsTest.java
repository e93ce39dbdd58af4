package sensornet.process.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.process.storage.SeededRecord.STEPS;
import static sensornet.process.storage.SeededRecord.STEPS_A_DAY;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Routes that may answer from the time index give what the rows say. The questions are drawn without regard to which path answers them, so
 * that the choice of the path is tested too.
 */
@Tag("long")
class FastPathsTest {
    private static final long SEED = Long.getLong("fast.seed", 1);
    /** The clocks of the first two change within the record: in Berlin at 03:00, in the Azores at 01:00, back to midnight. */
    private static final List<String> ZONES = List.of("Europe/Berlin", "Atlantic/Azores", "UTC", "Asia/Kolkata", "America/St_Johns");
    private static final String STATISTICS = "&stat=count,mean,min,max";
    /** Cells have two decimals or more. */
    private static final double ROUNDING = 0.0101;

    private static SeededRecord record;
    private final Random random = new Random(SEED);

    @BeforeAll
    static void fill(@TempDir Path dir) throws IOException {
        record = new SeededRecord(dir, SEED, Instant.parse("2025-10-20T00:00:00Z"));
        record.fill();
        record.record(IntStream.range(0, STEPS / 2).mapToObj(step -> "{\"sensor\":\"titled\",\"time\":\""
                + Instant.ofEpochMilli(record.time(step)) + "\",\"freezer_temp\":-" + step % 23 + ",\"humidity\":40}").toList());
    }

    @AfterAll
    static void stop() {
        record.close();
    }

    private static List<List<String>> table(String path) {
        return record.get(path).lines().skip(1).map(line -> List.of(line.split(",", -1))).toList();
    }

    private static long millis(String time) {
        return OffsetDateTime.parse(time).toInstant().toEpochMilli();
    }

    /** Mostly the very time of a reading, since a block of the index begins and ends with one. */
    private long timeBetween(int firstStep, int endStep) {
        return record.time(random.nextInt(firstStep, endStep)) + (random.nextInt(4) == 0 ? 1 : 0);
    }

    private static String span(long from, long to) {
        return "&from=" + Instant.ofEpochMilli(from) + "&to=" + Instant.ofEpochMilli(to);
    }

    /** @param cells count, mean, minimum and maximum */
    private static void assertFigures(DoubleSummaryStatistics celsius, boolean isFahrenheit, List<String> cells, String where) {
        assertEquals(Long.toString(celsius.getCount()), cells.get(0), where);
        List<Double> expected = List.of(celsius.getAverage(), celsius.getMin(), celsius.getMax());
        for (int i = 0; i < expected.size() && celsius.getCount() > 0; i++) {
            double shown = isFahrenheit ? expected.get(i) * 1.8 + 32 : expected.get(i);
            assertEquals(shown, Double.parseDouble(cells.get(i + 1)), ROUNDING, where);
        }
    }

    @Test
    void dailyExportStatisticsMatchThoseComputedFromTheRawRows() {
        for (int round = 0; round < 15; round++) {
            ZoneId zone = ZoneId.of(ZONES.get(round % ZONES.size()));
            int days = round % 3 == 2 ? 2 : 1;
            boolean isFahrenheit = round % 4 == 3;
            for (String id : record.counted.keySet()) {
                long from = timeBetween(-2 * STEPS_A_DAY, STEPS / 4);
                long to = timeBetween(STEPS - STEPS_A_DAY, STEPS + STEPS_A_DAY);
                String path = "/export?quantity=temperature_c&sensor=" + id + "&every=" + days + "d" + STATISTICS + span(from, to)
                        + "&time-zone=" + zone + (isFahrenheit ? "&unit=F" : "");
                LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(from), zone);
                long end = from;
                for (List<String> row : table(path)) {
                    long start = day.atStartOfDay(zone).toInstant().toEpochMilli();
                    day = day.plusDays(days);
                    end = Math.min(to, day.atStartOfDay(zone).toInstant().toEpochMilli());
                    assertEquals(start, millis(row.get(0)), path);
                    assertFigures(record.figures(id, Math.max(from, start), end), isFahrenheit, row.subList(1, 5), path + ": " + row);
                }
                assertEquals(to, end, path);
            }
        }
    }

    /** No index knows how long a value stood. This also covers two probes at a time, and what is worked out from a row. */
    @Test
    void addingTheTimeWeightedMeanToAnExportChangesNoOtherCell() {
        for (String sensor : List.of("plain", "noted", "Replaced", "Twice", "spare", "undone", "late")) {
            assertSameWithTimeMean(sensor, "temperature_c");
            assertSameWithTimeMean(sensor, "dew_point_c");
        }
        assertSameWithTimeMean("a-titled", "freezer_temp");
    }

    /** Beside a column of the file, which alone would come from the index. */
    private static void assertSameWithTimeMean(String sensor, String quantity) {
        String path = "/export?every=1d&time-zone=Europe/Berlin&sensor=" + sensor + "&quantity=" + quantity + "&quantity=humidity_pct"
                + STATISTICS;
        List<List<String>> plain = table(path + ",time-mean");
        assertTrue(plain.stream().filter(row -> !row.get(5).isEmpty()).count() >= 6, path);
        assertEquals(plain.stream().map(row -> List.of(row.subList(0, 5), row.subList(6, 10))).toList(),
                table(path).stream().map(row -> List.of(row.subList(0, 5), row.subList(5, 9))).toList(), path);
    }

    @Test
    void chartStatisticsMatchThoseComputedFromTheRawRows() {
        for (int round = 0; round < 12; round++) {
            for (String id : record.counted.keySet()) {
                int points = 1 + random.nextInt(30);
                long from = timeBetween(-2 * STEPS_A_DAY, STEPS / 4);
                long to = from + (STEPS / points + random.nextInt(20)) * points * SeededRecord.STEP_MS;
                String question = "?quantity=temperature_c&sensor=" + id + "&points=" + points + span(from, to);
                List<List<String>> parts = table("/query" + question + "&format=csv");
                assertEquals(points, parts.size(), question);
                for (int i = 0; i < points; i++) {
                    assertFigures(record.figures(id, from + (to - from) / points * i, from + (to - from) / points * (i + 1)), false,
                            parts.get(i).subList(1, 5), question + ": " + parts.get(i));
                }
                String count = "\"count\":" + record.figures(id, from, to).getCount() + ",";
                assertTrue(record.get("/history" + question).contains(count), count + " for " + question);
            }
        }
    }

    @Test
    void chartExportAndReportGiveTheSameDailyCountsAndExtremes() {
        String days = span(record.time(0), record.time(STEPS));
        for (String id : List.of("plain", "noted", "old", "new", "wired", "undone", "late", "corrected")) {
            for (String quantity : List.of("temperature_c", "dew_point_c")) {
                String question = "?sensor=" + id + "&quantity=" + quantity + days;
                List<List<String>> chart = table("/query" + question + "&points=12&format=csv");
                List<List<String>> export = table("/export" + question + "&every=1d&time-zone=UTC" + STATISTICS);
                List<List<String>> report = table("/report" + question + "&time-zone=UTC&format=csv");
                assertEquals(12, chart.size(), question);
                assertEquals(column(report, 13), column(chart, 1), question);
                assertEquals(column(report, 13), column(export, 1), question);
                assertEquals(column(report, 3), column(chart, 3), question);
                assertEquals(column(report, 4), column(export, 4), question);
            }
        }
    }

    private static List<String> column(List<List<String>> table, int index) {
        return table.stream().map(row -> row.get(index)).toList();
    }

    /** The record is long enough for the indexes to be asked where the readings are. */
    @Test
    void timeRangeQueryReturnsTheSameRowsAsFilteringAllReadings() {
        List<List<String>> all = table("/readings?format=csv&from=1");
        for (int round = 0; round < 12; round++) {
            long since = timeBetween(round % 3 == 0 ? STEPS - 200 : 0, STEPS - 50);
            long until = since + random.nextInt(1, 40) * SeededRecord.STEP_MS;
            String id = List.of("", "late", "undone", "noted").get(round % 4);
            String path = "/readings?format=csv&from=1&since=" + Instant.ofEpochMilli(since) + "&until=" + Instant.ofEpochMilli(until)
                    + (id.isEmpty() ? "" : "&sensor=" + id);
            List<List<String>> expected = all.stream().filter(row -> id.isEmpty() || row.get(2).equals(id))
                    .filter(row -> millis(row.get(1)) >= since && millis(row.get(1)) < until).toList();
            assertFalse(expected.isEmpty(), path);
            assertEquals(expected, table(path), path);
        }
    }
}
