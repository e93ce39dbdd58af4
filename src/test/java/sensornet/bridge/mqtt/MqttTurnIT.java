package sensornet.bridge.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.bridge.mqtt.BridgeRig.TOPICS;
import static sensornet.bridge.mqtt.BridgeRig.awaitText;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.bridge.common.BridgeStatus;
import sensornet.sensor.Eventually;
import sensornet.sensor.Mosquitto;

/** Which bridge sends, and from where, with a real broker that refuses, forgets and dies. */
class MqttTurnIT {
    @TempDir
    Path dir;
    @RegisterExtension
    final BridgeRig rig = new BridgeRig();

    private FakePeer peer(int readings) throws IOException {
        FakePeer peer = rig.peer();
        for (int n = 1; n <= readings; n++) {
            peer.add(Instant.parse("2026-01-01T00:00:00Z").plusSeconds(n), "attic", n + ",,");
        }
        return peer;
    }

    private void signOf(String bridge) throws IOException {
        MqttSession session = rig.client();
        session.send(Publication.retained(TOPICS.status(), new BridgeStatus(true, bridge, "2026-01-01T00:00:00Z", 0).json()));
        session.settle();
    }

    @Test
    void aUserWhoMayNotReadTheProgressSendsNothing() throws Exception {
        rig.broker(dir, "acl_file " + Files.writeString(dir.resolve("acl"), "topic write #\n"));
        String message = assertThrows(IOException.class, () -> rig.run(System.err, peer(1), "--once")).getMessage();
        assertTrue(message.contains("allow it to read and write t/#"), message);
    }

    @Test
    void aBrokerThatHasForgottenEverythingGetsTheProgressAndTheStatesAgain() throws Exception {
        Mosquitto broker = rig.broker(dir);
        rig.start(peer(2));
        awaitText(rig.heard(TOPICS.stateProgress()), "x-2"); // sent when the broker has acknowledged the progress
        broker.kill9();
        broker.start();
        List<String> readings = rig.heard(TOPICS.readings("attic"));
        awaitText(rig.heard(TOPICS.progress()), "a/1 2");
        awaitText(rig.heard(TOPICS.state("attic")), "\"temperature_c\":2");
        assertEquals(List.of(), readings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--from-end", "--rate=1000"})
    void standbyResumesAtTheLastProgressAfterTheBrokerHasLostIt(String option) throws Exception {
        Mosquitto broker = rig.broker(dir);
        FakePeer peer = peer(2);
        BridgeRig.Running active = rig.start(peer);
        awaitText(rig.heard(TOPICS.progress()), "a/1 2");
        BridgeRig.Running standby = rig.start(peer, option);
        Eventually.until(standby::said, () -> standby.said().contains("standing by"));
        broker.kill9();
        active.stop();
        peer.add(Instant.now(), "attic", "3,,");
        broker.start();
        List<String> readings = rig.heard(TOPICS.readings("attic"));
        awaitText(readings, "\"temperature_c\":3");
        assertEquals(1, readings.size(), readings::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--from-end", "--rate=1000"})
    void lateProgressMessageIsNotTakenForAFirstRun(String option) throws Exception {
        Mosquitto broker = rig.broker(dir);
        FakePeer peer = peer(2);
        rig.run(System.err, peer, "--once");
        List<String> readings = rig.heard(TOPICS.readings("attic"));
        peer.add(Instant.now(), "attic", "3,,");
        try (DelayingRelay relay = new DelayingRelay(broker.port(), "sensornet progress", 1_400)) {
            rig.run(System.err, relay.port(), peer.address(), "--once", option);
        }
        awaitText(readings, "\"temperature_c\":3");
        assertEquals(1, readings.size(), readings::toString);
    }

    @Test
    void standbySendsEverythingAgainAfterAUserHasClearedTheProgress() throws Exception {
        rig.broker(dir);
        FakePeer peer = peer(2);
        BridgeRig.Running active = rig.start(peer);
        awaitText(rig.heard(TOPICS.progress()), "a/1 2");
        BridgeRig.Running standby = rig.start(peer);
        Eventually.until(standby::said, () -> standby.said().contains("standing by"));
        List<String> readings = rig.heard(TOPICS.readings("attic"));
        MqttSession user = rig.client();
        user.send(Publication.retained(TOPICS.progress(), ""));
        user.settle();
        active.stop();
        Eventually.until(readings::toString, () -> readings.size() == 2);
    }

    @Test
    void aBridgeWhosePeerIsGoneLeavesTheReadingsToAnother() throws Exception {
        rig.broker(dir);
        List<String> readings = rig.heard(TOPICS.readings("attic"));
        FakePeer gone = peer(1);
        rig.start(gone);
        awaitText(rig.heard(TOPICS.progress()), "a/1 1");
        BridgeRig.Running second = rig.start(peer(2));
        Eventually.until("another bridge", () -> second.said().contains("standing by"));
        gone.stop();
        Eventually.until(second::said, () -> readings.size() == 2);
    }

    @Test
    void theSignOfABridgeThatDiedWithTheBrokerStopsNobody() throws Exception {
        rig.broker(dir);
        signOf("dead");
        assertEquals(0, rig.run(System.err, peer(1), "--once"));
    }

    @Test
    void aBridgeThatStandsByOutlivesABrokerThatOnlyEndsConnections() throws Exception {
        Mosquitto broker = rig.broker(dir);
        signOf("active");
        BridgeRig.Running bridge = rig.start(peer(1));
        Eventually.until("it stands by", () -> bridge.said().contains("standing by"));
        broker.kill9();
        try (ServerSocket proxy = new ServerSocket(broker.port(), 5, InetAddress.getLoopbackAddress())) {
            proxy.setSoTimeout(20_000);
            proxy.accept().close();
            proxy.accept().close(); // it has tried again
        }
        assertTrue(bridge.thread().isAlive(), bridge::said);
    }
}
