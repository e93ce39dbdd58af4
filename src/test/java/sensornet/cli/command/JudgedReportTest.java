package sensornet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.FullTier;
import sensornet.cli.common.UsageException;
import sensornet.replication.logbook.Edit;

/** The report goes by the silence limit and the judge of the alarms. The probe reports every five minutes, from 20 May to July. */
@FullTier
class JudgedReportTest {
    private static final int DAY = 288;
    private static final int JUNE = 12 * DAY;
    private static final String BEFORE = "2025-05-01T00:00:00Z";

    private ServedRecord record;

    @BeforeEach
    void serve(@TempDir Path dir) throws IOException {
        record = new ServedRecord(dir);
    }

    @AfterEach
    void stop() {
        record.close();
    }

    private void probe(IntFunction<String> values) throws IOException {
        record.add("freezer", "2025-05-20T00:00:00Z", Duration.ofMinutes(5), 44 * DAY, values);
    }

    private void rule(String time, String text) {
        record.change(time, "anna", Edit.put("rule", text, Map.of()));
    }

    private long minutesWithoutData(String quantity, String... period) throws IOException, UsageException {
        List<List<String>> rows = record.run(new ReportCommand(), "--from", period[0], "--to", period[1], "--format", "csv").lines()
                .map(row -> List.of(row.split(",", -1))).toList();
        return Math.round(rows.stream().filter(row -> row.contains(quantity))
                .mapToDouble(row -> Double.parseDouble("0" + row.get(rows.get(0).indexOf("minutes_without_data")))).sum());
    }

    private long withoutDataInJune() throws IOException, UsageException {
        return minutesWithoutData("temperature_c", "2025-06-01T00:00:00Z", "2025-07-01T00:00:00Z");
    }

    @Test
    void fourDayOutageWithSixStrayReadingsStillCountsAsMissingData() throws IOException, UsageException {
        probe(i -> i > JUNE + DAY && i < JUNE + 5 * DAY && (i - JUNE - DAY) % 165 != 0 ? null : "-20");
        assertEquals(4 * 24 * 60 - 7 * 5, withoutDataInJune());
    }

    @Test
    void dailyRecurringGapsStillCountAsMinutesWithoutData() throws IOException, UsageException {
        probe(i -> i % DAY > 100 && i % DAY < (i / DAY == 20 ? 120 : 108) ? null : "-20");
        assertEquals(29 * 35 + 95, withoutDataInJune());
        assertEquals(35, minutesWithoutData("temperature_c", "2025-06-03T00:00:00Z", "2025-06-04T00:00:00Z"));
    }

    @ParameterizedTest
    @CsvSource({"above -15, 25", "above -15 for 45m, 25", "silent for 1h, 0", "silent for 20m, 25"})
    void missingDataIsCountedByTheSilenceLimitInForceAtTheTime(String condition, long minutes) throws IOException, UsageException {
        probe(i -> i > JUNE + 100 && i < JUNE + 106 ? null : "-20");
        rule(BEFORE, "freezer " + condition);
        assertEquals(minutes, withoutDataInJune());
        rule("2025-08-01T00:00:00Z", "freezer silent for " + (minutes == 0 ? "10m" : "2d"));
        assertEquals(minutes, withoutDataInJune());
    }

    @Test
    void leakContactHasNoMissingDataWhileItsDeviceReportsOtherValues() throws IOException, UsageException {
        record.fourth = "leak";
        probe(i -> i == 0 ? "20,,,0" : "20");
        assertEquals(0, minutesWithoutData("leak", "2025-06-01T00:00:00Z", "2025-07-01T00:00:00Z"));
    }

    @ParameterizedTest
    @CsvSource({"3, false", "4, true"})
    void verdictDistinguishesBriefExcursionsFromOneThatBreaksARule(int readings, boolean breaksRule) throws IOException, UsageException {
        probe(i -> i % 24 < (i / 24 == 200 ? readings : 1) ? "-5" : "-20");
        rule(BEFORE, "freezer above -15 for 20m");
        String page = record.run(new ReportCommand(), "--month", "2025-06");
        assertTrue(page.contains(">360<"), "the figures count every one");
        assertEquals(breaksRule, page.contains("on Thu 5 Jun from 16:00, for 20 min; the peak was -5 °C. It had 360 excursions."));
        assertEquals(!breaksRule, page.contains("but never for long enough to break a rule"));
        assertThat(page).doesNotContain("stayed within");
    }

    @Test
    void replacedRuleIsNotAppliedToLaterReadings() throws IOException, UsageException {
        probe(i -> i > JUNE + 100 && i < JUNE + 107 ? "-5" : "-20");
        rule(BEFORE, "freezer above -15 for 20m");
        record.change("2025-05-25T00:00:00Z", "anna", Edit.remove("rule", "freezer above -15 for 20m"));
        rule("2025-05-25T00:00:00Z", "freezer above -15 for 1h");
        assertThat(record.run(new ReportCommand(), "--from", "2025-05-21", "--to", "2025-06-05")).contains("never for long enough");
    }

    @Test
    void theVerdictHasALineForEachSensorThatBrokeARuleAndTheWorstFirst() throws IOException, UsageException {
        String first = "2025-06-03T00:00:00Z";
        record.add("a", first, Duration.ofMinutes(5), DAY, i -> i >= 12 && i < 132 ? "-14.96" : "-20.3803");
        // A longer time just above the limit, and a door with the higher peak, are not the thaw. A gap does not end it.
        record.add("b", first, Duration.ofMinutes(5), DAY, i -> i < 84 ? "-14" : i < 120 || i >= 180 ? "-20.3803"
                : i < 165 ? "-2" : i < 169 ? null : "6.1875");
        record.add("c", first, Duration.ofMinutes(5), DAY, i -> i == 9 ? "25" : i >= 24 && i < 30 ? "-12" : "-20.3803");
        record.add("d", first, Duration.ofMinutes(5), DAY, i -> i == 9 ? "25" : "-20.3803");
        record.name("b", "<Freezer> 2");
        record.put("place", "b", Map.of("place", "Hall"));
        rule(BEFORE, "* above -15 for 20m");
        String page = record.run(new ReportCommand(), "--from", "2025-06-03", "--to", "2025-06-04");
        assertEquals(List.of(
                "&lt;Freezer&gt; 2 (Hall) was out of range on Tue 3 Jun from 10:00, for 5 h; the peak was 6.2 °C. It had 3 excursions.",
                "&lt;Freezer&gt; 2 (Hall) was out of range on Tue 3 Jun from 00:00, for 7 h; the peak was -14.0 °C.",
                "c was out of range on Tue 3 Jun from 02:00, for 30 min; the peak was -12.0 °C. It had 2 excursions.",
                "a was out of range on Tue 3 Jun from 01:00, for 10 h; the peak was -14.96 °C.",
                "&lt;Freezer&gt; 2 (Hall) had no data on Tue 3 Jun from 13:45, for 20 min.",
                "d crossed a limit, but never for long enough to break a rule."),
                page.replaceAll("(?s).*<div class=\"verdict out\">(.*?)</div>.*", "$1").replaceAll("<[^>]*>| There was no alarm\\.", "")
                        .lines().toList());
        assertTrue(page.contains(">-20.4<") && !page.contains("-20.3803"), "rounded as on the page");
    }
}
