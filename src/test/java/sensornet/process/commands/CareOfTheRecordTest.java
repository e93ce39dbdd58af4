package sensornet.process.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sensornet.FullTier;
import sensornet.InProcessPeer;
import sensornet.cli.PeerCommand;
import sensornet.process.Await;

/** The commands {@code name}, {@code note} and {@code hide}, and what the routes then show. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh and tail")
@FullTier
class CareOfTheRecordTest {
    private static final String DAY = "&from=2026-03-01&to=2026-03-02&points=1";

    @TempDir
    Path dir;

    private InProcessPeer peer;

    @BeforeEach
    void start() throws IOException {
        peer = InProcessPeer.ready(dir);
        peer.record(List.of("old,2026-03-01T10:00:00Z,10,,", "old,2026-03-01T11:00:00Z,99,,", "new,2026-03-01T12:00:00Z,20,50,"));
    }

    @AfterEach
    void stop() {
        peer.close();
    }

    /** Its exit code and what it prints. */
    private String run(String... words) {
        return runAt(dir, words);
    }

    private static String runAt(Path dir, String... words) {
        List<String> args = new ArrayList<>(List.of(words));
        args.addAll(List.of("--data-dir", dir.resolve("data").toString()));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        int code = new PeerCommand(config -> 0, print, print).execute(args, Map.of());
        return code + " " + out.toString(StandardCharsets.UTF_8).strip();
    }

    private String day(String quantity) {
        return peer.get("/query?sensor=new&format=csv&quantity=" + quantity + DAY).lines().skip(1).findFirst().orElseThrow();
    }

    @Test
    void idsWithTheSameNameShareOneHistoryThatOmitsExcludedPeriods() {
        assertEquals("0 old is now called Freezer <1>", run("name", "old", "Freezer <1>"));
        assertThat(run("name", "new", "Freezer <1>")).startsWith("0 ");
        assertThat(peer.get("/sensors?match=freezer")).matches("200 \\{\"matching\":1,.*\"id\":\"new\".*\"ids\":\\[\"old\",\"new\"].*");
        assertEquals("2026-03-01T00:00:00Z,3,43,10,99", day("temperature_c"));

        assertThat(run("note", "Freezer <1>", "on the bench", "--from", "2026-03-01T11:00Z", "--to", "2026-03-01T12:00Z", "--exclude"))
                .matches("0 Noted on Freezer <1> from . Mar 2026 ..:.. .*");
        assertEquals("2026-03-01T00:00:00Z,2,15,10,20", day("temperature_c"));
        assertEquals("2026-03-01T00:00:00Z,1,9.26,9.26,9.26", day("dew_point_c"));
        assertThat(peer.get("/history?sensor=new" + DAY)).contains("\"text\":\"on the bench\",\"exclude\":true");
        assertTrue(peer.get("/readings").contains(",old,99,"), "rows never change");

        assertThat(run("note", "new", "on the bench", "--undo")).startsWith("0 Removed");
        assertEquals("2026-03-01T00:00:00Z,3,43,10,99", day("temperature_c"));
        assertEquals("2 peer: there is no sensor 'freezer 1': did you mean 'Freezer <1>'? Try --help", run("name", "freezer 1", "x"));
    }

    @Test
    void chartOfAMovedProbeOmitsItsFormerSensorsReadingsEvenIfTheRangeEndsBeforeTheMove() {
        run("name", "old", "Freezer 3");
        assertThat(peer.get("/history?sensor=old" + DAY)).contains("\"count\":2");
        assertThat(run("name", "Freezer 3", "Freezer 9", "--from-now")).startsWith("0 ");
        assertThat(peer.get("/history?sensor=old" + DAY)).startsWith("200 ").doesNotContain("\"count\":2");
        assertThat(peer.get("/history?alone&sensor=old" + DAY)).startsWith("200 ").doesNotContain("\"count\":2");
        assertThat(peer.get("/query?sensor=old" + DAY)).as("a program still finds them by the id").contains("\"count\":2");
    }

    private String placeOf(String sensor) {
        return peer.get("/sensors?match=" + sensor).replaceFirst("(?s).*\"place\":\"?([^\",]*).*", "$1");
    }

    @Test
    void latestPlaceAssignmentWinsAndSurvivesRenameAndProbeReplacement() {
        assertEquals("null", placeOf("old"));
        assertEquals("0 * is in Room 2.14: new, old", run("place", "*", "Room 2.14"));
        assertEquals("0 old is in Basement", run("place", "old", "Basement"));
        assertEquals(List.of("Basement", "Room 2.14"), List.of(placeOf("old"), placeOf("new")));
        run("name", "old", "Freezer");
        run("name", "new", "Freezer");
        assertEquals("Basement", placeOf("basem"));
        run("place", "Freezer", "Basement", "--undo");
        assertEquals("Room 2.14", placeOf("Freezer"));
        assertEquals("0 Freezer has no place", run("place", "Freezer", "--undo"));
        assertEquals("null", placeOf("Freezer"));
        assertThat(run("place", "Frezer", "Hall")).startsWith("2 peer: there is no sensor 'Frezer': did you mean");
        assertThat(run("place", "Freezer")).startsWith("2 peer: the place is empty");
    }

    private String instructionOf(String sensor) {
        return peer.get("/sensors?match=" + sensor).replaceFirst("(?s).*\"instruction\":\"?([^\",]*).*", "$1");
    }

    @Test
    void instructionIsSetPerSensorOrPatternAndListedUnderTheOpenAlarm() throws IOException {
        run("place", "old", "Basement");
        assertEquals("0 Alarms of * end with 'Call Anna.': new, old", run("instruct", "*", "Call\nAnna."));
        assertEquals("0 Alarms of old end with '{name} $1'", run("instruct", "old", "{name} $1"));
        run("name", "old", "Freezer");
        assertEquals(List.of("{name} $1", "Call Anna."), List.of(instructionOf("Freezer"), instructionOf("new")));
        assertEquals("0 The \"What to do\" text for Freezer is removed", run("instruct", "Freezer", "--undo"));
        assertEquals("Call Anna.", instructionOf("Freezer"));
        assertEquals("0 Alarms of Freezer include no instructions", run("instruct", "Freezer", "--undo"));
        assertEquals(List.of("null", "Basement"), List.of(instructionOf("Freezer"), placeOf("Freezer")));

        assertThat(run("instruct", "new", "ä".repeat(201))).startsWith("2 peer: the text has 201 characters: shorten it to 200");
        assertThat(run("instruct", "new")).startsWith("2 peer: the text is empty");
        assertThat(run("instruct", "Frezer", "Run")).startsWith("2 peer: there is no sensor 'Frezer': did you mean");

        peer.record(List.of("hot," + Instant.now() + ",-20,,"));
        run("alarm", "add", "hot above -15");
        peer.record(List.of("hot," + Instant.now() + ",-5,,"));
        Await.until("the alarm says what to do", () -> run("alarm", "list").contains("\n    What to do: Call Anna."));
    }

    @Test
    void setCommandChangesAndResetsTheUnitAndTitleAndRejectsInvalidValues() {
        assertEquals("0 Temperatures are shown in °F", run("set", "unit", "f"));
        assertEquals("0 The title is -80 store", run("set", "title", "-80\nstore"));
        assertThat(run("set", "unit", "K")).startsWith("2 peer: temperatures cannot be shown in 'K'");
        assertThat(run("set", "colour", "red")).startsWith("2 peer: there is no setting 'colour'");
        assertThat(run("set", "title", "x".repeat(101))).startsWith("2 peer: the title has 101 characters");
        assertThat(peer.get("/catalog?brief")).contains("\"unit\":\"F\",\"title\":\"-80 store\"");
        run("set", "unit", "--undo");
        run("set", "title", "--undo");
        assertThat(peer.get("/catalog?brief")).contains("\"unit\":\"C\",\"title\":\"\"");
    }

    @Test
    void hiddenSensorIsListedOnlyOnRequestAndStopRecordingCountsDroppedReadings() throws IOException {
        assertEquals("0 o* is hidden and no longer recorded: old", run("hide", "o*", "--stop-recording"));
        assertThat(peer.get("/sensors")).doesNotContain("\"old\"");
        assertThat(peer.get("/status")).doesNotContain("\"old\"");
        assertThat(peer.get("/sensors?hidden")).contains("\"name\":\"old\",\"hidden\":true");
        peer.offer(List.of("other,2026-03-01T13:00:00Z,1,,", "new,2026-03-01T13:00:00Z,21,,"));
        Await.until("the second is recorded", () -> peer.get("/readings?from=4").contains(",new,21,"));
        Await.until("the first is counted", () -> peer.get("/status").contains("\"readings_of_stopped_sensors\":1"));
        assertThat(peer.get("/readings")).doesNotContain("other");
        assertThat(run("hide", "o*", "--undo")).startsWith("0 ");
        assertThat(peer.get("/sensors")).contains("\"old\"");
    }

    @Test
    void renameOrHideThatLeavesASensorUnmonitoredPrintsAWarning() {
        run("name", "new", "Freezer 1");
        assertThat(run("alarm", "add", "Freezer* above 30")).startsWith("0 ");
        assertEquals("0 Freezer 1 is now called Freezer 2", run("name", "new", "Freezer 2"));
        assertEquals("0 Freezer 2 is now called Seeds\nWarning: the rule 'Freezer* above 30' no longer monitors Seeds."
                + "\nWarning: no longer monitored: host a.", run("name", "new", "Seeds"));
        run("name", "new", "Freezer 2");
        assertThat(run("hide", "n*")).contains("\nWarning: the rule 'Freezer* above 30' no longer monitors Freezer 2.");
        run("hide", "n*", "--undo");
        assertThat(run("name", "new", "--undo")).contains("no longer monitors new.");

        run("alarm", "add", "new below 0");
        assertThat(run("hide", "new", "--stop-recording"))
                .endsWith("\nWarning: the rule 'new below 0' will report new as silent: remove the rule.");
        assertEquals("0 new is hidden, but its readings are recorded again", run("hide", "new"));
        assertEquals("0 new is shown again", run("hide", "new", "--undo"));
    }

    @Test
    void ruleIsShownWithTheCurrentNameOfItsSensor() {
        run("name", "new", "Freezer 1");
        run("alarm", "add", "\"Freezer 1\" above 30");
        run("name", "new", "Seeds");
        run("alarm", "add", "new below 0");
        run("alarm", "snooze", "Seeds", "1h");
        String board = peer.get("/alarms");
        assertTrue(board.contains("Alarm when Seeds is above 30") && board.contains("Alarm when Seeds is below 0"), board);
        String list = run("alarm", "list", "--peer", "127.0.0.1:" + peer.httpPort());
        assertTrue(list.matches("(?s).* Seeds above 30 +1 .*snoozed: Seeds .*"), list);
    }

    @Test
    void sensorNameMayBeginWithAMinusButAMisspeltOptionIsRejected() {
        assertEquals("0 new is now called -80 freezer", run("name", "new", "-80 freezer"));
        assertThat(run("note", "-80 freezer", "-60 after defrost")).endsWith(": -60 after defrost");
        assertThat(run("alarm", "add", "-80*", "outside", "-85..90")).startsWith("0 ");
        assertThat(run("alarm", "snooze", "-80 freezer", "1h")).startsWith("0 ");
        assertThat(run("hide", "-80 freezer")).startsWith("0 ");
        assertThat(run("name", "-80 freezer", "--udno")).startsWith("2 ");
        assertThat(run("name", "new", "-u")).startsWith("2 ");
    }

    @Test
    void newIdEqualToASensorsNameContinuesThatSensorsHistory() throws IOException {
        run("name", "old", "fridge");
        peer.record(List.of("fridge,2026-03-01T13:00:00Z,5,,"));
        Await.until("it is listed", () -> peer.get("/sensors?match=fridge").contains("\"id\":\"fridge\""));
        assertThat(peer.get("/sensors?match=fridge")).startsWith("200 {\"matching\":1,");
        String table = peer.get("/export?format=csv");
        assertEquals(1, table.split("fridge temperature", -1).length - 1, table);
        assertTrue(table.contains("T10:00:00.000Z,10") && table.contains("T13:00:00.000Z,5"), table);
    }

    @Test
    void calibrationAppliesToTheCurrentProbeAndAnOffsetRequiresATemperature() throws IOException {
        run("calibrate", "old", "--due", "2020-01-01");
        peer.record(List.of("new,2026-03-01T15:00:00Z,20,50,", "damp,2026-03-01T15:00:00Z,,50,"));
        Await.until("it is overdue", () -> peer.get("/findings").contains("calibration_overdue"));
        run("name", "new", "old");

        assertThat(run("calibrate", "old", "--offset", "1")).startsWith("0 old (new) is calibrated");
        Await.until("a replaced probe is not due", () -> !peer.get("/findings").contains("calibration_overdue"));
        assertThat(run("calibrate", "damp", "--offset", "1")).contains("an offset corrects one temperature");
        assertThat(run("calibrate", "damp", "--certificate", "K-1")).startsWith("0 ");
    }

    @Test
    void sensorNameWithACombiningAccentIsAcceptedInRulesSnoozesAndExports() {
        run("name", "new", "Ku\u0308hler");
        assertThat(run("alarm", "add", "\"Ku\u0308hler\" above 30")).startsWith("0 ");
        assertThat(run("alarm", "snooze", "Ku\u0308hler", "1h")).startsWith("0 ");
        String table = peer.get("/export?format=csv&sensor=Ku%CC%88hler");
        assertTrue(table.startsWith("200 "), table);
    }

    @Test
    void metricsOmitTheValueOfAHiddenOrReplacedProbeAndDoNotFlagItAsQuiet() throws IOException {
        peer.record(List.of("old,2026-03-01T11:01:00Z,9,,", "old,2026-03-01T11:02:00Z,9,,"));
        Await.until("it is quiet", () -> peer.get("/metrics").contains("sensornet_sensor_quiet{sensor_id=\"old\"} 1"));
        run("hide", "old");
        assertThat(peer.get("/metrics")).contains("sensornet_sensor_quiet{sensor_id=\"old\"} 0");
        assertFalse(peer.get("/metrics").contains("celsius{sensor_id=\"old\"}"), "its last value would be drawn for ever");
        run("hide", "old", "--undo");
        assertThat(peer.get("/metrics")).contains("celsius{sensor_id=\"old\"} 9");
        run("name", "new", "old");
        assertThat(peer.get("/metrics")).doesNotContain("celsius{sensor_id=\"old\"}");
        assertThat(peer.get("/metrics")).contains("sensornet_sensor_quiet{sensor_id=\"old\"} 0");
    }

    @Test
    void sensorThatNeverReportedAValueCanBeHiddenByPattern() throws IOException {
        try (InProcessPeer other = InProcessPeer.ready(Files.createDirectory(dir.resolve("other")), "--sensor", "junk=exec:false")) {
            Await.until("it is silent", () -> other.get("/status").contains("\"silent_sensors\":[{"));
            assertThat(runAt(dir.resolve("other"), "hide", "junk")).contains("write 'junk*'");
            assertThat(runAt(dir.resolve("other"), "hide", "junk*")).startsWith("0 ");
            assertThat(other.get("/status")).contains("\"silent_sensors\":[]");
            assertThat(other.get("/metrics")).doesNotContain("sensor_id=\"junk\"");
        }
    }
}
