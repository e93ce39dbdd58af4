package sensornet.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.InProcessPeer;
import sensornet.cli.PeerCommand;
import sensornet.process.Await;

/** Restarts a whole peer from a logbook file that ends between an alarm's first message and the alarm. This takes over a minute. */
@Tag("long")
class TornLogbookTest {
    @TempDir
    Path dir;
    private final List<String> received = new CopyOnWriteArrayList<>();
    private HttpServer ntfy;

    @BeforeEach
    void startServer() throws IOException {
        ntfy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        ntfy.createContext("/", exchange -> {
            received.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        ntfy.start();
    }

    @AfterEach
    void stopServer() {
        ntfy.stop(0);
    }

    @Test
    void nextAlarmAndAllClearAreSentAfterARestartFromATruncatedLogbook() throws IOException {
        try (InProcessPeer peer = startPeer()) {
            peer.record(reading(-20));
            assertEquals(0, new PeerCommand(config -> 0, System.out, System.err).execute(List.of("alarm", "add", "freezer above -15",
                    "--peer", "127.0.0.1:" + peer.httpPort(), "--data-dir", dir.resolve("data").toString()), Map.of()));
            // An earlier thaw would be written before this entry, which the truncation would then remove too.
            Await.until("the logbook has the monitored sensor", () -> peer.get("/logbook?kind=alarm.sensor").contains("freezer"));
            thawAndRecover(peer, -10, -20);
        }
        Path logbook = dir.resolve("data/a/logbook");
        Files.write(logbook, Files.readAllLines(logbook).stream().takeWhile(line -> !line.contains("|alarm.raised|")).toList());
        try (InProcessPeer peer = startPeer()) {
            peer.offer(reading(-20));
            awaitMessage("freezer was above -15"); // The peer reports the first thaw again, as a past alarm.
            thawAndRecover(peer, -9, -21);
        }
    }

    private InProcessPeer startPeer() throws IOException {
        return InProcessPeer.ready(dir, "--keep-data", "--notify", "ntfy://127.0.0.1:" + ntfy.getAddress().getPort() + "/lab");
    }

    private void thawAndRecover(InProcessPeer peer, int warm, int cold) throws IOException {
        peer.offer(reading(warm));
        awaitMessage("freezer is at " + warm);
        peer.offer(reading(cold));
        awaitMessage("back at " + cold);
    }

    private void awaitMessage(String words) {
        Await.until("the phone gets '" + words + "'", Duration.ofSeconds(100),
                () -> received.stream().anyMatch(message -> message.contains(words)));
    }

    private static List<String> reading(int value) {
        return List.of("DATA|freezer|" + Instant.ofEpochMilli(System.currentTimeMillis()) + "|" + value + "||");
    }
}
