package sensornet.process.sensors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.WrittenRows;
import sensornet.sensor.Pty;

/** What a peer lets into the record, and a serial port under the conditions of a service. */
class SensorIntakeIT {
    private static final List<String> TEN = List.of("--sensor", "stdin", "--max-sensors", "10");

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void joiningPeerAppliesMaxSensorsToTheWholeGroupAndReportsRefusedReadings() throws IOException {
        PeerProcess first = peers.startPlain("p1", TEN);
        first.feed(IntStream.range(0, 9).mapToObj(i -> "s" + i + ",,1,,").toList());
        Peers.awaitSameRows(9, List.of(first));

        // It must not begin a record of its own, however slow the machine is.
        PeerProcess joiner = peers.startPlain("p2", List.of("--sensor", "stdin", "--max-sensors", "10", "--join-timeout", "30s"));
        joiner.feed(List.of("fits,,2,,", "tyre1,,2,,", "tyre2,,2,,", "s0,,2,,"));
        WrittenRows rows = Peers.awaitSameRows(11, List.of(first, joiner));
        assertEquals(10, rows.bySensor().size());
        assertEquals(2, rows.rowCount("s0"));
        Await.until("the refusals are shown", () -> PeerHttp.get(joiner, "/status").contains("2 readings of new sensors were refused")
                && PeerHttp.get(joiner, "/metrics").contains("{reason=\"readings_over_max_sensors\"} 2.0"));
    }

    @Test
    void peerRunAsUnixSessionLeaderSurvivesRepluggingItsSerialDevice() throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/setsid")), "skipped: needs setsid");
        Path port = peers.dir().resolve("usb-Uno");
        PeerProcess peer;
        try (Pty device = new Pty(port)) {
            peer = peers.startAt(peers.dir().resolve("data"), "p1",
                    new PeerProcess.Launch(List.of("/usr/bin/setsid"), PeerProcess.Launch.PLAIN.jvm()),
                    List.of("--broadcast-port", "" + peers.broadcastPort(), "--http-port", "off",
                            "--join-timeout", "200ms", "--sensor", "uno=serial:" + port + "@115200"));
            device.send("e: 9.40°C\r\nHumidity: 52.30%  Temperature: 19.40°C\r\n");
            Await.until("a row", () -> rows().rowCount() == 1);
        }
        try (Pty device = new Pty(port)) {
            device.send("0\r\nHumidity: 52.60%  Temperature: 19.50°C\r\n");
            Await.until("a row after the device is back", () -> rows().rowCount() == 2);
        }
        assertEquals(Set.of("uno"), rows().bySensor().keySet());
        assertTrue(rows().readings("uno").get(1).endsWith(",19.50,52.60,"), rows().readings("uno").toString());
        peer.terminate();
        assertEquals(0, peer.exitCode());
    }

    private WrittenRows rows() {
        return WrittenRows.read(peers.dir().resolve("data/p1"));
    }
}
