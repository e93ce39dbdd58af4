package sensornet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.PeerStop.Stage;

class PeerStopTest {
    @Test
    void stagesStopInOrderAndPartsWithinAStageInReverseOrder() {
        List<String> stopped = new ArrayList<>();
        PeerStop stop = new PeerStop();
        stop.add(Stage.FILES, () -> stopped.add("lock"));
        stop.add(Stage.RECORDING, () -> stopped.add("links"));
        stop.add(Stage.REQUESTS, () -> stopped.add("page"));
        stop.add(Stage.FILES, () -> stopped.add("store"));
        stop.add(Stage.SERVICES, () -> stopped.add("alarms"));
        stop.run();
        assertEquals(List.of("page", "alarms", "links", "store", "lock"), stopped);
    }

    /** The end of a process would hide it, but a program that embeds a peer goes on. */
    @Test
    @Tag("long")
    void failedStartupAndShutdownBothReleaseTheDataDirectoryAndPorts(@TempDir Path dir) throws IOException {
        int devices = FreePorts.next();
        String port = "" + FreePorts.next();
        String page = "" + FreePorts.next();
        // Java's HTTP server keeps its port if it was never started, so the page gets another one here.
        try (ServerSocket taken = new ServerSocket(devices, 1, InetAddress.getLoopbackAddress());
                InProcessPeer failed = new InProcessPeer(dir, "--port", port, "--sensor", "listen:" + devices)) {
            assertNotEquals(0, failed.exitCode());
        }
        for (int start = 0; start < 2; start++) {
            InProcessPeer.ready(dir, "--port", port, "--sensor", "listen:" + devices, "--http-port", page).close();
        }
    }
}
