package sensornet.process.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.InProcessPeer;
import sensornet.cli.PeerCommand;
import sensornet.client.ChangeAccess;
import sensornet.process.Await;
import sensornet.process.Peers;

/** Commands that only look, beside a peer whose group and port are not the default. */
@Tag("long")
class LookingCommandsTest {
    @TempDir
    Path dir;

    /** Its exit code and what it prints. */
    private String run(String... words) {
        List<String> args = new ArrayList<>(List.of(words));
        args.addAll(List.of("--data-dir", dir.resolve("data").toString()));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        return new PeerCommand(config -> 0, print, print).execute(args, Map.of()) + " " + out.toString(StandardCharsets.UTF_8);
    }

    private static void assertSays(String start, String part, String said) {
        assertTrue(said.startsWith(start) && said.contains(part), said);
    }

    @Test
    void dataDirOptionFindsANonDefaultGroupForBothAlarmAddAndAlarmList() throws IOException {
        try (InProcessPeer peer = InProcessPeer.ready(dir, "--group", "lab")) {
            peer.record(List.of("freezer,2026-03-01T10:00:00Z,-20,,"));
            assertSays("0 ", "freezer", run("alarm", "add", "freezer above -15"));
            assertSays("", "freezer above -15", run("alarm", "list"));
            assertSays("1 ", "no peer of group other", run("alarm", "list", "--group", "other"));
        }
    }

    @Test
    void durationInAFromToSinceOrUntilOptionIsCountedBackFromNow() throws IOException {
        try (InProcessPeer peer = InProcessPeer.ready(dir)) {
            Instant now = Instant.now();
            peer.record(List.of("f," + now.minus(Duration.ofDays(9)) + ",-21.5,,", "f," + now.minus(Duration.ofDays(5)) + ",-22.5,,",
                    "f," + now + ",-23.5,,"));
            String port = "" + ChangeAccess.read(dir.resolve("data/a")).broadcastPort();
            for (String said : List.of(run("tail", "--since", "7d", "--until", "12h", "--broadcast-port", port),
                    run("export", "--from", "7d", "--to", "12h"))) {
                assertTrue(said.contains("-22.5") && !said.contains("-21.5") && !said.contains("-23.5"), said);
            }
            assertSays("0 ", "", run("note", "f", "on the bench", "--from", "6d", "--to", "4d", "--exclude"));
            assertSays("0 ", "on the bench", run("report", "--from", "7d", "--to", "2d", "--format", "csv"));
            assertSays("2 ", "2026", run("export", "--from", "2026"));
        }
    }

    @Test
    void tailWithTheWrongGroupFailsAndSuggestsTheLocalPeersOptions() throws IOException {
        try (InProcessPeer peer = InProcessPeer.ready(dir, "--group", "lab")) {
            String port = "" + ChangeAccess.read(dir.resolve("data/a")).broadcastPort();
            assertSays("1 ", "add --group lab --broadcast-port " + port, run("tail", "--broadcast-port", port));
        }
    }

    @Test
    void statusReportsNoValueForAListenPortThatRejectedEveryRequest() throws IOException {
        int port = Peers.freeTcpPort();
        try (InProcessPeer peer = InProcessPeer.ready(dir, "--sensor", "listen:" + port)) {
            HttpURLConnection device = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + "/in/a?temp=warm").toURL()
                    .openConnection();
            assertEquals(400, device.getResponseCode());
            Await.until("the peer knows", () -> peer.get("/status").contains("got 400"));
            assertSays("3 ", "has never reported a value", run("status"));
        }
    }
}
