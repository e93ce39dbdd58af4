package sensornet.process.integrations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.base.json.JsonReader;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Streams;
import sensornet.sensor.Mosquitto;

/** {@code bridge mqtt} with a real broker. */
class MqttBridgeIT {
    private static final String JAR = "peer-bridges.jar";

    @RegisterExtension
    final Peers peers = new Peers();
    private final List<Process> started = new ArrayList<>();
    private Mosquitto broker;

    @AfterEach
    void stop() {
        started.forEach(Process::destroyForcibly);
        if (broker != null) {
            broker.close();
        }
    }

    private String[] options(String... more) {
        return Stream.concat(Stream.of("bridge", "mqtt", "--broker", "127.0.0.1:" + broker.port(), "--broadcast-port", "" + peers.broadcastPort()),
                Arrays.stream(more)).toArray(String[]::new);
    }

    private Process bridge() {
        Process bridge = Jar.startOf(JAR, options());
        started.add(bridge);
        return bridge;
    }

    private List<String> subscribed(String name) {
        try {
            List<String> lines = Files.readAllLines(peers.dir().resolve(name));
            return lines.stream().filter(line -> line.contains("}")).toList(); // the last one may be half written
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void awaitRows(PeerProcess peer, int rows) {
        Path csv = peer.dataDir().resolve(peer.id()).resolve("attic.csv");
        Await.until(csv + " has " + rows + " rows", () -> {
            try {
                return Files.exists(csv) && Files.readAllLines(csv).size() == rows + 1;
            } catch (IOException e) {
                return false;
            }
        });
    }

    private int distinct() {
        return new LinkedHashSet<>(subscribed("stream")).size();
    }

    private void awaitMore(int readings) {
        int now = distinct();
        Await.until(readings + " more readings have come than " + now, () -> distinct() >= now + readings);
    }

    @Test
    void everyReadingArrivesInOrderWhileBridgesAndTheBrokerAreKilled() throws Exception {
        broker = new Mosquitto(peers.dir(), "allow_anonymous true", "persistence true", "persistence_location " + peers.dir() + "/",
                "autosave_on_changes true", "autosave_interval 100", "max_inflight_messages 0", "max_queued_messages 0");
        started.add(broker.subscribe(peers.dir().resolve("stream"), "-c", "-x", "3600", "-i", "reader", "-q", "1", "-t",
                "sensornet/sensors/readings/#", "-F", "%P %p"));
        List<PeerProcess> three = peers.startAll("a", "b", "c");
        Peers.awaitOneGroup(three);
        Streams streams = new Streams(three, 50);
        Process first = bridge();
        awaitMore(50);
        Process second = bridge();
        assertTrue(second.errorReader().readLine().contains("standing by: the bridge"));

        first.destroyForcibly();
        awaitMore(150);
        broker.kill9();
        broker.start();
        awaitMore(150);
        assertTrue(second.isAlive());

        int fed = streams.stop(three);
        Await.until("all " + fed + " readings have come, of which there are " + distinct(), () -> distinct() >= fed);
        Map<String, Long> last = new HashMap<>();
        Set<String> seen = new LinkedHashSet<>();
        for (String line : subscribed("stream")) {
            String[] identity = line.substring(0, line.indexOf(" {")).replaceAll("(origin|n):", "").split(" ");
            if (seen.add(identity[0] + " " + identity[1])) {
                assertEquals(last.getOrDefault(identity[0], 0L) + 1, Long.parseLong(identity[1]), "the next reading of " + identity[0]);
                last.put(identity[0], Long.parseLong(identity[1]));
            }
        }
        assertEquals(3, last.size(), last.toString());
        assertEquals(fed, seen.size());
        assertEquals(fed, distinct(), "each identity belongs to one reading");
    }

    @Test
    void onceSendsWhatIsNewAndHomeAssistantLearnsOfEachQuantity() throws Exception {
        broker = new Mosquitto(peers.dir(), "allow_anonymous true", "persistence false");
        PeerProcess peer = peers.start("a");
        peer.feed(List.of("DATA|attic|2026-01-01T00:00:00Z|20.50|40|1013|co2_ppm=612", "DATA|attic|2026-01-01T00:10:00Z|20.60|41|",
                "DATA|attic|2026-01-01T00:20:00Z|20.70|42||soil_moisture_pct=33"));
        awaitRows(peer, 3);
        started.add(broker.subscribe(peers.dir().resolve("stream"), "-t", "sensornet/sensors/readings/#", "-F", "%P %p"));
        Jar.Ended first = Jar.runOf(JAR, options("--once", "--discovery", "homeassistant"));
        assertEquals(new Jar.Ended(0, "", ""), first);
        peer.feed(List.of("DATA|attic|2026-01-01T00:30:00Z|20.80|43|"));
        awaitRows(peer, 4);
        Jar.Ended again = Jar.runOf(JAR, options("--once"));
        assertEquals(new Jar.Ended(0, "", ""), again);
        Await.until("four readings have come", () -> subscribed("stream").size() >= 4);
        assertEquals(List.of("1", "2", "3", "4"), subscribed("stream").stream().map(line -> line.replaceAll(".* n:(\\d+) .*", "$1")).toList());

        Process retained = broker.subscribe(peers.dir().resolve("retained"), "-t", "#", "--retained-only", "-W", "1", "-F", "%t %p");
        retained.waitFor();
        Map<String, String> kept = new TreeMap<>();
        subscribed("retained").forEach(line -> kept.put(line.substring(0, line.indexOf(' ')), line.substring(line.indexOf(' ') + 1)));
        assertEquals("{\"sequence\":4,\"timestamp\":\"2026-01-01T00:30:00Z\",\"sensor_id\":\"attic\",\"temperature_c\":20.80,\"humidity_pct\":43,"
                + "\"pressure_hpa\":1013,\"co2_ppm\":612,\"soil_moisture_pct\":33}", kept.get("sensornet/sensors/state/attic"));
        Map<String, String> found = new TreeMap<>();
        for (Map.Entry<String, String> each : kept.entrySet()) {
            if (each.getKey().startsWith("homeassistant/sensor/")) {
                Map<?, ?> entity = (Map<?, ?>) JsonReader.read(each.getValue());
                assertTrue(each.getKey().matches("homeassistant/sensor/[A-Za-z0-9_-]+/[a-z0-9_]+/config"), each.getKey());
                String quantity = each.getKey().split("/")[3];
                assertEquals("sensornet/sensors/current/attic/" + quantity, entity.get("state_topic"));
                assertEquals("sensornet/sensors/status", entity.get("availability_topic"));
                assertEquals(quantity.matches("temperature_c|humidity_pct") ? 3_600L : 86_400L, entity.get("expire_after"));
                found.put((String) entity.get("name"), entity.get("device_class") + " " + entity.get("unit_of_measurement"));
            }
        }
        assertEquals(Map.of("Temperature", "temperature \u00b0C", "Humidity", "humidity %", "Pressure", "atmospheric_pressure hPa",
                "CO2", "carbon_dioxide ppm", "Soil moisture", "moisture %"), found);
        assertTrue(kept.get("sensornet/sensors/status").startsWith("{\"state\":\"offline\""), kept::toString);
    }

    @Test
    void aBrokerThatRefusesIsOneLineAndExitCodeOne() throws Exception {
        broker = new Mosquitto(peers.dir(), "allow_anonymous false");
        PeerProcess peer = peers.start("a");
        Set<String> lines = new TreeSet<>();
        for (String address : List.of("127.0.0.1:" + broker.port(), peer.httpAddress())) {
            Jar.Ended ended = Jar.runOf(JAR, "bridge", "mqtt", "--broker", address, "--once", "--peer", peer.httpAddress());
            assertEquals(1, ended.code(), () -> address + ended.err());
            assertEquals(1, ended.err().lines().count(), ended.err());
            lines.add(ended.err().replaceAll("127\\.\\S+", "HOST").strip());
        }
        assertEquals(2, lines.size(), lines.toString());
    }
}
