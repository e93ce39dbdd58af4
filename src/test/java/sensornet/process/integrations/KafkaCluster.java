package sensornet.process.integrations;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Assumptions;
import sensornet.process.Java;
import sensornet.process.Peers;

/** A real Kafka cluster, each node in a process of its own, on this machine only. */
final class KafkaCluster implements Closeable {
    private static final String ID = "c2Vuc29ybmV0LXRlc3QtMQ";

    static {
        // Neither a node nor a bridge would end with a test run that is stopped half-way.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly),
                "stop-kafka"));
    }

    private final Path dir;
    private final List<Integer> ports = new ArrayList<>();
    private final List<Process> nodes = new ArrayList<>();

    KafkaCluster(Path dir, int size) throws IOException {
        Assumptions.assumeTrue(ClassLoader.getSystemResource(KafkaNode.BROKER.replace('.', '/') + ".class") != null,
                "Kafka's broker is on the class path only with -Pfull");
        this.dir = dir;
        List<Integer> controllers = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            ports.add(Peers.freeTcpPort());
            controllers.add(Peers.freeTcpPort());
        }
        String voters = IntStream.range(0, size).mapToObj(i -> i + "@127.0.0.1:" + controllers.get(i)).collect(Collectors.joining(","));
        for (int i = 0; i < size; i++) {
            List<String> settings = new ArrayList<>(List.of("process.roles=broker,controller", "node.id=" + i,
                    "listeners=PLAINTEXT://127.0.0.1:" + ports.get(i) + ",CONTROLLER://127.0.0.1:" + controllers.get(i),
                    "controller.listener.names=CONTROLLER", "controller.quorum.voters=" + voters, "log.dirs=" + dir.resolve("kafka" + i),
                    "offsets.topic.replication.factor=" + size, "transaction.state.log.replication.factor=" + size,
                    "transaction.state.log.min.isr=" + Math.min(2, size), "transaction.state.log.num.partitions=3",
                    "default.replication.factor=" + size, "min.insync.replicas=" + Math.min(2, size), "auto.create.topics.enable=false",
                    "broker.session.timeout.ms=3000", "broker.heartbeat.interval.ms=500"));
            if (size == 1) { // several would have to log in to one another
                settings.addAll(List.of("authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found=true"));
            }
            Files.write(dir.resolve("kafka" + i + ".properties"), settings);
            nodes.add(null);
            start(i);
        }
    }

    /** Returns before the node answers. */
    void start(int node) {
        Path log = dir.resolve("kafka" + node + ".log");
        try {
            nodes.set(node, new ProcessBuilder(Java.command("-Xmx256m", "-Dlogback.configurationFile=kafka-logback.xml", "-cp",
                    System.getProperty("java.class.path"), KafkaNode.class.getName(), dir.resolve("kafka" + node + ".properties").toString(),
                    dir.resolve("kafka" + node).toString(), ID)).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void kill9(int node) {
        nodes.get(node).destroyForcibly();
        await(nodes.get(node));
    }

    int size() {
        return nodes.size();
    }

    /** For {@code --brokers}. */
    String addresses() {
        return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    Map<String, Object> client() {
        return Map.of("bootstrap.servers", addresses(), "request.timeout.ms", 10_000, "default.api.timeout.ms", 120_000);
    }

    Admin admin() {
        return Admin.create(client());
    }

    /** Returns when the topic is there. */
    void create(String topic, int partitions) throws InterruptedException, ExecutionException {
        try (Admin admin = admin()) {
            admin.createTopics(List.of(new NewTopic(topic, partitions, (short) size()))).all().get();
        }
    }

    private static void await(Process node) {
        try {
            node.waitFor(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        nodes.forEach(Process::destroyForcibly);
        nodes.forEach(KafkaCluster::await);
    }
}
