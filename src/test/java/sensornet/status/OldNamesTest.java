package sensornet.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.InProcessPeer;
import sensornet.json.JsonWriter;

/** A program that was written against the classes of release 0.2.0. */
@SuppressWarnings("deprecation")
class OldNamesTest {
    @Test
    void deprecatedClassesStillStreamFilterAndPrintReadings(@TempDir Path dir) throws IOException {
        try (InProcessPeer peer = InProcessPeer.ready(dir)) {
            peer.record(List.of("DATA|a|2026-03-01T10:00:00Z|20.10|||co2_ppm=400", "DATA|b|2026-03-01T10:00:01Z|1||"));
            List<String> lines = new ArrayList<>();
            RowOutput output = new RowOutput(RowFormat.named("csv"), true, List::of, lines::add);
            RowFilter filter = RowFilter.parse(List.of("a"), null, null, List.of());
            ReadingProgress progress = new ReadingProgress();
            new ReadingFeed(new HttpText(null), progress, 1, true, new ReadingFeed.Sink() {
                @Override
                public void row(String[] row, String origin, long n, String position) throws IOException {
                    assertTrue(Thread.holdsLock(progress));
                    if (filter.apply(row) != null) {
                        output.row(row);
                    }
                }

                @Override
                public void pause() {
                    // nothing is buffered
                }

                @Override
                public void changed(long sequence) {
                    throw new AssertionError("there was no merge");
                }
            }).read("127.0.0.1:" + peer.httpPort(), "");
            assertEquals(List.of(String.join(",", RowFormat.COLUMNS) + ",co2_ppm", "1,2026-03-01T10:00:00Z,a,20.10,,,400"), lines);
            assertEquals(2, progress.sequence());

            JsonWriter json = new JsonWriter();
            StatusJson.sensors(json, new SensorTable(dir.resolve("data/a")).sensors(), Instant.now());
            assertTrue(json.toString().matches(".*\"id\":\"a\".*\"co2_ppm\":400.*\"id\":\"b\".*"), json::toString);
        }
    }
}
