package sensornet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.cli.common.UsageException;
import sensornet.replication.logbook.Edit;

/** A sensor is out of range while any living probe is, and has data while any has. The probes report for a day, and a little longer. */
@FullTier
class TwoProbesReportTest {
    private static final Instant DAY = Instant.parse("2025-06-03T00:00:00Z");
    private static final int SECONDS = 86_400;
    private static final int TEN_O_CLOCK = 36_000;
    private static final String BEFORE = "2025-05-01T00:00:00Z";

    private ServedRecord record;

    @BeforeEach
    void serve(@TempDir Path dir) throws IOException {
        record = new ServedRecord(dir);
        record.change(BEFORE, "anna", name("a", "Freezer"), name("b", "Freezer"), Edit.put("rule", "Freezer above -15", Map.of()));
    }

    @AfterEach
    void stop() {
        record.close();
    }

    private static Edit name(String id, String name) {
        return Edit.put("name", id, Map.of("name", name));
    }

    /** @param values by the second of the day */
    private void probe(String id, int first, int every, IntFunction<String> values) throws IOException {
        record.add(id, DAY.plusSeconds(first).toString(), Duration.ofSeconds(every), SECONDS / every + 3,
                i -> values.apply(first + i * every));
    }

    private static boolean within(int second, int from, int length) {
        return second >= from && second < from + length;
    }

    private String figures(String... columns) throws IOException, UsageException {
        List<List<String>> rows = record.run(new ReportCommand(), "--from", "2025-06-03", "--to", "2025-06-04", "--format", "csv",
                "--sensor", "Freezer").lines().map(row -> List.of(row.split(",", -1))).toList();
        return String.join(" ", Stream.of(columns).map(column -> rows.get(1).get(rows.get(0).indexOf(column))).toList());
    }

    private String page() throws IOException, UsageException {
        return record.run(new ReportCommand(), "--from", "2025-06-03", "--to", "2025-06-04");
    }

    private String timeMean() throws IOException, UsageException {
        String table = record.run(new ExportCommand(), "--from", "2025-06-03", "--to", "2025-06-04", "--every", "1d", "--stat",
                "time-mean");
        return table.lines().toList().get(1).split(",")[1];
    }

    /** Of all points of the probes' lines, without their samples in the legend. */
    private List<String> heightsOfTheLines() throws IOException, UsageException {
        return Pattern.compile("class=\"mean probe\\d\" d=\"(M\\d+ [\\d.]+ [^\"]*)\"").matcher(page()).results()
                .flatMap(line -> Pattern.compile("[\\d.]+ ([\\d.]+)").matcher(line.group(1)).results())
                .map(point -> point.group(1)).toList();
    }

    @ParameterizedTest
    @CsvSource({"15, 15, 6", "15, 15, 0", "60, 60, 59", "15, 600, 7", "180, 5, 1"})
    void excursionOfOneProbeIsNotSplitByInRangeReadingsOfTheOtherProbe(int warmEvery, int coldEvery, int offset)
            throws IOException, UsageException {
        probe("a", 0, warmEvery, second -> within(second, TEN_O_CLOCK, 180) ? "-4" : "-21");
        probe("b", offset, coldEvery, second -> "-21");
        assertEquals("3 0", figures("minutes_out_of_range", "minutes_without_data"));
        assertTrue(page().contains("was out of range on Tue 3 Jun from 10:00, for 3 min; the peak was -4 °C. There was no alarm."), page());
    }

    @Test
    void excursionStartingAtTheFirstReadingIsNotSplitByAProbeThatIsInRange() throws IOException, UsageException {
        probe("a", 0, 60, second -> second < 180 ? "-4" : "-21");
        probe("b", 20, 60, second -> "-21");
        assertTrue(page().contains("from 00:00, for 3 min; the peak was -4 °C. There"), page());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void timeOutOfRangeIsTheUnionOfBothProbesExcursions(long seed) throws IOException, UsageException {
        Random random = new Random(seed);
        boolean[] isOut = new boolean[SECONDS];
        for (String id : List.of("a", "b")) {
            int every = 6 * random.nextInt(2, 50);
            List<Integer> thaws = random.ints(12, 0, SECONDS).boxed().toList();
            IntFunction<Boolean> isWarm = second -> thaws.stream().anyMatch(from -> within(second, from, 1_200));
            probe(id, 0, every, second -> isWarm.apply(second) ? "-4" : "-21");
            IntStream.range(0, SECONDS).forEach(second -> isOut[second] |= isWarm.apply(second - second % every));
        }
        double minutes = IntStream.range(0, SECONDS).filter(second -> isOut[second]).count() / 60.0;
        assertEquals(minutes, Double.parseDouble(figures("minutes_out_of_range")), 0.01);
    }

    @Test
    void failedProbesLastValueExpiresWithinThreeIntervalsAndCausesNoGap() throws IOException, UsageException {
        probe("a", 0, 60, second -> second > TEN_O_CLOCK ? null : second == TEN_O_CLOCK ? "-4" : "-21");
        probe("b", 30, 60, second -> "-21");
        assertEquals("2.5 0", figures("minutes_out_of_range", "minutes_without_data"));
    }

    @Test
    void shortSilenceOfAFastProbeIsNotMissingDataWhileASlowProbeReports() throws IOException, UsageException {
        probe("a", 0, 15, second -> within(second, TEN_O_CLOCK, 1_200) ? null : "-21");
        probe("b", 7, 600, second -> "-21");
        assertEquals("0", figures("minutes_without_data"));
    }

    @Test
    void silenceOfBothProbesCountsAsMissingData() throws IOException, UsageException {
        probe("a", 0, 60, second -> within(second, TEN_O_CLOCK, 3_600) ? null : "-21");
        probe("b", 30, 60, second -> within(second, TEN_O_CLOCK, 3_600) ? null : "-21");
        assertEquals("60", figures("minutes_without_data"));
    }

    @Test
    void renamedProbeStopsCountingForItsFormerSensor() throws IOException, UsageException {
        probe("a", 0, 600, second -> second < TEN_O_CLOCK ? "-21" : "-4");
        probe("b", 0, 60, second -> "-21");
        record.change("2025-06-03T10:02:00Z", "anna", name("a", "Spare"));
        assertEquals("2", figures("minutes_out_of_range"));
    }

    @Test
    void replacedProbesLastValueStopsCountingWhenTheNewProbeReports() throws IOException, UsageException {
        probe("a", 0, 60, second -> second > TEN_O_CLOCK ? null : second == TEN_O_CLOCK ? "-4" : "-21");
        probe("b", 30, 60, second -> second < TEN_O_CLOCK ? null : "-21");
        assertEquals("0.5", figures("minutes_out_of_range"));
        assertThat(page()).doesNotContain("measured at the same time");
    }

    @Test
    void probesSwappedBackAndForthAreNotReportedAsSimultaneous() throws IOException, UsageException {
        probe("a", 0, 60, second -> second / TEN_O_CLOCK % 2 == 0 && second < SECONDS - 3_600 ? "-21" : null);
        probe("b", 30, 60, second -> second / TEN_O_CLOCK % 2 == 1 || second >= SECONDS - 3_600 ? "-21" : null);
        assertThat(page()).doesNotContain("measured at the same time");
    }

    @Test
    void excludedValueIsNotCarriedPastItsExclusionIntoFiguresOrChart() throws IOException, UsageException {
        probe("a", 0, 600, second -> second == TEN_O_CLOCK ? "20" : "-21");
        probe("b", 30, 60, second -> "-21");
        record.note("a", "2025-06-03T10:00:00Z", "2025-06-03T10:01:00Z", "on the bench", true);
        assertEquals("0 -21", figures("minutes_out_of_range", "mean"));
        assertThat(page()).contains("An exclusion applies to all probes");
        assertEquals("-21", timeMean());
        assertEquals(1, heightsOfTheLines().stream().distinct().count(), "both lines are flat");
    }

    @Test
    void meanWeightsBothProbesEquallyDespiteUnevenInterleaving() throws IOException, UsageException {
        probe("a", 0, 60, second -> "-20");
        probe("b", 1, 60, second -> "-24");
        assertEquals("-22", figures("mean"));
        assertEquals("-22", timeMean());
    }

    @Test
    void theChartHasALineForEachProbe() throws IOException, UsageException {
        probe("a", 0, 60, second -> "-4");
        probe("b", 30, 60, second -> "-21");
        List<String> heights = Pattern.compile("class=\"mean probe\\d\" d=\"M\\d+ ([\\d.]+) ").matcher(page()).results()
                .map(found -> found.group(1)).toList();
        assertEquals(2, heights.size());
        assertTrue(Double.parseDouble(heights.get(0)) + 100 < Double.parseDouble(heights.get(1)), "a is far above b: " + heights);
        assertThat(page()).contains(">a</text>", ">b</text>");
    }

    @Test
    void twoCountersWithOneNameAreNotReportedAsSimultaneousProbes() throws IOException, UsageException {
        record.fourth = "rain_mm";
        probe("a", 0, 60, second -> ",,,100");
        probe("b", 30, 60, second -> ",,,7");
        assertThat(page()).contains("Freezer").doesNotContain("measured at the same time");
    }
}
