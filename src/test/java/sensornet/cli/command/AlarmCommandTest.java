package sensornet.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.InProcessPeer;
import sensornet.cli.Subcommand;
import sensornet.cli.Subcommands;
import sensornet.cli.UsageException;
import sensornet.json.JsonReader;
import sensornet.notify.StandIn;
import sensornet.process.Await;

/** The commands and routes against a whole peer. */
class AlarmCommandTest {
    @TempDir
    Path dir;
    private InProcessPeer peer;
    private int code;

    private String run(Subcommand command, String... words) throws IOException, UsageException {
        List<String> args = new ArrayList<>(List.of(words));
        args.addAll(List.of("--peer", "127.0.0.1:" + peer.httpPort()));
        if (!(command instanceof StatusCommand)) {
            args.addAll(List.of("--data-dir", dir.resolve("data").toString()));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        code = Subcommands.execute(command, args, out, out);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private String alarm(String... words) throws IOException, UsageException {
        return run(new AlarmCommand(), words);
    }

    private static void assertContains(String text, String... parts) {
        List.of(parts).forEach(part -> assertTrue(text.contains(part), part + " in " + text));
    }

    private void reports(double value) throws IOException {
        peer.record(List.of("{\"sensor\":\"f\",\"time\":\"" + Instant.now() + "\",\"temperature\":" + value + "}"));
    }

    private void reports(String sensor, double celsius) throws IOException {
        peer.record(List.of("{\"sensor\":\"" + sensor + "\",\"temperature\":" + celsius + ",\"humidity\":90}"));
    }

    @Test
    @Tag("long")
    void celsiusRuleIsListedWithItsUnitAfterSwitchingToFahrenheit() throws IOException, UsageException {
        try (InProcessPeer started = InProcessPeer.ready(dir)) {
            peer = started;
            reports(-20);
            alarm("add", "a-f above -15");
            run(new SetCommand(), "unit", "F");
            assertContains(alarm("list"), "a-f above -15C");
            alarm("remove", "a-f above -15C");
            assertContains(alarm("list"), "no rules");
        }
    }

    @Test
    void ruleByNameSurvivesARenameUntilAnotherSensorTakesTheName() throws IOException, UsageException {
        try (StandIn webhook = new StandIn(); InProcessPeer started = InProcessPeer.ready(dir, "--notify", "http://" + webhook.address())) {
            peer = started;
            reports("old", 4);
            reports("new", 5);
            reports("other", 5);
            run(new NameCommand(), "a-old", "Cold room");
            run(new NameCommand(), "a-new", "Cold room");
            alarm("add", "\"Cold room\" dew_point_c above 10");
            reports("new", 20);
            Await.until("the alarm", () -> webhook.requests().size() == 1);
            assertContains(webhook.last().body(), "\"sensor\":\"a-new\"", "Cold room (dew point) is at 18.3");

            run(new NameCommand(), "Cold room", "Cellar");
            assertContains(alarm("list"), "ALARM: Cellar (dew point)");
            assertContains(alarm("ack", "Cellar"), "Acknowledged: Cellar");
            run(new NameCommand(), "a-other", "Cold room");
            Await.until("the end", () -> webhook.requests().size() == 2);
            assertContains(webhook.last().body(), "its rule does not name it any more");
        }
    }

    @Test
    @Tag("long")
    void alarmIsRaisedAcknowledgedClearedAndThenListedInTheHistory() throws IOException, UsageException {
        try (StandIn webhook = new StandIn(); InProcessPeer started = InProcessPeer.ready(dir, "--notify",
                "ops=http://" + webhook.address())) {
            peer = started;
            reports(-20);
            assertContains(assertThrows(UsageException.class, () -> alarm("add", "a-g above -15")).getMessage(), "did you mean a-f?");
            assertContains(assertThrows(UsageException.class, () -> alarm("try", "a-g above -15")).getMessage(), "did you mean a-f?");
            assertEquals("Alarm when a-f is above -15 °C.\nMonitoring the temperature of a-f (now -20 °C)."
                    + "\nWarning: no host has --keep-data, so a power failure erases this rule.\n",
                    alarm("add", "a-f", "above", "-15"));
            reports(-12.5);
            Await.until("the message", () -> !webhook.requests().isEmpty());
            Map<?, ?> message = (Map<?, ?>) JsonReader.read(webhook.last().body());
            assertContains(peer.get("/alarms"), "\"rules\":[{\"rule\":\"a-f above -15\"", "\"alarm\":\"" + message.get("alarm"),
                    "\"sensor\":\"a-f\"",
                    "\"state\":\"raised\"", "\"since\":\"" + message.get("since"));
            assertContains(peer.get("/alarms/limits?sensor=a-f"), "\"low\":null,\"high\":-15");
            assertContains(peer.get("/metrics"), "sensornet_alarms_raised 1.0", "sensor_id=\"a-f\",state=\"raised\"} 1.0");
            assertContains(run(new StatusCommand()), "ALARM: a-f is at -12.5 °C", "only a has channel ops");
            assertEquals(3, code);

            alarm("ack", "a-f", "--comment", "@|red \u001b[2J|@");
            assertContains(run(new StatusCommand()), "acknowledged by", "@|red  [2J|@");
            assertEquals(0, code);
            alarm("snooze", "a-f", "2h");
            assertContains(alarm("list"), "1  a-f above -15", "snoozed: a-f until");
            assertContains(alarm("try", "a-f above -13"), "would have raised an alarm 1 time in 2 readings");
            assertContains(alarm("try", "a-f above -13", "--since", "2020-01-01"), "would have raised an alarm 1 time");
            assertContains(alarm("suggest"), "a-f has too little history");
            reports("fridge", 24);
            assertContains(alarm("list"), "0 within limits, 1 without a rule: a-fridge");
            assertContains(alarm("edit", "1", "a-f above -14"), "Alarm when a-f is above -14 °C.");
            Await.until("it goes on", () -> peer.get("/alarms").contains(message.get("alarm") + "\",\"rule\":\"a-f above -14"));
            assertContains(alarm("test"), "ops      sent");
            assertContains(run(new RetireCommand(), "a"), "Retired");
            assertContains(peer.get("/alarms"), "\"retired\":[\"a\"]");

            alarm("remove", "1");
            Await.until("the end", () -> peer.get("/alarms/history").contains("its rule was removed"));
            assertContains(alarm("history"), "cleared", "-12.5 °C", "@|red");
            webhook.answer(404, "");
            assertThrows(IOException.class, () -> alarm("test"));
        }
    }
}
