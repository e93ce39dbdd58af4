package sensornet.bridge.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import sensornet.bridge.BridgeStatus;
import sensornet.bridge.TargetFailure;
import sensornet.cli.UsageException;
import sensornet.sensor.Eventually;
import sensornet.sensor.Mosquitto;

/** Which bridge sends, and from where, with a real broker that refuses, forgets and dies. */
class MqttTurnIT {
    private static final Topics TOPICS = new Topics("t");

    @TempDir
    Path dir;
    private final List<HttpServer> servers = new ArrayList<>();
    private final List<Thread> bridges = new ArrayList<>();
    private final AtomicInteger questions = new AtomicInteger();
    private Mosquitto broker;

    @AfterEach
    void stop() throws InterruptedException {
        for (Thread bridge : bridges) {
            bridge.interrupt();
            bridge.join(10_000);
        }
        servers.forEach(server -> server.stop(0));
        if (broker != null) {
            broker.close();
        }
    }

    /** Answers like a peer with so many readings. */
    private HttpServer peer(int readings) throws IOException {
        StringBuilder answer = new StringBuilder("sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa,origin,n,position\n");
        for (int n = 1; n <= readings; n++) {
            answer.append(n).append(",2026-01-01T00:00:00Z,attic,1,,,a/1,").append(n).append(",x-").append(n).append('\n');
        }
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            questions.incrementAndGet();
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(answer.toString().getBytes(StandardCharsets.US_ASCII));
            }
        });
        server.start();
        servers.add(server);
        return server;
    }

    private int bridge(PrintStream err, HttpServer peer, String... more) throws UsageException, IOException {
        List<String> all = new ArrayList<>(List.of("--broker", "127.0.0.1:" + broker.port(), "--topic", TOPICS.prefix(), "--peer",
                "127.0.0.1:" + peer.getAddress().getPort()));
        all.addAll(Arrays.asList(more));
        MqttCommand command = new MqttCommand();
        return command.run(new CommandLine(command.spec()).parseArgs(all.toArray(String[]::new)), System.out, err);
    }

    /** Until the test ends. Returns what it says. */
    private ByteArrayOutputStream start(HttpServer peer) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        Thread bridge = new Thread(() -> {
            try {
                bridge(new PrintStream(said, true), peer);
            } catch (UsageException | IOException e) {
                said.writeBytes(("ended: " + e.getMessage()).getBytes(StandardCharsets.UTF_8));
            }
        });
        bridge.start();
        bridges.add(bridge);
        return said;
    }

    private MqttSession client(String name) throws TargetFailure {
        return new MqttSession(new MqttBroker("127.0.0.1", broker.port(), null, null, null), name, null);
    }

    private List<String> heard(MqttSession session, String topic) throws TargetFailure {
        List<String> heard = new CopyOnWriteArrayList<>();
        session.subscribe(topic, heard::add);
        return heard;
    }

    @Test
    void aUserWhoMayNotReadTheProgressSendsNothing() throws Exception {
        broker = new Mosquitto(dir, "allow_anonymous true", "acl_file " + Files.writeString(dir.resolve("acl"), "topic write #\n"));
        String message = assertThrows(IOException.class, () -> bridge(System.err, peer(1), "--once")).getMessage();
        assertTrue(message.contains("allow it to read and write t/#"), message);
    }

    @Test
    void aBrokerThatHasForgottenEverythingGetsTheProgressAgain() throws Exception {
        broker = new Mosquitto(dir, "allow_anonymous true");
        start(peer(2));
        try (MqttSession session = client("first")) {
            List<String> heard = heard(session, TOPICS.progress());
            Eventually.until("the progress is there", () -> heard.stream().anyMatch(text -> text.contains("a/1 2")));
        }
        int asked = questions.get();
        // It learns at the end of an answer that the broker has this.
        Eventually.until("the bridge asks its peer twice more", () -> questions.get() > asked + 1);
        broker.kill9();
        broker.start();
        try (MqttSession session = client("second")) {
            List<String> readings = heard(session, TOPICS.readings("attic"));
            List<String> heard = heard(session, TOPICS.progress());
            Eventually.until("the progress is there again", () -> heard.stream().anyMatch(text -> text.contains("a/1 2")));
            assertEquals(List.of(), readings);
        }
    }

    @Test
    void aBridgeWhosePeerIsGoneLeavesTheReadingsToAnother() throws Exception {
        broker = new Mosquitto(dir, "allow_anonymous true");
        try (MqttSession session = client("reader")) {
            List<String> readings = heard(session, TOPICS.readings("attic"));
            HttpServer gone = peer(1);
            start(gone);
            Eventually.until("the first reading", () -> readings.size() == 1);
            ByteArrayOutputStream second = start(peer(2));
            Eventually.until("another bridge", () -> second.toString().contains("standing by"));
            gone.stop(0);
            Eventually.until(180, second::toString, () -> readings.size() == 2);
        }
    }

    @Test
    void theSignOfABridgeThatDiedWithTheBrokerStopsNobody() throws Exception {
        broker = new Mosquitto(dir, "allow_anonymous true");
        try (MqttSession session = client("dead")) {
            session.send(Publication.retained(TOPICS.status(), new BridgeStatus(true, "dead", "2026-01-01T00:00:00Z", 0).json()));
            session.settle();
        }
        assertEquals(0, bridge(System.err, peer(1), "--once"));
    }

    @Test
    void aBridgeThatStandsByOutlivesABrokerThatOnlyEndsConnections() throws Exception {
        broker = new Mosquitto(dir, "allow_anonymous true");
        try (MqttSession session = client("active")) {
            session.send(Publication.retained(TOPICS.status(), new BridgeStatus(true, "active", "2026-01-01T00:00:00Z", 0).json()));
            session.settle();
        }
        ByteArrayOutputStream said = start(peer(1));
        Eventually.until("it stands by", () -> said.toString().contains("standing by"));
        broker.kill9();
        try (ServerSocket proxy = new ServerSocket(broker.port(), 5, InetAddress.getLoopbackAddress())) {
            proxy.setSoTimeout(20_000);
            proxy.accept().close();
            proxy.accept().close(); // it has tried again
        }
        assertTrue(bridges.get(0).isAlive(), said::toString);
    }
}
