package sensornet.bridge.mqtt;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import picocli.CommandLine;
import sensornet.bridge.common.TargetFailure;
import sensornet.cli.common.UsageException;
import sensornet.sensor.Eventually;
import sensornet.sensor.Mosquitto;

/** A real broker, and bridges with short waits in this process. Everything is stopped after the test. */
final class BridgeRig implements AfterEachCallback {
    static final Topics TOPICS = new Topics("t");

    private final List<FakePeer> peers = new ArrayList<>();
    private final List<Running> bridges = new ArrayList<>();
    private final List<MqttSession> clients = new ArrayList<>();
    private Mosquitto broker;

    /** A bridge on a thread of its own. */
    record Running(Thread thread, ByteArrayOutputStream err) {
        String said() {
            return err.toString(StandardCharsets.UTF_8);
        }

        /** As a kill does, it saves nothing more. */
        void stop() throws InterruptedException {
            thread.interrupt();
            thread.join(10_000);
        }
    }

    Mosquitto broker(Path dir, String... settings) throws IOException {
        broker = new Mosquitto(dir, "allow_anonymous true", "set_tcp_nodelay true", String.join("\n", settings));
        return broker;
    }

    FakePeer peer() throws IOException {
        peers.add(new FakePeer());
        return peers.get(peers.size() - 1);
    }

    int run(PrintStream err, FakePeer peer, String... more) throws UsageException, IOException {
        return run(err, broker.port(), peer.address(), more);
    }

    int run(PrintStream err, int brokerPort, String peer, String... more) throws UsageException, IOException {
        List<String> all = new ArrayList<>(List.of("--broker", "127.0.0.1:" + brokerPort, "--topic", TOPICS.prefix(), "--peer", peer));
        all.addAll(List.of(more));
        MqttCommand command = new MqttCommand(new MqttTiming(500, 500, 2_000));
        return command.run(new CommandLine(command.spec()).parseArgs(all.toArray(String[]::new)), System.out, err);
    }

    Running start(FakePeer peer, String... more) {
        return start(peer.address(), more);
    }

    Running start(String peer, String... more) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(said, true, StandardCharsets.UTF_8);
        Running running = new Running(new Thread(() -> {
            try {
                run(err, broker.port(), peer, more);
            } catch (UsageException | IOException e) {
                err.println("ended: " + e.getMessage());
            }
        }), said);
        running.thread().start();
        bridges.add(running);
        return running;
    }

    MqttSession client() throws TargetFailure {
        clients.add(new MqttSession(new MqttBroker("127.0.0.1", broker.port(), null, null, null), UUID.randomUUID().toString(), null));
        return clients.get(clients.size() - 1);
    }

    /** The payloads on these topics from now on, beginning with the retained ones. */
    List<String> heard(String filter) throws TargetFailure {
        List<String> heard = new CopyOnWriteArrayList<>();
        client().subscribe(filter, heard::add);
        return heard;
    }

    static void awaitText(List<String> heard, String text) {
        Eventually.until(() -> text + " in " + heard, () -> heard.stream().anyMatch(each -> each.contains(text)));
    }

    @Override
    public void afterEach(ExtensionContext context) throws InterruptedException {
        peers.forEach(FakePeer::stop);
        for (Running bridge : bridges) {
            bridge.stop();
        }
        clients.forEach(MqttSession::close);
        if (broker != null) {
            broker.close();
        }
    }
}
