package sensornet.process.sensors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.base.json.JsonReader;
import sensornet.process.Await;
import sensornet.process.DevicePort;
import sensornet.process.Jar;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** A rule monitors each of the fields that compete for the temperature column, whichever of them came first. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs broadcast on loopback")
class RivalFieldsIT {
    private static final String COLD = "{\"freezer_temp\":-19.5}";
    private static final String THAWED = "{\"freezer_temp\":-3.5}";

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void ruleAlsoMonitorsASecondTemperatureFieldThatAppearsAfterARestart() throws IOException {
        DevicePort port = start();
        send(port, "frame", "Box temp: 16.5 C");
        addRule(port, "frame below 0");
        port.peer().terminate();
        assertEquals(0, port.peer().exitCode());

        DevicePort again = start();
        send(again, "frame", "Bed temp: 2.5 C");
        send(again, "frame", "Box temp: 16 C");
        send(again, "frame", "Bed temp: -2.5 C");
        awaitAlarms(again, "frame");
        String column = PeerHttp.get(again.peer(), "/readings?sensor=frame&quantity=temperature_c");
        assertTrue(column.contains("16.5"), column);
        assertFalse(column.matches("(?s).*\\D2\\.5.*"), "the column is the box's: " + column); // not the seconds of a time, as in 12.5
        again.peer().awaitLogged("has the same claim to temperature_c");
        List<String> said = Stream.of("frame above 40", "frame box_temp_c above 50").map(rule -> Jar.run("alarm", "add", rule, "--peer",
                again.peer().httpAddress(), "--data-dir", again.peer().dataDir().toString()).out()).toList();
        assertTrue(said.get(0).contains("bed_temp") && !said.get(0).contains("does not monitor"), said.get(0));
        assertTrue(said.get(1).contains("not monitor the temperature 'bed_temp")
                && !said.get(1).contains("the temperature of"), said.get(1));
    }

    @Test
    void ruleStillMonitorsAFieldDisplacedFromTheMainTemperatureColumn() throws IOException {
        DevicePort port = start();
        send(port, "fz1", COLD);
        addRule(port, "fz* above -15");
        send(port, "fz1", "{\"temp\":-22}");
        send(port, "fz1", THAWED);
        awaitAlarms(port, "fz1");
    }

    private DevicePort start() throws IOException {
        return DevicePort.start(peers, "a", peers.dir().resolve("data"), PeerProcess.Launch.PLAIN, peers.broadcastPort());
    }

    private static void send(DevicePort port, String sensor, String body) {
        Peers.awaitOneGroup(List.of(port.peer()));
        assertEquals(200, port.post("/in/" + sensor, body));
    }

    private static void addRule(DevicePort port, String rule) {
        Await.until("it takes the rule", () -> Jar.run("alarm", "add", rule, "--peer", port.peer().httpAddress(), "--data-dir",
                port.peer().dataDir().toString()).code() == 0);
    }

    private static void awaitAlarms(DevicePort port, String... sensors) {
        Await.until("just " + List.of(sensors) + " ring", () -> {
            Map<?, ?> board = (Map<?, ?>) JsonReader.read(PeerHttp.get(port.peer(), "/alarms").substring("200 ".length()));
            return ((List<?>) board.get("alarms")).stream().map(alarm -> (Map<?, ?>) alarm)
                    .filter(alarm -> "limit".equals(alarm.get("kind"))).map(alarm -> "" + alarm.get("sensor")).sorted().toList()
                    .equals(List.of(sensors));
        });
    }
}
