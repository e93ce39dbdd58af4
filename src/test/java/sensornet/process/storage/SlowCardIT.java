package sensornet.process.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.DevicePort;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;

/** Tests uploads and a clean stop with the default timeouts, on an SD card whose flushes take seconds. */
class SlowCardIT {
    private static final int SLOW_MS = 3_000;
    private static final int HUNG_MS = 600_000;

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void uploadsGetStatus200AndOneRowWhileOtherReadingsKeepTheCardBusy() throws IOException {
        int port = Peers.freeTcpPort();
        PeerProcess peer = start(SLOW_MS, "--sensor", "own=listen:" + port);
        DevicePort device = new DevicePort(peer, port);
        ScheduledExecutorService sensor = Executors.newSingleThreadScheduledExecutor();
        try {
            sensor.scheduleAtFixedRate(() -> feedOne(peer), 0, 200, TimeUnit.MILLISECONDS);
            Await.until("the card is busy", () -> peer.csv().rowCount("other") > 0);
            assertEquals(200, device.post("/in/untimed", "temp=1"));
            assertEquals(200, device.post("/in/timed", "temp=1&time=2026-01-01T00:00:00Z"));
        } finally {
            sensor.shutdownNow();
        }
        assertEquals(List.of(1, 1), List.of(peer.csv().rowCount("untimed"), peer.csv().rowCount("timed")));
    }

    @Test
    void deviceThatGivesUpAndRetriesWithoutATimestampGetsOneRow() throws IOException {
        int port = Peers.freeTcpPort();
        PeerProcess peer = start(SLOW_MS, "--sensor", "own=listen:" + port);
        DevicePort device = new DevicePort(peer, port);
        assertThatThrownBy(() -> device.post("/in/untimed", "temp=1", Duration.ofSeconds(2)))
                .hasCauseInstanceOf(SocketTimeoutException.class);
        assertEquals(200, device.post("/in/untimed", "temp=1"));
        assertEquals(1, peer.csv().rowCount("untimed"));
        assertEquals(200, device.post("/in/untimed", "temp=1"));
        assertEquals(2, peer.csv().rowCount("untimed"));
    }

    @Test
    void cleanStopWritesTheRowsOfAllReadings() throws IOException {
        PeerProcess peer = start(SLOW_MS);
        feedAndStop(peer);
        assertEquals(Readings.rows(1, 20), peer.csv().readings("cellar"));
        assertThat(peer.log()).noneMatch(line -> line.contains("the disk did not finish"));
    }

    /** The stop's own time limit would end the process with exit code 1. */
    @Test
    void cleanStopGivesUpOnAHungCard() throws IOException {
        PeerProcess peer = start(HUNG_MS);
        feedAndStop(peer);
        assertThat(peer.log()).anyMatch(line -> line.contains("the disk did not finish"));
    }

    /** Returns a peer that has recorded one reading, and whose flushes are slow from now on. */
    private PeerProcess start(int flushMs, String... options) throws IOException {
        Path isSlow = peers.dir().resolve("slow");
        PeerProcess peer = WornCard.start(peers, "a", List.of(options), "FLUSH_WHILE=" + isSlow, "FLUSH_MS=" + flushMs);
        peer.feed(Readings.lines("cellar", 1, 1));
        Peers.awaitSameRows(1, List.of(peer));
        Files.createFile(isSlow);
        return peer;
    }

    private static void feedOne(PeerProcess peer) {
        try {
            peer.feed(List.of("DATA|other||1||"));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static void feedAndStop(PeerProcess peer) throws IOException {
        peer.feed(Readings.lines("cellar", 2, 20));
        peer.endInput();
        peer.awaitLogged("end of input");
        peer.terminate();
        assertEquals(0, peer.exitCode());
    }
}
