package sensornet.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.cli.common.UsageException;
import sensornet.monitor.report.DailyCheck;
import sensornet.replication.logbook.Edit;

/** What a report says about repeated dropouts, changing limits, the ends of its period, wrong clocks and expired rows. */
@FullTier
class ReportEdgesTest {
    private static final Duration STEP = Duration.ofMinutes(5);
    private static final int HOUR = 12;
    private static final int DAY = 24 * HOUR;
    private static final String BEFORE = "2025-05-01T00:00:00Z";
    private static final String JUNE = "--month 2025-06";

    private final Instant now = Instant.now();
    private ServedRecord record;

    @BeforeEach
    void serve(@TempDir Path dir) throws IOException {
        record = new ServedRecord(dir, true);
        rule("f* above -15 for 20m");
    }

    @AfterEach
    void stop() {
        record.close();
    }

    private void rule(String text) {
        record.change(BEFORE, "anna", Edit.put("rule", text, Map.of()));
    }

    /** Adds readings from 31 May to 1 July. */
    private void probe(String id, IntFunction<String> values) throws IOException {
        record.add(id, "2025-05-31T00:00:00Z", STEP, 32 * DAY, values);
    }

    private String report(String line) throws IOException, UsageException {
        return record.run(new ReportCommand(), line.split(" "));
    }

    private List<String> verdict(String line) throws IOException, UsageException {
        return report(line).replaceAll("(?s).*<div class=\"verdict[ a-z]*\">(.*?)</div>.*", "$1").replaceAll("<[^>]*>", "").lines()
                .toList();
    }

    private double minutesWithoutData(String line, String sensor) throws IOException, UsageException {
        return report(line + " --format csv").lines().map(row -> row.split(",")).filter(cells -> cells[1].equals(sensor))
                .mapToDouble(cells -> Double.parseDouble(cells[7])).sum();
    }

    /** Dropouts of three hours, with half an hour of readings between them. */
    private static IntFunction<String> dropouts(int first, int count) {
        return i -> i >= first && i < first + count * 42 && (i - first) % 42 < 35 ? null : "-20";
    }

    @Test
    void fiveDropoutsInARowAreAllMissingData() throws IOException, UsageException {
        probe("f1", dropouts(3 * DAY, 5));
        assertEquals(875, minutesWithoutData(JUNE, "f1"));
        assertEquals(List.of("f1 had no data on Tue 3 Jun from 00:00, for 2 h 55 min."
                + " There were also other gaps longer than the allowed time without data. There was no alarm."), verdict(JUNE));
    }

    @Test
    void irregularPausesWithOneReadingBetweenThemAreNotTakenForASlowerInterval() throws IOException, UsageException {
        List<Integer> strayReadings = List.of(0, 6, 15, 22, 34, 42, 53, 63);
        probe("f1", i -> i > 3 * DAY && i < 3 * DAY + 63 && !strayReadings.contains(i - 3 * DAY) ? null : "-20");
        assertEquals((63 - 7) * 5, minutesWithoutData(JUNE, "f1"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7})
    void dropoutsThatBeginInASensorsFirstHourAreMissingData(int readingsBefore) throws IOException, UsageException {
        probe("f1", i -> i < 3 * DAY ? null : dropouts(3 * DAY + readingsBefore, 5).apply(i));
        assertEquals(875, minutesWithoutData("--from 2025-06-03 --to 2025-06-10", "f1"));
    }

    @Test
    void dropoutsRightAfterAnOutageOfWeeksAreMissingData() throws IOException, UsageException {
        probe("f1", i -> i >= DAY && i < 20 * DAY ? null : dropouts(20 * DAY + 7, 5).apply(i));
        assertEquals(875, minutesWithoutData("--from 2025-06-20 --to 2025-06-30", "f1"));
    }

    @Test
    void dropoutsOfAPairAreMissingDataOnlyIfBothProbesDropOut() throws IOException, UsageException {
        for (String id : List.of("both-a", "both-b", "one-a", "one-b")) {
            record.change(BEFORE, "anna", Edit.put("name", id, Map.of("name", "f-" + id.substring(0, id.length() - 2))));
            record.add(id, id.endsWith("a") ? "2025-05-31T00:00:00Z" : "2025-05-31T00:02:30Z", STEP, 32 * DAY,
                    id.equals("one-b") ? i -> "-20" : dropouts(3 * DAY, 5));
        }
        assertEquals(875, minutesWithoutData(JUNE, "f-both"));
        assertEquals(0, minutesWithoutData(JUNE, "f-one"));
    }

    @ParameterizedTest
    @ValueSource(ints = {HOUR, 30 * DAY})
    void slowProbeOfAPairLeavesNoGapsWhileTheFastProbeIsSilent(int lostReadings) throws IOException, UsageException {
        List.of("fast", "slow").forEach(id -> record.change(BEFORE, "anna", Edit.put("name", id, Map.of("name", "f1"))));
        probe("fast", i -> i >= 3 * DAY && i < 3 * DAY + lostReadings ? null : "-20");
        record.add("slow", "2025-05-31T00:02:30Z", Duration.ofHours(2), 32 * 12, i -> "-20");
        assertEquals(0, minutesWithoutData(JUNE, "f1"));
    }

    @Test
    void newRadioSensorsFirstSilenceDoesNotTurnItsRoutineGapsIntoSilences() throws IOException, UsageException {
        rule("radio above 8");
        Random random = new Random(6);
        int[] percentiles = IntStream.range(0, 5 * 720).map(i -> random.nextInt(100)).toArray();
        record.add("radio", "2025-05-30T00:00:00Z", Duration.ofMinutes(2), percentiles.length, i -> percentiles[i] < 30 ? null : "4");
        assertEquals(List.of("The readings of radio stayed within their limits. radio had gaps in the data."),
                verdict("--from 2025-06-01 --to 2025-06-03T23:00"));
    }

    @Test
    void dropoutsThatARulesDelayToleratesAreMissingDataButGetNoVerdictLine() throws IOException, UsageException {
        rule("cellar above 8 for 1h");
        probe("cellar", i -> i >= 3 * DAY && i < 3 * DAY + 5 * HOUR && i % HOUR < 9 ? null : "4");
        assertEquals(5 * 45, minutesWithoutData(JUNE, "cellar"));
        assertEquals(List.of("The readings of cellar stayed within their limits. cellar had gaps in the data."), verdict(JUNE));
    }

    @Test
    void dropoutsAreReportedEvenIfThoseThatRaisedAnAlarmLieBeforeThePeriod() throws IOException, UsageException {
        probe("f1", dropouts(DAY - 3 * 42, 5));
        assertEquals(350, minutesWithoutData(JUNE, "f1"));
        assertThat(verdict(JUNE).get(0)).startsWith("f1 had no data on Sun 1 Jun from 00:00, for 2 h 55 min.");
    }

    @ParameterizedTest
    @CsvSource({"above 35, above 25, 39, 31.5", "below -35, below -25, -39, -31.5"})
    void peakIsTheMostExtremeValueEvenIfTheLimitChangesDuringTheExcursion(String byDay, String atNight, String peak, String later)
            throws IOException, UsageException {
        rule("house " + byDay + " during 06:00-18:00 UTC");
        rule("house " + atNight + " during 18:00-06:00 UTC");
        Map<Integer, String> byHour = Map.of(3 * 24 + 17, peak, 3 * 24 + 18, later);
        probe("house", i -> byHour.getOrDefault(i / HOUR, "0"));
        assertThat(verdict(JUNE).get(0)).contains("from 17:00, for 2 h; the peak was " + peak + ".0 °C.");
    }

    @ParameterizedTest
    @CsvSource({"above 35, above 25, 39, 31.5", "below -35, below -25, -39, -31.5"})
    void peakIsTheMostExtremeValueEvenIfTheLimitChangesDuringAShortGap(String byDay, String atNight, String peak, String later)
            throws IOException, UsageException {
        rule("house " + byDay + " during 06:00-18:00 UTC");
        rule("house " + atNight + " during 18:00-06:00 UTC");
        Map<Integer, String> byHour = Map.of(3 * 24 + 17, peak, 3 * 24 + 18, later);
        probe("house", i -> i / 6 == 2 * (3 * 24 + 18) ? null : byHour.getOrDefault(i / HOUR, "0"));
        assertThat(verdict(JUNE).get(0)).contains("from 17:00, for 2 h; the peak was " + peak + ".0 °C.");
    }

    @Test
    void thawAcrossTheMonthsEndIsShownAsIncompleteInBothMonths() throws IOException, UsageException {
        probe("f1", i -> i < 31 * DAY - 8 || i >= 31 * DAY + 112 ? "-20" : i < 31 * DAY ? "-10" : "4");
        assertEquals(List.of("f1 was out of range on Mon 30 Jun from 23:20, for at least 40 min; the peak in this period was -10 °C."
                + " This excursion was still going on at the period's end. There was no alarm."), verdict(JUNE));
        assertEquals(List.of("f1 was out of range on Tue 1 Jul from 00:00, for at least 9 h 20 min; the peak in this period was 4 °C."
                + " This excursion began before the period. There was no alarm."), verdict("--from 2025-07-01 --to 2025-07-02"));
    }

    @Test
    void thawThatBeginsExactlyWithThePeriodIsShownAsComplete() throws IOException, UsageException {
        probe("f1", i -> i / HOUR == 24 ? "-10" : "-20");
        assertEquals(List.of("f1 was out of range on Sun 1 Jun from 00:00, for 1 h; the peak was -10 °C. There was no alarm."),
                verdict(JUNE));
    }

    @Test
    void thawThatEndsInAGapIsNotShownAsOver() throws IOException, UsageException {
        probe("f1", i -> i / HOUR == 72 ? "-10" : i / HOUR == 73 ? null : "-20");
        assertThat(verdict(JUNE).get(0)).contains("the peak was -10 °C. This excursion had not ended when the data stopped.");
    }

    @Test
    void gapAcrossTheMonthsEndIsNotShownAsOver() throws IOException, UsageException {
        probe("f1", i -> i < 31 * DAY - 8 || i >= 31 * DAY + 112 ? "-20" : null);
        assertEquals(List.of("f1 had no data on Mon 30 Jun from 23:20, for 40 min. This gap was still going on at the period's end."
                + " There was no alarm."), verdict(JUNE));
    }

    /** Adds hourly readings for the last two days, by a clock that is ahead. Returns the options of a period that includes them all. */
    private String upToNow(String id, int hoursAhead, IntFunction<String> values) throws IOException {
        record.add(id, now.plus(Duration.ofHours(hoursAhead - 48)).toString(), Duration.ofHours(1), 49, values);
        return "--from " + now.minus(Duration.ofHours(12)) + " --to " + now.plus(Duration.ofDays(5));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 30})
    void deviceWhoseClockIsAheadCausesNoGapAndNoMissedCheckInTheFuture(int hours) throws IOException, UsageException {
        upToNow("f-ahead", hours, i -> "-20");
        String period = upToNow("f1", 0, i -> "-20");
        for (Instant at : List.of(now.minus(Duration.ofHours(12)), now, now.plus(Duration.ofHours(1)))) {
            record.change(at.toString(), "anna", new DailyCheck(at.toEpochMilli(), "Ben").edit());
        }
        assertEquals(List.of(0.0, 0.0), List.of(minutesWithoutData(period, "f1"), minutesWithoutData(period, "f-ahead")));
        assertEquals(List.of("The readings of f-ahead and f1 stayed within their limits."), verdict(period));
        assertThat(report(period)).doesNotContain("not checked");
    }

    @Test
    void ongoingThawsAreReportedWhetherOrNotTheirClockIsAhead() throws IOException, UsageException {
        upToNow("f-ahead", 6, i -> i > 44 ? "-5" : "-20");
        String period = upToNow("f1", 0, i -> i > 44 ? "-5" : "-20");
        assertThat(verdict(period)).hasSize(2).allMatch(line -> line.contains("This excursion was still going on at the period's end."));
    }

    @Test
    void singleReadingDatedDaysAheadCausesNoGapInItsOwnSensor() throws IOException, UsageException {
        String period = upToNow("f1", 0, i -> "-20");
        record.add("f1", now.plus(Duration.ofDays(3)).toString(), "-20");
        assertEquals(0, minutesWithoutData(period, "f1"));
    }

    @ParameterizedTest
    @CsvSource({"2026, 1", "2099, 1", "2099, 3000", "1970, 1", "2000, 3000", "2024, 1", "2024, 3"})
    void oldestRowWithAWrongYearDoesNotDateTheExpiry(int year, int rows) throws IOException, UsageException {
        record.add("wrong", year + "-01-10T00:00:00Z", STEP, rows, i -> "20");
        record.add("f1", "2025-06-10T00:00:00Z", STEP, 22 * DAY, i -> "-20");
        record.expired = 1;
        assertThat(report(JUNE)).contains("Readings before 10 Jun 2025 00:00 have expired.");
        assertThat(report(JUNE + " --sensor f1 --format csv").lines().filter(row -> row.contains("have expired"))).hasSize(9);
    }

    @ParameterizedTest
    @ValueSource(ints = {2024, 2026, 2099})
    void onlySensorsOldestRowWithAWrongYearDoesNotDateTheExpiry(int year) throws IOException, UsageException {
        record.add("f1", year + "-01-10T00:00:00Z", "-20");
        record.add("f1", "2025-06-10T00:00:00Z", STEP, 22 * DAY, i -> "-20");
        record.expired = 1;
        assertThat(report(JUNE)).contains("Readings before 10 Jun 2025 00:00 have expired.");
    }

    @Test
    void secondSensorsRowDatedAYearBackDoesNotHideTheExpiry() throws IOException, UsageException {
        record.add("f1", "2025-06-10T00:00:00Z", STEP, 22 * DAY, i -> "-20");
        record.add("f2", "2024-06-10T00:00:00Z", "-20");
        record.add("f2", "2025-06-10T00:05:00Z", STEP, 22 * DAY, i -> "-20");
        record.expired = 1;
        assertThat(report(JUNE)).contains("Readings before 10 Jun 2025 00:00 have expired.");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "7, 5", "30, 5"})
    void sensorWithFewOrRareReadingsStillDatesTheExpiry(int daysApart, int rows) throws IOException, UsageException {
        record.add("f1", "2025-06-10T00:00:00Z", Duration.ofDays(daysApart), rows, i -> "-20");
        record.expired = 1;
        assertThat(report(JUNE)).contains("Readings before 10 Jun 2025 00:00 have expired.");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void footersCommandStillPrintsItsHashAfterOlderRowsHaveExpired() throws IOException, UsageException, InterruptedException {
        record.add("dead", BEFORE, "1");
        probe("f1", i -> "-20");
        List<String> printed = footerCodes(JUNE);
        Files.delete(record.dir.resolve("dead.csv"));
        List<String> lines = Files.readAllLines(record.dir.resolve("f1.csv"));
        lines.subList(1, 100).clear();
        Files.write(record.dir.resolve("f1.csv"), lines);
        record.expired = 100;
        assertCommandPrintsHash(printed);
        assertEquals(printed, footerCodes(JUNE));
        assertThat(footerCodes(JUNE + " --full-hash")).contains("peer verify --up-to " + (32 * DAY + 1) + " DIRECTORY");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void footersCommandStillPrintsItsHashAfterExpiryHasDroppedAndReorderedColumns()
            throws IOException, UsageException, InterruptedException {
        String header = "sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa,";
        String kept = "2,2025-06-10T00:00:30Z,f1,-20,,,";
        record.add("f1", BEFORE, STEP, 2, i -> "-20");
        record.add("f2", "2025-06-10T00:00:30Z", "-20,,,400");
        Path file = record.dir.resolve("f1.csv");
        Files.write(file, List.of(header + "aux,rssi,battery_pct", "1," + BEFORE + ",f1,-20,,,1,-50", kept + ",-50,80"));
        List<String> printed = footerCodes("--from 2025-06-10T00:00:07Z --to 2025-06-10T00:00:45Z");
        assertThat(printed.getLast()).contains("./f1.csv", "./f2.csv");
        assertCommandPrintsHash(printed);
        Files.write(file, List.of(header + "battery_pct,rssi", kept + "80,-50"));
        assertCommandPrintsHash(printed);
    }

    private void assertCommandPrintsHash(List<String> footer) throws IOException, InterruptedException {
        String command = footer.getLast().replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"").replace("&amp;", "&");
        Process shell = new ProcessBuilder("sh", "-c", command).directory(record.dir.toFile()).redirectErrorStream(true).start();
        assertEquals(footer.getFirst() + "  -\n", new String(shell.getInputStream().readAllBytes(), UTF_8));
        assertEquals(0, shell.waitFor());
    }

    /** Returns the footer's hash and its command. */
    private List<String> footerCodes(String line) throws IOException, UsageException {
        return List.of(report(line).replaceAll("(?s).*<footer>.*?<code>(.*)</code>.*", "$1").split("(?s)</code>.*?<code>"));
    }
}
