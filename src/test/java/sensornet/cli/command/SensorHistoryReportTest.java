package sensornet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.FullTier;
import sensornet.cli.common.UsageException;
import sensornet.monitor.query.Histories;
import sensornet.monitor.query.SensorHistory;
import sensornet.monitor.timeline.LiveTimeline;
import sensornet.monitor.timeline.SensorTimeline;
import sensornet.replication.logbook.Edit;

/** Which rows and limits go into a report. The freezer thaws for six hours in June. */
@FullTier
class SensorHistoryReportTest {
    private static final Duration STEP = Duration.ofMinutes(10);
    private static final int DAY = 144;
    private static final String MAY = "2025-05-01T00:00:00Z";
    private static final String JUNE = "2025-06-01T00:00:00Z";
    private static final String JULY = "2025-07-10T00:00:00Z";
    private static final String OUT = "minutes_out_of_range";
    private static final String MISSING = "minutes_without_data";

    private ServedRecord record;

    @BeforeEach
    void serve(@TempDir Path dir) throws IOException {
        record = new ServedRecord(dir);
    }

    @AfterEach
    void stop() {
        record.close();
    }

    private void freezer(int days) throws IOException {
        record.add("a", JUNE, STEP, days * DAY, i -> i >= 1_000 && i < 1_036 ? "-5" : "-20");
        name(MAY, "a", "Freezer");
        record.change(MAY, "anna", rule("Freezer above -15"));
    }

    private void name(String time, String sensor, String name) throws IOException {
        record.command(time, desk -> desk.name(sensor, name));
    }

    private static Edit rule(String text) {
        return Edit.put("rule", text, Map.of());
    }

    private static long ms(String time) {
        return Instant.parse(time).toEpochMilli();
    }

    /** The sum of a column for each sensor. */
    private String sums(String month, String column) throws IOException, UsageException {
        List<List<String>> rows = record.run(new ReportCommand(), "--month", "2025-" + month, "--format", "csv").lines()
                .map(row -> List.of(row.split(",", -1))).toList();
        Map<String, Long> sums = new TreeMap<>();
        rows.stream().skip(1).forEach(row -> sums.merge(row.get(1),
                Math.round(Double.parseDouble("0" + row.get(rows.get(0).indexOf(column)))), Long::sum));
        return sums.toString();
    }

    private String page() throws IOException, UsageException {
        return record.run(new ReportCommand(), "--month", "2025-06").replace("</td>", "|").replaceAll("<[^>]*>", "");
    }

    @Test
    void earlierReadingsAndExclusionOfASpareProbeDoNotCountForTheSensorItJoins() throws IOException, UsageException {
        freezer(41);
        record.add("b", JUNE, STEP, 70 * DAY, i -> i < 39 * DAY ? "22" : "-20");
        record.command("2025-06-20T00:00:00Z", desk -> desk.note("b", "bench", ms(JUNE), ms("2025-06-15T00:00:00Z"), true, 0));
        name(JULY, "b", "Freezer");

        assertEquals("{Freezer=360, b=0}", sums("06", OUT));
        assertEquals("{Freezer=0, b=20160}", sums("06", "minutes_excluded"));
        assertEquals(List.of("{Freezer=0, b=0}", "{Freezer=0, b=0}"), List.of(sums("07", OUT), sums("07", MISSING)));
        assertEquals("{Freezer=0}", sums("08", OUT));

        SensorHistory history = Histories.of(record.dir);
        List<String> chart = new ArrayList<>();
        history.askAll(SensorTimeline.of(record.catalog.get(), history, () -> { }).sensor("b").selection(), Set.of("temperature_c"),
                ms(JUNE), ms("2025-08-01T00:00:00Z"), 1, System.nanoTime() + Duration.ofMinutes(1).toNanos()).get("temperature_c")
                .accept((time, count, mean, least, greatest) -> chart.add(count + " up to " + greatest));
        assertEquals(List.of((41 + 22) * DAY + " up to -5.0"), chart);
    }

    @Test
    void replacementProbeCountsFromWhenTheOldProbeFellSilent() throws IOException, UsageException {
        freezer(20);
        record.add("b", JUNE, STEP, 50 * DAY, i -> i < 20 * DAY ? "22" : "-20");
        name(JULY, "b", "Freezer");

        assertEquals(List.of("{Freezer=360, b=0}", "{Freezer=0, b=0}"), List.of(sums("06", OUT), sums("06", MISSING)));
        assertTrue(page().contains("Recorded as a, b from 20 Jun 23:50."), page());
        assertTrue(page().contains("00:00|Freezer|Probe b was given this name."), page());
    }

    @Test
    void mergingAnOlderProbeIntoASensorAddsItsPastReadingsOnlyIfTheSensorHasNoRuleYet() throws IOException, UsageException {
        record.add("old", JUNE, STEP, DAY, i -> "-20");
        record.add("spare", "2025-05-30T00:00:00Z", STEP, 24, i -> "22");
        record.add("new", "2025-06-02T00:00:00Z", STEP, DAY, i -> "-20");
        name(JULY, "new", "Freezer");
        name("2025-07-10T00:00:10Z", "old", "Freezer");
        record.change("2025-07-10T00:00:20Z", "anna", rule("Freezer above -15"));
        name("2025-07-10T00:00:30Z", "spare", "Freezer");

        assertEquals(List.of("{spare=24}", "{Freezer=288, spare=0}"), List.of(sums("05", "readings"), sums("06", "readings")));
    }

    @Test
    void movedProbesPastExcursionsStayWithItsPreviousSensor() throws IOException, UsageException {
        freezer(20);
        record.add("b", JUNE, STEP, 50 * DAY, i -> i == 25 * DAY ? "0" : "-80");
        record.change(MAY, "anna", rule("b above -70"));
        name(JULY, "b", "Freezer");

        assertEquals("{Freezer=360, b=10}", sums("06", OUT));
    }

    @Test
    void sensorKeepsItsHistoryOnANewProbeAndAQuicklyUndoneNamingIsIgnored() throws IOException, UsageException {
        freezer(41);
        record.add("b", JUNE, STEP, 50 * DAY, i -> "22");
        record.add("c", JUNE, STEP, 50 * DAY, i -> "22");
        record.command(JULY, desk -> desk.removeName("a"));
        name("2025-07-10T00:20:00Z", "c", "Freezer");
        record.command("2025-07-10T00:20:30Z", desk -> desk.removeName("c"));
        name("2025-07-10T00:21:00Z", "b", "Freezer");

        assertEquals("{Freezer=360, b=0, c=0}", sums("06", OUT));
        assertThat(record.run(new ReportCommand(), "--month", "2025-07")).doesNotContain("Recorded as c");
    }

    @Test
    void chartTimelineTracksNameAndRuleChangesAndResolvesAFormerProbeId() throws IOException {
        LiveTimeline charts = new LiveTimeline(record.catalog, Histories.of(record.dir));
        record.add("b", JUNE, STEP, 50 * DAY, i -> "22");
        assertEquals("a", charts.get().sensor("a").name());
        freezer(20);
        name(JULY, "b", "Freezer");
        assertEquals(List.of("a", "b"), charts.get().sensor("a").selection().ids());
        record.change(JULY, "anna", rule("Freezer below -30"));
        assertEquals(2, charts.get().sensor("a").rules().today().size());
        record.command("2025-07-12T00:00:00Z", desk -> desk.removeName("a"));

        assertEquals("Freezer", charts.get().sensor("a", ms(JUNE), ms(JULY)).name());
        assertEquals("Freezer", charts.get().sensor("b", ms(JUNE), ms("2025-06-02T00:00:00Z")).name());
        assertEquals("a", charts.get().sensor("a", ms(JUNE), Long.MAX_VALUE).name());
    }

    @Test
    void sensorKeepsAReplacedProbesReadingsButNotItsLaterCalibration() throws IOException, UsageException {
        freezer(20);
        record.add("b", JUNE, STEP, 20 * DAY, i -> "22");
        name("2025-06-22T00:00:00Z", "a", "Broken");
        name("2025-06-22T20:00:00Z", "b", "Freezer");
        record.change(JULY, "anna", Edit.put("calibration", "a", Map.of("certificate", "K-9")));

        assertEquals("{Freezer=360, b=0}", sums("06", OUT));
        assertEquals("{Freezer=2880, b=2880}", sums("06", "readings"));
        assertThat(page()).doesNotContain("K-9");
    }

    @Test
    void firstRuleStillAppliesRetroactivelyAfterTheSensorIsRenamedAndHidden() throws IOException, UsageException {
        record.add("a", JUNE, STEP, DAY, i -> i < 6 ? "-5" : "-20");
        name(JULY, "a", "Freezer");
        record.change("2025-07-10T00:00:10Z", "anna", rule("Freezer* above -15"));
        name("2025-07-10T00:00:20Z", "a", "Scrap");
        record.command("2025-07-10T00:00:30Z", desk -> desk.hide("Scrap", false));
        record.command(JULY, desk -> desk.note("a", "door", ms(JUNE), ms("2025-06-02T00:00:00Z"), true, 0));
        record.change("2025-07-11T00:00:00Z", "ben", Edit.remove("note", record.keys("note").get(0)));

        assertEquals("{Scrap=60}", sums("06", OUT));
        assertTrue(page().contains("Exclusion removed, 1 Jun 00:00 to 2 Jun 00:00: door|ben|"), page());
    }

    @Test
    void hiddenSensorStaysInReportsOfMonthsWhenItWasMonitored() throws IOException, UsageException {
        freezer(30);
        record.add("junk", JUNE, "1");
        record.command(JULY, desk -> desk.hide("junk", false));

        record.command(JULY, desk -> desk.hide("Freezer", false));
        assertEquals(List.of("{Freezer=360}", "{}"), List.of(sums("06", OUT), sums("08", OUT)));
    }

    @Test
    void aSnoozeExplainsAnExcursionWithoutAnAlarmAndChangesNoFigure() throws IOException, UsageException {
        freezer(30);
        Map<String, String> day = Map.of("length", Long.toString(Duration.ofDays(1).toMillis()));
        record.change("2025-05-20T00:00:00Z", "carl", Edit.put("alarm.snooze", "*", day));
        record.change("2025-06-07T20:00:00Z", "dora", Edit.put("alarm.snooze", "Fridge*", day));
        assertThat(record.run(new ReportCommand(), "--month", "2025-06")).doesNotContain("nooze");

        record.change("2025-06-07T21:00:00Z", "bert", Edit.put("alarm.snooze", "Free*", day));
        String report = record.run(new ReportCommand(), "--month", "2025-06");
        assertEquals(List.of(true, true, true, false, false),
                Stream.of("Snoozes of", "none (snoozed)", "bert", "carl", "dora").map(report::contains).toList());
        assertEquals("{Freezer=360}", sums("06", OUT));

        record.change("2025-06-07T21:00:01Z", "bert", Edit.remove("alarm.snooze", "Free*"));
        assertFalse(record.run(new ReportCommand(), "--month", "2025-06").contains("none (snoozed)"), "it was ended early");
    }

    @Test
    void quicklyCorrectedFirstRuleAppliesRetroactivelyOnlyInItsCorrectedForm() throws IOException, UsageException {
        for (String id : List.of("edited", "added", "late", "mistaken")) {
            record.add(id, JUNE, STEP, DAY, i -> i < 6 ? "-5" : "-20");
        }
        record.change(JULY, "anna", rule("edited above 15"), rule("added above 15"), rule("late above 15"), rule("mistaken above -30"));
        record.change("2025-07-10T00:00:20Z", "anna", Edit.remove("rule", "edited above 15"), rule("edited above -15"),
                Edit.remove("rule", "mistaken above -30"), rule("added above -15"));
        record.change("2025-07-10T00:00:40Z", "anna", Edit.remove("rule", "added above 15"));
        record.change("2025-07-11T00:00:00Z", "anna", Edit.remove("rule", "late above 15"), rule("late above -15"));

        assertEquals("{added=60, edited=60, late=0, mistaken=0}", sums("06", OUT));
    }

    @Test
    void ruleAppliesToAnExtraTemperatureFieldUntilTheSensorReportsAStandardTemperature() throws IOException, UsageException {
        record.fourth = "probe_c";
        record.add("f", JUNE, STEP, 61 * DAY, i -> (i < 40 * DAY ? "" : "-20") + ",,," + (i % DAY == 0 ? "0" : "-20"));
        record.change("2025-09-01T00:00:00Z", "anna", rule("f above -15"));

        assertEquals(List.of("{f=300}", "{f=0}", "{f=100}"), List.of(sums("06", OUT), sums("06", MISSING), sums("07", OUT)));
    }

    @Test
    void counterAmountIgnoresJumpsFromDropoutsAndMeterReplacements() throws IOException, UsageException {
        record.fourth = "energy_kwh";
        Map<String, IntFunction<Integer>> meters = Map.of("dropout", i -> i == 30 ? 0 : 8_000 + i,
                "outage", i -> i >= 30 && i < 40 ? 0 : 8_000 + i, "swap", i -> i < 30 ? 8_000 + i : 3_000 + i,
                "daily", i -> i % 24 + 1, "zero-swap", i -> i < 30 ? 8_000 + i : i == 30 ? 0 : 3_000 + i,
                "higher", i -> i < 30 ? 8_000 + i : 11_000 + i, "wild", i -> i == 30 ? 65_535 : 8_000 + i,
                "heater", i -> i < 30 ? i : 29 + (i - 29) * 2_000, "storm", i -> i < 30 ? i : 500 + i,
                "kettle", i -> 90_000 + (i < 30 ? i : 2_000 + i));
        for (Map.Entry<String, IntFunction<Integer>> meter : meters.entrySet()) {
            record.add(meter.getKey(), JUNE, Duration.ofHours(1), 73, i -> ",,," + meter.getValue().apply(i));
        }
        record.add("old", JUNE, Duration.ofHours(1), 73, i -> i < 30 ? ",,," + (8_000 + i) : null);
        record.add("new", JUNE, Duration.ofHours(1), 73, i -> i < 30 ? null : ",,," + (11_000 + i));
        name(JULY, "new", "old");

        assertEquals("{daily=72, dropout=72, heater=86029, higher=71, kettle=2072, old=71, outage=72, storm=572, swap=71, wild=72,"
                + " zero-swap=70}", sums("06", "amount"));
    }

    @Test
    void reportMentionsExpiredReadingsALaterExclusionAndAnUnusedOffset() throws IOException, UsageException {
        record.fourth = "probe_c";
        record.add("f", "2025-06-10T00:00:00Z", STEP, 30 * DAY, i -> ",,,4");
        record.change(MAY, "anna", Edit.put("calibration", "f", Map.of("offset", "1")));
        record.command(JULY, desk -> desk.note("f", "door", ms("2025-06-11T00:00:00Z"), ms("2025-06-12T00:00:00Z"), true, 0));
        assertThat(page()).doesNotContain("expired");
        record.expired = 1;

        assertTrue(page().matches("(?s).*Readings before 10 June? 2025[^\n]* have expired.*Reviewed by.*"), page());
        assertTrue(page().contains("00:00|f|Excluded 11 Jun 00:00 to 12 Jun 00:00: door|anna|"), page());
        assertTrue(page().contains("corrected no readings"), page());
        assertThat(record.run(new ReportCommand(), "--month", "2025-07")).doesNotContain("expired");
    }

    @Test
    void exclusionByPatternAppliesOnlyToSensorsThatMatchedWhenItWasAdded() throws IOException, UsageException {
        freezer(41);
        record.add("b", JUNE, STEP, 41 * DAY, i -> "4");
        record.command("2025-06-20T00:00:00Z", desk -> desk.note("Free*", "defrost", ms(JUNE), ms("2025-06-02T00:00:00Z"), true, 0));
        name(JULY, "b", "Freezer 2");
        assertEquals("{Freezer=1440, Freezer 2=0}", sums("06", "minutes_excluded"));
    }
}
