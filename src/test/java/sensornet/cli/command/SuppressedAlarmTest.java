package sensornet.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.InProcessPeer;
import sensornet.cli.PeerCommand;
import sensornet.process.Await;

/** Tests how a peer shows an alarm that was acknowledged while a snooze held its message back. */
@Tag("long")
class SuppressedAlarmTest {
    @TempDir
    Path dir;
    private InProcessPeer peer;

    @BeforeEach
    void acknowledgeDuringASnooze() throws IOException {
        peer = InProcessPeer.ready(dir, "--notify", "siren=run:true");
        record(-20);
        run("alarm", "add", "freezer above -15");
        run("alarm", "snooze", "freezer", "1h");
        record(-10);
        awaitAlarm(true);
        run("alarm", "ack", "freezer", "--comment", "defrosting");
    }

    @AfterEach
    void stop() {
        if (peer != null) {
            peer.close();
        }
    }

    private void record(int value) throws IOException {
        peer.record(List.of("DATA|freezer|" + Instant.ofEpochMilli(System.currentTimeMillis()) + "|" + value + "||"));
    }

    private void awaitAlarm(boolean isOpen) {
        Await.until("the alarm is open: " + isOpen, () -> peer.get("/alarms").contains("\"alarms\":[]") != isOpen);
    }

    private String report() {
        return peer.get("/report?from=" + Instant.now().minusSeconds(3_600) + "&to=" + Instant.now().plusSeconds(3_600));
    }

    private String run(String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        List<String> args = new ArrayList<>(List.of(words));
        args.addAll(List.of("--peer", "127.0.0.1:" + peer.httpPort(), "--data-dir", dir.resolve("data").toString()));
        assertEquals(0, new PeerCommand(config -> 0, print, print).execute(args, Map.of()), () -> out.toString(StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void historyShowsTheAlarmAsOpenUntilTheSensorRecovers() throws IOException {
        String open = peer.get("/alarms/history");
        assertTrue(open.contains("\"state\":\"acknowledged\""), open);
        record(-20);
        awaitAlarm(false);
        String ended = peer.get("/alarms/history");
        assertTrue(ended.contains("\"state\":\"cleared\"") && ended.contains("\"ending\":\"freezer was at -10"), ended);
        assertEquals(ended.indexOf("defrosting"), ended.lastIndexOf("defrosting"), ended);
        String summary = run("summary", "show");
        assertFalse(summary.contains("defrosting"), summary);
    }

    @Test
    void reportShowsASilenceAsOpenUntilTheSensorReports() throws IOException {
        run("alarm", "add", "freezer silent for 2s");
        Await.until("the sensor is silent", () -> peer.get("/alarms").contains("has been silent"));
        run("alarm", "ack", "freezer", "--comment", "unplugged");
        assertTrue(report().contains("still open"), this::report);
        record(-20);
        Await.until("the report shows that the alarm is over", () -> !report().contains("still open"));
    }

    @Test
    void reportShowsAnAcknowledgementCommentOnlyOnTheAcknowledgedExcursion() throws IOException {
        record(-20);
        awaitAlarm(false);
        run("alarm", "snooze", "freezer", "0");
        record(-5);
        Await.until("the second thaw raises an alarm", () -> peer.get("/alarms/history").contains("\"state\":\"raised\""));
        record(-20);
        awaitAlarm(false);
        String report = report();
        List<String> rows = report.lines().filter(line -> line.contains("<td") && line.contains("acknowledged")).toList();
        assertEquals(List.of(true, false), rows.stream().map(row -> row.contains("defrosting")).toList(), report);
    }
}
