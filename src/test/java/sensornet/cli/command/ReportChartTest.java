package sensornet.cli.command;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.cli.common.UsageException;
import sensornet.replication.logbook.Edit;

/** Reads the chart as a person does: by the labels of its axes. */
class ReportChartTest {
    private static final String FIRST = "2025-11-01T00:00:00Z";
    private static final int PER_DAY = 288;

    private ServedRecord record;
    private String page;

    @BeforeEach
    void serve(@TempDir Path dir) throws IOException {
        record = new ServedRecord(dir);
    }

    @AfterEach
    void stop() {
        record.close();
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)).toList();
    }

    private String path(String style) {
        return String.join("", find("class=\"" + style + "\" d=\"([^\"]*)", page));
    }

    /** Two ticks give the scale. */
    private static DoubleStream read(List<String> pixels, List<String> ticks, List<String> labels) {
        double first = Double.parseDouble(labels.get(0));
        double origin = Double.parseDouble(ticks.get(0));
        double slope = (Double.parseDouble(labels.get(1)) - first) / (Double.parseDouble(ticks.get(1)) - origin);
        return pixels.stream().mapToDouble(pixel -> first + (Double.parseDouble(pixel) - origin) * slope);
    }

    private DoubleStream values(String style, String y) {
        return read(find(y, path(style)), find("([\\d.]+)H", path("grid")), find("class=\"end\"[^>]*>([-\\d.]+)<", page));
    }

    private double[] days(String style, String x) {
        return read(find(x, path(style)), find("M([\\d.]+) \\d+V", path("grid")), find(">(\\d+) Nov</text>", page)).toArray();
    }

    @ParameterizedTest
    @CsvSource({"C,1,0", "F,1.8,32"})
    void plottedRangeMeanGapAndLimitsMatchTheAxisLabelsInCelsiusAndFahrenheit(String unit, double factor, double zero)
            throws IOException, UsageException {
        record.add("f", FIRST, Duration.ofMinutes(5), 30 * PER_DAY,
                i -> i / PER_DAY == 9 ? null : i == 500 ? "-5" : i % 2 == 0 ? "-22" : "-18");
        record.change(FIRST, "anna", Edit.put("rule", "f above -15", Map.of()));
        record.change("2025-11-21T00:00:00Z", "anna", Edit.remove("rule", "f above -15"), Edit.put("rule", "f above -10", Map.of()));
        page = record.run(new ReportCommand(), "--month", "2025-11", "--unit", unit);
        Function<String, DoubleStream> celsius = style -> values(style, " (\\d+\\.\\d)").map(shown -> (shown - zero) / factor);
        assertEquals(-22, celsius.apply("range").min().orElseThrow(), 0.1);
        assertEquals(-5, celsius.apply("range").max().orElseThrow(), 0.1, "a single reading is not averaged away");
        assertTrue(celsius.apply("mean").allMatch(mean -> Math.abs(mean + 20) < 1));
        assertArrayEquals(new double[] {1, 11}, days("mean", "M([\\d.]+)"), 0.1);
        assertArrayEquals(new double[] {-15, -10}, celsius.apply("limit").toArray(), 0.1);
        assertArrayEquals(new double[] {1, 21, 21, 31}, days("limit", "[MH]([\\d.]+)"), 0.1);
    }

    @Test
    void aCounterHasABarForEachDay() throws IOException, UsageException {
        record.fourth = "rain_mm";
        record.add("roof", FIRST, Duration.ofHours(1), 72, i -> ",,," + (i < 5 ? 100 : i < 60 ? 104 : 111));
        page = record.run(new ReportCommand(), "--from", "2025-11-01", "--to", "2025-11-04");
        assertArrayEquals(new double[] {4, 0, 7}, values("bars", "V([\\d.]+)H").toArray(), 0.1);
    }
}
