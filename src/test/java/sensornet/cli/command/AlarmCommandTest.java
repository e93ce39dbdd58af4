package sensornet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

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
import sensornet.base.json.JsonReader;
import sensornet.cli.Subcommands;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;
import sensornet.monitor.notify.StandIn;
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
            assertThat(alarm("list")).contains("a-f above -15C");
            alarm("remove", "a-f above -15C");
            assertThat(alarm("list")).contains("no rules");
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
            assertThat(webhook.last().body()).contains("\"sensor\":\"a-new\"", "Cold room (dew point) is at 18.3");

            run(new NameCommand(), "Cold room", "Cellar");
            assertThat(alarm("list")).contains("ALARM: Cellar (dew point)");
            assertThat(alarm("ack", "Cellar")).contains("Acknowledged: Cellar");
            run(new NameCommand(), "a-other", "Cold room");
            Await.until("the end", () -> webhook.requests().size() == 2);
            assertThat(webhook.last().body()).contains("its rule does not name it any more");
        }
    }

    @Test
    @Tag("long")
    void alarmSubcommandsAndHttpRoutesReflectEachStepFromAddingARuleToRemovingIt() throws IOException, UsageException {
        try (StandIn webhook = new StandIn(); InProcessPeer started = InProcessPeer.ready(dir, "--notify",
                "ops=http://" + webhook.address())) {
            peer = started;
            reports(-20);
            assertThat(assertThrows(UsageException.class, () -> alarm("add", "a-g above -15")).getMessage()).contains("did you mean a-f?");
            assertThat(assertThrows(UsageException.class, () -> alarm("try", "a-g above -15")).getMessage()).contains("did you mean a-f?");
            assertEquals("Alarm when a-f is above -15 °C.\nMonitoring the temperature of a-f (now -20 °C).\n",
                    alarm("add", "a-f", "above", "-15"));
            reports(-12.5);
            Await.until("the message", () -> !webhook.requests().isEmpty());
            Map<?, ?> message = (Map<?, ?>) JsonReader.read(webhook.last().body());
            assertThat(peer.get("/alarms")).contains("\"rules\":[{\"rule\":\"a-f above -15\"", "\"alarm\":\"" + message.get("alarm"),
                    "\"sensor\":\"a-f\"", "\"state\":\"raised\"", "\"since\":\"" + message.get("since"));
            assertThat(peer.get("/alarms/limits?sensor=a-f")).contains("\"low\":null,\"high\":-15");
            assertThat(peer.get("/metrics")).contains("sensornet_alarms_raised 1.0", "sensor_id=\"a-f\",state=\"raised\"} 1.0");
            assertThat(run(new StatusCommand())).contains("ALARM: a-f is at -12.5 °C", "only a has channel ops");
            assertEquals(3, code);

            alarm("ack", "a-f", "--comment", "@|red \u001b[2J|@");
            assertThat(run(new StatusCommand())).contains("acknowledged by", "@|red  [2J|@");
            assertEquals(0, code);
            alarm("snooze", "a-f", "2h");
            assertThat(alarm("list")).contains("1  a-f above -15", "snoozed: a-f until");
            assertThat(alarm("try", "a-f above -13")).contains("would have raised an alarm 1 time in 2 readings");
            assertThat(alarm("try", "a-f above -13", "--since", "2020-01-01")).contains("would have raised an alarm 1 time");
            assertThat(alarm("suggest")).contains("a-f has too little history");
            reports("fridge", 24);
            assertThat(alarm("list")).contains("0 within limits, 1 without a rule: a-fridge");
            assertThat(alarm("edit", "1", "a-f above -14")).contains("Alarm when a-f is above -14 °C.");
            Await.until("it goes on", () -> peer.get("/alarms").contains(message.get("alarm") + "\",\"rule\":\"a-f above -14"));
            assertThat(alarm("test")).contains("ops      sent");
            assertThat(run(new RetireCommand(), "a")).contains("Retired");
            assertThat(peer.get("/alarms")).contains("\"retired\":[\"a\"]");

            alarm("remove", "1");
            Await.until("the end", () -> peer.get("/alarms/history").contains("its rule was removed"));
            assertThat(alarm("history")).contains("cleared", "-12.5 °C", "@|red");
            webhook.answer(404, "");
            assertThrows(IOException.class, () -> alarm("test"));
        }
    }
}
