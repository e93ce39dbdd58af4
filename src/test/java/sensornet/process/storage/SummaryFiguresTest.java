package sensornet.process.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.process.storage.SeededRecord.STEPS;
import static sensornet.process.storage.SeededRecord.STEPS_A_DAY;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.process.Await;

/** A summary surveys only what is watched. It must still say what the rows say. */
class SummaryFiguresTest {
    private static final int LAST_DAY = STEPS - STEPS_A_DAY;
    /** The summary shows one decimal or more. */
    private static final double ROUNDING = 0.051;

    @TempDir
    Path dir;

    /** Its last row is a minute old. */
    private SeededRecord endingNow() throws IOException {
        return new SeededRecord(dir, 1, Instant.now().truncatedTo(ChronoUnit.SECONDS).minusSeconds(60)
                .minusMillis((STEPS - 1) * SeededRecord.STEP_MS));
    }

    private static String lineOf(String name, String summary) {
        return summary.lines().filter(line -> line.startsWith(name + ": ")).findFirst().orElseThrow(() -> new AssertionError(summary));
    }

    @Test
    @Tag("long")
    void summaryMinimumAndMaximumMatchTheRowsThatAreNotExcluded() throws IOException {
        try (SeededRecord record = endingNow()) {
            record.fill();
            record.run("hide", "Twice");
            record.run("alarm", "add", "* above -15 for 30m");
            for (String unit : List.of("C", "F")) {
                record.run("set", "unit", unit);
                String summary = record.run("summary", "show");
                for (String id : record.counted.keySet()) {
                    String line = lineOf(id.equals("old") ? "Replaced" : id, summary);
                    Matcher range = Pattern.compile(": (\\S+) to (\\S+) °" + unit).matcher(line);
                    assertTrue(range.find(), line);
                    DoubleSummaryStatistics day = record.figures(id, record.time(LAST_DAY), record.time(STEPS));
                    assertEquals(shown(day.getMin(), unit), Double.parseDouble(range.group(1)), ROUNDING, line);
                    assertEquals(shown(day.getMax(), unit), Double.parseDouble(range.group(2)), ROUNDING, line);
                    assertEquals(id.equals("noted"), line.contains("excluded 18 h"), line);
                    assertFalse(line.contains("out of range") || line.contains("gaps"), line);
                }
            }
        }
    }

    private static double shown(double celsius, String unit) {
        return unit.equals("F") ? celsius * 1.8 + 32 : celsius;
    }

    @Test
    @Tag("long")
    void summaryCountsAPastExcursionOnlyIfItBreaksTheSensorsFirstRule() throws IOException {
        try (SeededRecord record = endingNow()) {
            for (String id : List.of("healthy", "thawed", "tolerant", "twice")) {
                record.record(record.rows(id, id, LAST_DAY - 50, LAST_DAY + 60, -20, 0));
                record.record(record.rows(id, id, LAST_DAY + 60, LAST_DAY + 90, id.equals("healthy") ? -20 : 5, 0));
                record.record(record.rows(id, id, LAST_DAY + 90, STEPS, -20, 0));
            }
            for (String rule : List.of("healthy above -15 for 30m", "tolerant above -15 for 5h", "twice above -15 for 5h")) {
                record.run("alarm", "add", rule);
            }
            assertFalse(heading(record).contains("out of range"), "the rules allow that much");
            record.run("alarm", "add", "thawed above -15 for 30m");
            assertTrue(heading(record).contains("1 sensor out of range"), () -> heading(record));
            assertTrue(lineOf("thawed", record.run("summary", "show")).contains("out of range 3 h"), () -> record.run("summary", "show"));
            record.run("alarm", "add", "twice above -10 for 30m");
            assertTrue(heading(record).contains("1 sensor out of range"), "only a first rule judges the past");
        }
    }

    @Test
    @Tag("long")
    void summaryReportsNoGapForRecentRowsThatALoggerMayStillUpload() throws IOException {
        try (SeededRecord record = endingNow()) {
            record.record(record.rows("logger", "logger", LAST_DAY - 50, STEPS - 6, -20, 0));
            record.run("alarm", "add", "logger above -15 for 1h");
            assertFalse(record.run("summary", "show").contains("gaps"), () -> record.run("summary", "show"));
        }
    }

    @Test
    @Tag("long")
    void summaryHeadlineCountsAGapOnlyIfItIsLongerThanTheSilenceAlarmDelay() throws IOException {
        try (SeededRecord record = endingNow()) {
            for (String id : List.of("patient", "strict")) {
                record.record(record.rows(id, null, LAST_DAY - 50, LAST_DAY + 60, -20, 0));
                record.record(record.rows(id, null, LAST_DAY + 66, STEPS, -20, 0));
            }
            record.run("alarm", "add", "patient above -15 for 1h");
            assertFalse(heading(record).contains("gaps"), () -> heading(record));
            assertThat(lineOf("patient", record.run("summary", "show"))).endsWith(", gaps 36 min");
            record.run("alarm", "add", "strict above -15 for 30m");
            assertTrue(heading(record).contains("1 sensor with gaps"), () -> heading(record));
        }
    }

    @Test
    @Tag("long")
    void summaryOfANewSensorShowsWhenRecordingBeganAndNoGaps() throws IOException {
        try (SeededRecord record = endingNow()) {
            record.record(record.rows("new", null, STEPS - 20, STEPS, -20, 0));
            record.run("alarm", "add", "* above -15 for 30m");
            String summary = record.run("summary", "show");
            assertTrue(lineOf("new", summary).contains(" °C, recorded since "), summary);
            assertFalse(summary.contains("gaps"), summary);
        }
    }

    private static String heading(SeededRecord record) {
        return record.run("summary", "show").lines().findFirst().orElseThrow();
    }

    @Test
    @Tag("long")
    void summaryCountsADoorAsStillOpenWhileItsDeviceReportsOnlyOtherFields() throws IOException {
        try (SeededRecord record = endingNow()) {
            record.record(IntStream.range(LAST_DAY - 50, STEPS).mapToObj(step -> "{\"sensor_id\":\"hatch\",\"timestamp\":\""
                    + Instant.ofEpochMilli(record.time(step)) + (step <= LAST_DAY + 10 ? "\",\"door_open\":" + (step + 1) % 2
                    : step == LAST_DAY + 40 ? "\",\"door_open\":0" : "\",\"battery_v\":3") + "}").toList());
            record.run("alarm", "add", "hatch door_open above 0 for 2h");
            assertTrue(heading(record).contains("1 sensor out of range"), () -> record.run("summary", "show"));
        }
    }

    @Test
    @Tag("long")
    void chartAndSummaryShowAPauseAsAGapUnlessASilenceRuleAllowsIt() throws IOException {
        try (SeededRecord record = endingNow()) {
            record.record(record.rows("probe", null, LAST_DAY - 50, LAST_DAY + 60, -20, 0));
            record.record(record.rows("probe", null, LAST_DAY + 66, STEPS, -20, 0));
            record.run("name", "probe", "Cellar");
            for (String delay : List.of("45", "50")) {
                boolean isGap = delay.equals("45");
                record.run("alarm", "add", (isGap ? "Cellar above -15 for " : "Cellar silent for ") + delay + "m");
                Await.until("the chart", () -> isGap != record.get("/history?sensor=probe&quantity=temperature_c&about=true")
                        .contains("\"gaps\":[]"));
                assertThat(record.run("alarm", "list")).contains("(alarm after " + delay + " min without a reading): Cellar\n");
                assertEquals(isGap, lineOf("Cellar", record.run("summary", "show")).contains("gaps"));
            }
        }
    }
}
