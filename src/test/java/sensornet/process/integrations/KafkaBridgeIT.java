package sensornet.process.integrations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import sensornet.client.HttpText;
import sensornet.process.Await;
import sensornet.process.Commands;
import sensornet.process.Feeder;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;

/**
 * {@code bridge kafka} with a real Kafka, while peers, bridges and brokers are killed and groups are parted and merged.
 * {@code -Dkafka.rounds=100 -Dkafka.nodes=3} makes it long, {@code -Dkafka.seed=N} another course of events.
 */
class KafkaBridgeIT {
    private static final int ROUNDS = Integer.getInteger("kafka.rounds", 3);
    private static final int NODES = Integer.getInteger("kafka.nodes", 1);
    private static final String JAR = "peer-bridges.jar";
    private static final String TOPIC = "readings";
    private static final List<String> IDS = List.of("a", "b");
    private static final int READINGS_A_SECOND = 100;
    private static final int SOME = 50;
    private static final int PARTITIONS = 3;
    private static final int BLOCK = 10_000;

    /** What happens in a round: each once at first, then at random. */
    private enum Deed {
        PEER_GOES_APART, BROKER_KILLED, BRIDGE_FROZEN, PEER_KILLED, BRIDGE_KILLED
    }

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path dir;
    private static KafkaCluster cluster;

    @RegisterExtension
    final Peers peers = new Peers();
    private final Random random = new Random(Long.getLong("kafka.seed", 18));
    private final Map<String, PeerProcess> running = new TreeMap<>();
    private final Map<String, Feeder> feeders = new TreeMap<>();
    private final List<Process> bridges = new ArrayList<>();
    private CommittedReadings committed;
    /** Where a peer that is apart looks for others. */
    private int otherPort;
    private int bursts;

    @BeforeAll
    static void startKafka() throws IOException {
        cluster = new KafkaCluster(dir, NODES);
    }

    @AfterAll
    static void stopKafka() {
        cluster.close();
    }

    @AfterEach
    void stop() {
        bridges.forEach(Process::destroyForcibly);
        if (committed != null) {
            committed.close();
        }
    }

    private String[] options(int broadcastPort, String... more) {
        return Stream.concat(Stream.of("bridge", "kafka", "--brokers", cluster.addresses(), "--broadcast-port", "" + broadcastPort),
                Arrays.stream(more)).toArray(String[]::new);
    }

    private void startBridge(int i, int broadcastPort) {
        if (i < bridges.size()) {
            bridges.get(i).destroyForcibly();
        } else {
            bridges.add(null);
        }
        bridges.set(i, Jar.startOf(JAR, options(broadcastPort, "--topic", TOPIC)));
    }

    /** It has its old record, and perhaps one that nobody else has. */
    private void startPeer(String id, int broadcastPort) {
        if (running.containsKey(id)) {
            feeders.get(id).close();
            running.get(id).kill9();
        }
        PeerProcess peer = peers.startAt(peers.dir().resolve("data"), id, Stream.concat(Peers.QUICK.stream(), Stream.of("--broadcast-port",
                "" + broadcastPort, "--sensor", "stdin", "--keep-data")).toList());
        running.put(id, peer);
        feeders.put(id, new Feeder(peer, "s-" + id, READINGS_A_SECOND));
    }

    private void awaitMore() {
        int now = committed.countAll();
        Await.until(SOME + " more readings are committed than " + now, () -> committed.count() >= now + SOME);
    }

    @Test
    void everyReadingIsCommittedOnceWhateverIsKilledPartedAndMerged() throws Exception {
        otherPort = Peers.freeUdpPort();
        IDS.forEach(id -> startPeer(id, peers.broadcastPort()));
        cluster.create(TOPIC, PARTITIONS);
        startBridge(0, peers.broadcastPort());
        startBridge(1, peers.broadcastPort());
        committed = new CommittedReadings(cluster, TOPIC);
        awaitMore();
        for (int round = 0; round < ROUNDS; round++) {
            Deed deed = Deed.values()[round < Deed.values().length ? round : random.nextInt(Deed.values().length)];
            System.out.println(Instant.now() + " round " + round + ": " + deed + ", " + committed.count() + " readings");
            happen(deed);
            awaitMore();
        }
        List<PeerProcess> all = List.copyOf(running.values());
        Peers.awaitOneGroup(all);
        Map<String, Integer> fed = new TreeMap<>();
        feeders.forEach((id, feeder) -> fed.put("s-" + id, feeder.stop()));
        Peers.awaitSame("the last readings", all, rows -> fed.entrySet().stream().allMatch(each ->
                rows.readings(each.getKey()).contains(Readings.rows(each.getValue(), each.getValue()).get(0))));
        bridges.forEach(Process::destroyForcibly);
        Jar.Ended last = Jar.runOf(JAR, options(peers.broadcastPort(), "--topic", TOPIC, "--once"));
        assertEquals(0, last.code(), last.err());
        committed.assertSameAs(all.get(0));
    }

    private void happen(Deed deed) throws IOException {
        String id = IDS.get(random.nextInt(IDS.size()));
        int bridge = random.nextInt(2);
        switch (deed) {
            case PEER_GOES_APART -> {
                startPeer(id, otherPort);
                String burst = "burst-" + ++bursts;
                running.get(id).feed(Readings.lines(burst, 1, 1 + random.nextInt(2_000)));
                bridges.get(1 - bridge).destroyForcibly(); // one that is still starting would take its turn later, and keep it
                startBridge(bridge, otherPort);
                Await.until("readings that only " + id + " has are committed", () -> committed.count() > 0 && committed.has(burst));
                startPeer(id, peers.broadcastPort());
                startBridge(1 - bridge, peers.broadcastPort());
                startBridge(bridge, peers.broadcastPort());
            }
            case BROKER_KILLED -> {
                int node = random.nextInt(cluster.size());
                cluster.kill9(node);
                cluster.start(node);
            }
            case BRIDGE_FROZEN -> {
                Commands.run("kill", "-STOP", "" + bridges.get(bridge).pid());
                startBridge(1 - bridge, peers.broadcastPort());
                awaitMore();
                Commands.run("kill", "-CONT", "" + bridges.get(bridge).pid());
            }
            case PEER_KILLED -> startPeer(id, peers.broadcastPort());
            case BRIDGE_KILLED -> startBridge(bridge, peers.broadcastPort());
        }
    }

    @Test
    void whatKafkaRefusesIsOneLineAndExitCodeOne() throws Exception {
        assumeTrue(NODES == 1, "only a single node checks access rights");
        PeerProcess peer = peers.start("a");
        cluster.create("secret", 1);
        try (Admin admin = cluster.admin()) {
            admin.createAcls(List.of(new AclBinding(new ResourcePattern(ResourceType.TOPIC, "secret", PatternType.LITERAL),
                    new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.WRITE, AclPermissionType.DENY)))).all().get();
        }
        peer.feed(Readings.lines("s", 1, 1));
        peer.awaitLogged("Page, /status and /metrics at");
        for (String topic : List.of("missing", "secret")) {
            Jar.Ended ended = Jar.runOf(JAR, options(peers.broadcastPort(), "--topic", topic, "--once"));
            assertEquals(1, ended.code(), ended::err);
            assertEquals(1, ended.err().lines().count(), ended::err);
            assertTrue(ended.err().contains(topic), ended::err);
        }
    }

    /** A measurement: {@code -Dkafka.flood=2000000} is how many readings. They are recorded before the bridge starts. */
    @Test
    @EnabledIfSystemProperty(named = "kafka.flood", matches = "\\d+")
    void howManyReadingsASecond() throws Exception {
        int readings = Integer.getInteger("kafka.flood");
        PeerProcess peer = peers.start("a");
        for (int from = 1; from <= readings; from += BLOCK) {
            peer.feed(Readings.lines("s", from, Math.min(readings, from + BLOCK - 1)));
        }
        String recorded = "sensornet_delivered_sequence " + (double) readings;
        HttpText asker = new HttpText(null);
        Await.until(recorded, () -> {
            try {
                return asker.get(peer.httpAddress(), "/metrics", 5_000, 1 << 20).contains(recorded);
            } catch (IOException e) {
                return false;
            }
        });
        cluster.create("flood", PARTITIONS);
        long start = System.nanoTime();
        Process bridge = new ProcessBuilder(Stream.concat(Stream.of("java", "-Xmx128m", "-jar", "target/" + JAR),
                Arrays.stream(options(peers.broadcastPort(), "--topic", "flood", "--once"))).toList()).inheritIO().start();
        assertEquals(0, bridge.waitFor());
        double seconds = (System.nanoTime() - start) / 1e9;
        System.out.printf("%d readings in %.1f s, Java's start included: %.0f a second%n", readings, seconds, readings / seconds);
    }
}
