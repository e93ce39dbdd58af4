package sensornet.feed.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.client.RowInput;
import sensornet.feed.CommittedReading;
import sensornet.feed.TestRecord;
import sensornet.feed.format.RowOutput.Provenance;

class RowOutputTest {
    private static final String SIX = "sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa";

    private final List<String> lines = new ArrayList<>();

    private RowOutput csv(boolean header, String... expected) {
        return new RowOutput(RowFormat.CSV, Provenance.NONE, header, () -> List.of(expected), lines::add);
    }

    private static CommittedReading row(int sequence, String sensor, String... further) {
        List<String> row = new ArrayList<>(List.of("" + sequence, "2026-01-01T00:00:00Z", sensor, "20.50", "", ""));
        row.addAll(List.of(further));
        return TestRecord.reading(row.toArray(String[]::new));
    }

    @Test
    void aSensorWithTheThreeHasTheSameLinesBesideOneThatHasMore() throws IOException {
        RowOutput writer = csv(true, "co2_ppm", "rain_mm");
        writer.row(row(1, "a"), "");
        writer.row(row(2, "b", "co2_ppm=612"), "");
        writer.row(row(3, "c", "rain_mm=0.2"), "");
        writer.row(row(4, "a"), "");
        assertEquals(List.of(SIX + ",co2_ppm,rain_mm", "1,2026-01-01T00:00:00Z,a,20.50,,", "2,2026-01-01T00:00:00Z,b,20.50,,,612",
                "3,2026-01-01T00:00:00Z,c,20.50,,,,0.2", "4,2026-01-01T00:00:00Z,a,20.50,,"), lines);
    }

    @Test
    void aContinuedStreamHasAHeaderOnlyBeforeARowThatNeedsOne() throws IOException {
        RowOutput writer = csv(false);
        writer.row(row(7, "a"), "");
        writer.row(row(8, "b", "co2_ppm=612"), "");
        writer.row(row(9, "b", "co2_ppm=613"), "");
        writer.row(row(10, "b", "light_lux=3"), "");
        writer.end();
        assertEquals(List.of("7,2026-01-01T00:00:00Z,a,20.50,,", SIX + ",co2_ppm", "8,2026-01-01T00:00:00Z,b,20.50,,,612",
                "9,2026-01-01T00:00:00Z,b,20.50,,,613", SIX + ",co2_ppm,light_lux", "10,2026-01-01T00:00:00Z,b,20.50,,,,3"), lines);
    }

    @Test
    void anEmptyRecordIsItsHeader() throws IOException {
        csv(true).end();
        csv(false).end();
        assertEquals(List.of(SIX), lines);
    }

    @Test
    void headersStayBoundedAndTheReaderGetsEveryRowBack() throws Exception {
        RowOutput writer = new RowOutput(RowFormat.CSV, Provenance.BY_PLACE, true, List::of, lines::add);
        RowInput reader = new RowInput();
        for (int i = 1; i <= 2_000; i++) {
            CommittedReading row = row(i, "s", "q" + i + "=1", "q" + i + "_a=" + i);
            lines.clear();
            writer.row(row, "");
            RowInput.Positioned read = null;
            for (String line : lines) {
                assertTrue(line.split(",").length <= 9 + RowOutput.MOST_FURTHER);
                read = reader.read(line);
            }
            assertEquals(row, read.reading());
        }
    }
}
