package sensornet.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.InProcessPeer;
import sensornet.cli.Subcommand;
import sensornet.cli.Subcommands;
import sensornet.cli.UsageException;
import sensornet.process.Await;

/** An owner knows "Freezer 4", and not its id. */
class SensorsByNameTest {
    @TempDir
    Path dir;
    private InProcessPeer peer;

    @BeforeEach
    void start() throws Exception {
        peer = InProcessPeer.ready(dir);
        peer.record(List.of("DATA|p4|" + Instant.now() + "|-5||", "DATA|p5|" + Instant.now() + "|-20||"));
        run(new NameCommand(), "p4", "Freezer 4");
        run(new NameCommand(), "p5", "Freezer 5");
    }

    @AfterEach
    void stop() throws Exception {
        peer.close();
    }

    private String run(Subcommand command, String... words) throws UsageException, IOException {
        List<String> args = new ArrayList<>(List.of(words));
        args.addAll(List.of("--data-dir", dir.resolve("data").toString(), "--peer", "127.0.0.1:" + peer.httpPort()));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        Subcommands.execute(command, args, out, out);
        return bytes.toString(UTF_8);
    }

    private static void assertContainedIn(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    private String refusal(Subcommand command, String... words) {
        return assertThrows(UsageException.class, () -> run(command, words)).getMessage();
    }

    @Test
    void tailSelectsAllProbesBySensorNameAndOneProbeById() throws Exception {
        peer.record(List.of("DATA|f1|" + Instant.now() + "|4||", "DATA|f2|" + Instant.now() + "|5||"));
        run(new NameCommand(), "f1", "Fridge");
        run(new NameCommand(), "f2", "Fridge");
        assertEquals(List.of("f1", "f2"), tailed("--sensor", "Fridge"));
        assertEquals(List.of("p4", "f2"), tailed("--sensor", "f2", "--sensor", "Freezer 4"));
        assertEquals(List.of(), tailed("--sensor", "not-here-yet"));
        assertContainedIn("no sensor has the id or name 'fridge' so far", run(new TailCommand(), "--sensor", "fridge"));
        assertThat(run(new TailCommand(), "--sensor", "f1")).doesNotContain("no sensor");
        assertContainedIn("'peer status' lists the sensors", refusal(new TailCommand(), "--sensor", "Cold room"));
    }

    @Test
    @Tag("long")
    void tailFindsTheExactSensorAmongManyWithSimilarIds() throws Exception {
        peer.record(IntStream.range(0, 80).mapToObj(i -> "DATA|a-p4-room-" + i + "|" + Instant.now() + "|4||").toList());
        run(new NameCommand(), "p5", "room");
        assertEquals(List.of("p5"), tailed("--sensor", "room"));
        assertThat(run(new TailCommand(), "--sensor", "p4")).doesNotContain("no sensor");
    }

    private List<String> tailed(String... words) throws UsageException, IOException {
        return run(new TailCommand(), words).lines().filter(line -> line.matches("\\d+,.*")).map(row -> row.split(",")[2]).toList();
    }

    @Test
    @Tag("long")
    void retiringASensorStopsItsAlarmsAndUndoRestoresItsRules() throws Exception {
        for (String rule : List.of("p4 above -15", "\"Freezer 4\" above -12", "Freezer* above -10", "p5 above -15")) {
            run(new AlarmCommand(), "add", rule);
        }
        Await.until("it rings", () -> peer.get("/findings").contains("Freezer 4 is at -5"));
        assertContainedIn("did you mean \"Freezer 4\"?", refusal(new RetireCommand(), "Frezer 4"));
        assertContainedIn("give its name, not a pattern", refusal(new RetireCommand(), "Freezer*"));
        assertContainedIn("is not retired", refusal(new RetireCommand(), "Freezer 4", "--undo"));

        assertEquals(2, run(new RetireCommand(), "Freezer 4").lines().filter(line -> line.startsWith("Removed the rule")).count());
        Await.until("nothing speaks of it", () -> !(peer.get("/findings") + peer.get("/sensors")).contains("Freezer 4"));
        assertContainedIn("Freezer* above -10", run(new AlarmCommand(), "list"));
        assertContainedIn("\"Freezer 5\" above -15", run(new AlarmCommand(), "list"));

        assertContainedIn("peer retire \"Freezer 4\" --undo", refusal(new HideCommand(), "Freezer 4", "--undo"));
        run(new HideCommand(), "Freezer 4", "--stop-recording");
        run(new RetireCommand(), "p4");
        assertContainedIn("\"stop_recording\":true", peer.get("/catalog"));
        assertEquals(2, run(new RetireCommand(), "Freezer 4", "--undo").lines().filter(line -> line.startsWith("Added the rule")).count());
        peer.record(List.of("DATA|p4|" + Instant.now() + "|-13||"));
        Await.until("its own rule rings", () -> peer.get("/findings").contains("Freezer 4 is at -13"));
    }

    @Test
    @Tag("long")
    void renamingASensorNamedAfterItsFirstProbeAlsoRenamesItsSecondProbe() throws Exception {
        run(new NameCommand(), "p4", "--undo");
        run(new NameCommand(), "p5", "p4");
        run(new NameCommand(), "p4", "Cold room");
        assertContainedIn("\"p5\":\"Cold room\"", peer.get("/alarms"));
    }

    @Test
    @Tag("long")
    void ruleIsListedAndRemovableUnderTheSensorsCurrentName() throws Exception {
        run(new AlarmCommand(), "add", "Freezer 4 above 0 for 20m");
        run(new AlarmCommand(), "add", "p5 temperature_c below -30");
        run(new NameCommand(), "p4", "The \"old\" one");
        assertContainedIn("1  \"The \"\"old\"\" one\" above 0 for 20m ", run(new AlarmCommand(), "list"));
        assertContainedIn("2  \"Freezer 5\" temperature_c below -30 ", run(new AlarmCommand(), "list"));
        assertContainedIn("\"rule\":\"p5 temperature_c below -30\"", peer.get("/alarms"));

        assertContainedIn("This rule already exists", run(new AlarmCommand(), "add", "\"Freezer 5\" below -30"));
        assertContainedIn("mean '\"Freezer 5\" temperature_c below -30'",
                refusal(new AlarmCommand(), "remove", "\"Freezer 5\" temperature_c below -31"));
        run(new AlarmCommand(), "remove", "\"Freezer 5\" below -30");
        run(new AlarmCommand(), "remove", "\"The \"\"old\"\" one\" above 0 for 20m");
        assertContainedIn("The group has no rules", run(new AlarmCommand(), "list"));
    }

    @Test
    @Tag("long")
    void monitoredSensorWithOnlyImportedReadingsIsShownAsSilent() throws Exception {
        Path file = Files.writeString(dir.resolve("logger.txt"), "time,temperature_c\n" + Instant.now().minusSeconds(600) + ",-20\n");
        run(new ImportCommand(), file.toString(), "--sensor", "logger");
        run(new AlarmCommand(), "add", "logger above -15");
        assertContainedIn("\"state\":\"silent\"", peer.get("/sensors?match=logger"));
        assertContainedIn("\"state\":\"no_rule\"", peer.get("/sensors?match=p5"));
    }

    @Test
    @Tag("long")
    void commandOutputRefersToSensorsByName() throws Exception {
        assertContainedIn("without a rule: Freezer 4, Freezer 5", run(new AlarmCommand(), "list"));
        assertContainedIn("  Freezer 4  ", run(new AlarmCommand(), "try", "* above -15"));
        run(new AlarmCommand(), "add", "* above -15");
        Await.until("it has rung", () -> peer.get("/alarms/history").contains("p4"));
        assertContainedIn("  Freezer 4  ", run(new AlarmCommand(), "history"));
        run(new AlarmCommand(), "snooze", "p5", "1h");
        assertContainedIn("snooze \\\"Freezer 5\\\" 0", peer.get("/findings"));
        Await.until("its host is known", () -> peer.get("/sensors?match=p4").contains("\"host\":\"a\""));
        assertContainedIn("id p4, host ", run(new StatusCommand()));
        assertContainedIn("Freezer 5 is hidden", run(new HideCommand(), "p5"));
        assertContainedIn("currently hidden: Freezer 5", refusal(new HideCommand(), "Freezer 4", "--undo"));
    }

    @Test
    @Tag("long")
    void importAcceptsASensorNameUnlessItHasSeveralIds() throws Exception {
        String file = Files.writeString(dir.resolve("logger.csv"), "time,temperature_c\n2025-03-01T00:00:00Z,-18.25\n").toString();
        assertContainedIn("did you mean 'Freezer 4'?", refusal(new ImportCommand(), file, "--sensor", "Frezer 4"));
        assertContainedIn("Freezer 4 (p4)", run(new ImportCommand(), file, "--sensor", "Freezer 4"));
        assertContainedIn("-18.25", peer.get("/export?sensor=p4"));
        assertContainedIn("Freezer 4 (p4)", run(new ImportCommand(), "--list"));

        run(new NameCommand(), "p5", "Freezer 4");
        assertContainedIn("p4 or p5", refusal(new ImportCommand(), file, "--sensor", "Freezer 4"));
        assertThat(peer.get("/readings?since=2025-03-01")).doesNotMatch("(?s).*-18\\.25.*-18\\.25.*");
    }
}
