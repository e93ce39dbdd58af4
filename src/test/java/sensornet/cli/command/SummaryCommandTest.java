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
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sensornet.InProcessPeer;
import sensornet.cli.PeerCommand;
import sensornet.process.Await;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh and tail")
class SummaryCommandTest {
    @TempDir
    Path dir;
    private InProcessPeer peer;

    @BeforeEach
    void start() throws IOException {
        peer = InProcessPeer.ready(dir, "--notify", "siren=run:true");
        Await.until("it has its channel", () -> peer.get("/alarms").contains("siren"));
    }

    @AfterEach
    void stop() {
        peer.close();
    }

    private String run(int code, String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        List<String> args = new ArrayList<>(List.of(words));
        args.addAll(List.of("--peer", "127.0.0.1:" + peer.httpPort(), "--data-dir", dir.resolve("data").toString()));
        assertEquals(code, new PeerCommand(config -> 0, print, print).execute(args, Map.of()), () -> out.toString(StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }

    private static void assertHas(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " in\n" + text));
    }

    @Test
    @Tag("long")
    void schedulesCanBeAddedAndRemovedAndTheAuthorOfACheckAppearsInTheListAndReport() throws IOException {
        peer.record(List.of("{\"sensor\":\"fridge\",\"temperature\":4}"));
        assertHas(run(0, "summary", "add", "daily 8:00 UTC"), "\nWarning: no channel gets this summary yet");
        assertHas(run(0, "summary", "add", "daily", "08:00", "UTC"), "already");
        assertHas(run(2, "summary", "add", "monthly 08:00 UTC to sirne"), "did you mean siren?");
        run(0, "summary", "add", "monthly 08:00 UTC to siren");
        run(2, "summary", "remove", "3");
        assertHas(run(0, "summary", "remove", "1"), "daily 08:00 UTC");
        run(0, "summary", "check", "--by", "Anna\n<b>");
        assertHas(run(0, "summary", "list"), "monthly 08:00 UTC to siren", "-01T08:00Z", "Last checked by Anna <b>");
        assertHas(peer.get("/report?from=" + LocalDate.now().minusDays(1)), "Anna &lt;b");
        assertFalse(run(0, "logbook").contains("summary."), "bookkeeping is left out");
    }

    @Test
    @Tag("long")
    void summaryTextReflectsReadingsAlarmsAndTheTemperatureUnit() throws IOException {
        List<String> rows = new ArrayList<>();
        for (int ago = 160; ago >= 0; ago--) {
            String row = "{\"timestamp\":\"" + Instant.now().minusSeconds(600L * ago) + "\",\"sensor\":";
            rows.add(row + "\"fridge\",\"temperature\":" + (ago == 150 ? 7 : 4 + ago % 2) + ",\"battery_ok\":" + (ago > 5 ? 0 : 1) + "}");
            if (ago < 50 || ago > 70) {
                rows.add(row + "\"hall\",\"probe_c\":20}");
            }
        }
        peer.record(rows);
        run(0, "name", "a-fridge", "fridge");
        run(0, "name", "a-hall", "hall");
        run(0, "alarm", "add", "fridge outside 2..8");
        assertHas(run(0, "summary", "show"), "all is well", "Unmonitored (no rule): hall", "fridge: 4 to 5 °C\n");
        assertHas(peer.get("/summary/text"), "\"period\":\"Minimum to maximum, ", "\"remarks\":[\"", "(no rule): hall\"],\"sensors\":[",
                "{\"name\":\"fridge\",\"figures\":\"4 to 5 °C\"}");

        run(0, "alarm", "add", "hall above 30");
        peer.record(List.of("{\"sensor\":\"fridge\",\"temperature\":10,\"battery_ok\":0}"));
        Await.until("it rings", () -> peer.get("/alarms/history").contains("raised"));
        assertHas(run(0, "summary", "show"), "1 open alarm", "Open: fridge is at 10", "Weak battery: fridge", "20 °C, gaps 3 h");

        peer.record(List.of("{\"sensor\":\"fridge\",\"temperature\":5}"));
        Await.until("the excursion is over", () -> run(0, "summary", "show").contains(", not acknowledged: "));
        run(0, "alarm", "ack", "fridge", "--comment", "restocked");
        run(0, "set", "unit", "F");
        run(0, "calibrate", "fridge", "--due", LocalDate.now().plusDays(9).toString());
        assertHas(run(0, "summary", "show"), "(restocked)", "fridge: 39.2 to 50 °F", "Calibration due: fridge");
    }

    @Test
    @Tag("long")
    void summaryHeadlineWarnsThatANoteExcludesReadings() throws IOException {
        Instant now = Instant.now();
        peer.record(IntStream.rangeClosed(-160, 0).mapToObj(step -> "{\"timestamp\":\"" + now.plusSeconds(600L * step)
                + "\",\"sensor\":\"fridge\",\"temperature\":4}").toList());
        run(0, "alarm", "add", "a-fridge outside 2..8");
        run(0, "note", "a-fridge", "defrosted", "--from", "3h", "--to", "2h", "--exclude");
        run(0, "set", "title", "Virology");
        assertHas(run(0, "summary", "show"), "Last 24 hours of Virology: no alarm, but a note leaves readings out.");
    }
}
