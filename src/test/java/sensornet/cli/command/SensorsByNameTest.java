package sensornet.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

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
import sensornet.cli.Subcommands;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;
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
        assertThat(run(new TailCommand(), "--sensor", "fridge")).contains("no sensor has the id or name 'fridge' so far");
        assertThat(run(new TailCommand(), "--sensor", "f1")).doesNotContain("no sensor");
        assertThat(refusal(new TailCommand(), "--sensor", "Cold room")).contains("'peer status' lists the sensors", "'peer export'");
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
        assertThat(refusal(new RetireCommand(), "Frezer 4")).contains("did you mean \"Freezer 4\"?");
        assertThat(refusal(new RetireCommand(), "Freezer*")).contains("give its name, not a pattern");
        assertThat(refusal(new RetireCommand(), "Freezer 4", "--undo")).contains("is not retired");

        assertEquals(2, run(new RetireCommand(), "Freezer 4").lines().filter(line -> line.startsWith("Removed the rule")).count());
        Await.until("nothing speaks of it", () -> !(peer.get("/findings") + peer.get("/sensors")).contains("Freezer 4"));
        assertThat(run(new AlarmCommand(), "list")).contains("Freezer* above -10");
        assertThat(run(new AlarmCommand(), "list")).contains("\"Freezer 5\" above -15");

        assertThat(refusal(new HideCommand(), "Freezer 4", "--undo")).contains("peer retire \"Freezer 4\" --undo");
        run(new HideCommand(), "Freezer 4", "--stop-recording");
        run(new RetireCommand(), "p4");
        assertThat(peer.get("/catalog")).contains("\"stop_recording\":true");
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
        assertThat(peer.get("/alarms")).contains("\"p5\":\"Cold room\"");
    }

    @Test
    @Tag("long")
    void ruleIsListedAndRemovableUnderTheSensorsCurrentName() throws Exception {
        run(new AlarmCommand(), "add", "Freezer 4 above 0 for 20m");
        run(new AlarmCommand(), "add", "p5 temperature_c below -30");
        run(new NameCommand(), "p4", "The \"old\" one");
        assertThat(run(new AlarmCommand(), "list")).contains("1  \"The \"\"old\"\" one\" above 0 for 20m ");
        assertThat(run(new AlarmCommand(), "list")).contains("2  \"Freezer 5\" temperature_c below -30 ");
        assertThat(peer.get("/alarms")).contains("\"rule\":\"p5 temperature_c below -30\"");

        assertThat(run(new AlarmCommand(), "add", "\"Freezer 5\" below -30")).contains("This rule already exists");
        assertThat(refusal(new AlarmCommand(), "remove", "\"Freezer 5\" temperature_c below -31"))
                .contains("mean '\"Freezer 5\" temperature_c below -30'");
        run(new AlarmCommand(), "remove", "\"Freezer 5\" below -30");
        run(new AlarmCommand(), "remove", "\"The \"\"old\"\" one\" above 0 for 20m");
        assertThat(run(new AlarmCommand(), "list")).contains("The group has no rules");
    }

    @Test
    @Tag("long")
    void monitoredSensorWithOnlyImportedReadingsIsShownAsSilent() throws Exception {
        Path file = Files.writeString(dir.resolve("logger.txt"), "time,temperature_c\n" + Instant.now().minusSeconds(600) + ",-20\n");
        run(new ImportCommand(), file.toString(), "--sensor", "logger");
        run(new AlarmCommand(), "add", "logger above -15");
        assertThat(peer.get("/sensors?match=logger")).contains("\"state\":\"silent\"");
        assertThat(peer.get("/sensors?match=p5")).contains("\"state\":\"no_rule\"");
    }

    @Test
    @Tag("long")
    void commandOutputRefersToSensorsByName() throws Exception {
        assertThat(run(new AlarmCommand(), "list")).contains("without a rule: Freezer 4, Freezer 5");
        assertThat(run(new AlarmCommand(), "try", "* above -15")).contains("  Freezer 4  ");
        run(new AlarmCommand(), "add", "* above -15");
        Await.until("the alarm is raised", () -> peer.get("/alarms/history").contains("\"state\":\"raised\""));
        assertThat(run(new AlarmCommand(), "history")).contains("  Freezer 4  ");
        run(new AlarmCommand(), "snooze", "p5", "1h");
        assertThat(peer.get("/findings")).contains("snooze \\\"Freezer 5\\\" 0");
        Await.until("its host is known", () -> peer.get("/sensors?match=p4").contains("\"host\":\"a\""));
        assertThat(run(new StatusCommand())).contains("id p4, host ");
        assertThat(run(new HideCommand(), "p5")).contains("Freezer 5 is hidden");
        assertThat(refusal(new HideCommand(), "Freezer 4", "--undo")).contains("currently hidden: Freezer 5");
    }

    @Test
    @Tag("long")
    void importAcceptsASensorNameUnlessItHasSeveralIds() throws Exception {
        String file = Files.writeString(dir.resolve("logger.csv"), "time,temperature_c\n2025-03-01T00:00:00Z,-18.25\n").toString();
        assertThat(refusal(new ImportCommand(), file, "--sensor", "Frezer 4")).contains("did you mean 'Freezer 4'?");
        assertThat(run(new ImportCommand(), file, "--sensor", "Freezer 4")).contains("Freezer 4 (p4)");
        assertThat(peer.get("/export?sensor=p4")).contains("-18.25");
        assertThat(run(new ImportCommand(), "--list")).contains("Freezer 4 (p4)");

        run(new NameCommand(), "p5", "Freezer 4");
        assertThat(refusal(new ImportCommand(), file, "--sensor", "Freezer 4")).contains("p4 or p5");
        assertThat(peer.get("/readings?since=2025-03-01")).doesNotMatch("(?s).*-18\\.25.*-18\\.25.*");
    }
}
