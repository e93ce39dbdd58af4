package sensornet.bridge.mqtt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.bridge.mqtt.BridgeRig.awaitText;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.base.json.JsonReader;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.sensor.Eventually;

/** Tests the Home Assistant entities of a sensor with several probes, with a real peer and a real broker. */
class MqttProbesIT {
    private static final String OLD = "t/current/old/temperature_c";
    private static final String NEW = "t/current/new/temperature_c";

    @RegisterExtension
    final Peers peers = new Peers();
    @RegisterExtension
    final BridgeRig rig = new BridgeRig();
    /** The device name and state topic of each entity, keyed by discovery topic. */
    private final Map<String, String> entities = new ConcurrentHashMap<>();
    private final List<String> removed = new CopyOnWriteArrayList<>();
    private PeerProcess peer;

    @BeforeEach
    void startWithTwoUnnamedProbes() throws IOException {
        rig.broker(peers.dir());
        rig.client().subscribeUnacknowledged("homeassistant/#", this::discover);
        peer = peers.start("a");
        Peers.awaitOneGroup(List.of(peer));
        rig.start(peer.httpAddress(), "--discovery", "homeassistant");
        reportUntil(Set.of("old " + OLD, "new " + NEW), "old|-20", "new|-20");
    }

    private void discover(Publication message) {
        if (message.payload().isEmpty()) {
            removed.add(String.valueOf(entities.remove(message.topic())));
        } else if (JsonReader.read(message.payload()) instanceof Map<?, ?> config) {
            entities.put(message.topic(), ((Map<?, ?>) config.get("device")).get("name") + " " + config.get("state_topic"));
        }
    }

    /** Feeds one reading for each {@code ID|TEMPERATURE}, and waits for the probes' interval. */
    private void report(String... probes) {
        try {
            for (String probe : probes) {
                peer.feed(List.of("DATA|" + probe.replace("|", "|" + Instant.now() + "|") + "||"));
                LockSupport.parkNanos(100_000_000);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void reportUntil(Set<String> expected, String... probes) {
        Eventually.until(entities::toString, () -> {
            report(probes);
            return Set.copyOf(entities.values()).equals(expected);
        });
    }

    private void command(String... words) {
        Jar.Ended ended = peers.ask(peer, words);
        assertEquals(0, ended.code(), ended::err);
    }

    @Test
    void eachProbeOfAPairHasAnEntityUntilTheFirstOneStops() throws Exception {
        command("name", "old", "Freezer");
        command("name", "new", "Freezer");
        reportUntil(Set.of("Freezer " + OLD, "Freezer (new) " + NEW), "old|-20", "new|-20");
        List<String> first = rig.heard(OLD);
        List<String> second = rig.heard(NEW);
        report("old|-5", "new|-21", "old|-5", "new|-21", "old|-4");
        awaitText(first, "\"temperature_c\":-4");
        awaitText(second, "\"temperature_c\":-21");
        assertThat(first).noneMatch(value -> value.contains("\"temperature_c\":-21"));

        reportUntil(Set.of("Freezer " + OLD), "new|-22");
        awaitText(first, "\"temperature_c\":-22");
        assertThat(removed).noneMatch(entity -> entity.endsWith(OLD));
    }

    @Test
    void retiredProbeStaysOutOfTheEntityUntilItIsBackInService() throws Exception {
        command("name", "old", "Freezer");
        command("retire", "Freezer");
        reportUntil(Set.of("new " + NEW), "old|21", "new|-20");
        command("name", "new", "Freezer");
        reportUntil(Set.of("Freezer " + OLD), "old|21", "new|-20");
        List<String> values = rig.heard(OLD);
        report("old|22", "new|-21", "old|22", "new|-22");
        awaitText(values, "\"temperature_c\":-22");
        assertThat(values).noneMatch(value -> value.contains("\"temperature_c\":22"));

        command("name", "new", "Fridge");
        command("name", "old", "Fridge");
        reportUntil(Set.of("Fridge " + NEW, "Fridge (old) " + OLD), "old|4", "new|4");
    }

    @Test
    void unnamedProbeKeepsItsEntityWhenItIsReplaced() throws Exception {
        command("name", "new", "old");
        reportUntil(Set.of("old " + OLD), "new|-22");
        awaitText(rig.heard(OLD), "\"temperature_c\":-22");
        assertThat(removed).noneMatch(entity -> entity.endsWith(OLD));
    }
}
