package sensornet.process.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.InProcessPeer;
import sensornet.process.Await;

/** A whole peer serves both routes from the files that it writes. */
class ExportRoutesTest {
    @Test
    void exportAndReportRoutesCoverTheReadingsThatThePeerRecorded(@TempDir Path dir) throws IOException {
        try (InProcessPeer peer = InProcessPeer.ready(dir)) {
            peer.record(List.of("DATA|hall|2025-01-02T00:00:00Z|21.0|||power_w=5", "DATA|hall|2025-01-01T00:00:00Z||||co2_ppm=612"));
            Await.until("both readings", () -> peer.get("/export").lines().count() == 3);
            assertEquals(List.of("200 time,hall co2 (ppm),hall power (W)", "2025-01-01T00:00:00.000Z,612,", "2025-01-02T00:00:00.000Z,,5"),
                    peer.get("/export?time-zone=UTC&quantity=co2_ppm&quantity=power_w").lines().toList());
            assertThat(peer.get("/report?month=2025-01&time-zone=UTC")).contains("sha256 of 1..2: ");
            assertThat(peer.get("/report?months=2025-01")).startsWith("400 unknown parameter months");
        }
    }
}
