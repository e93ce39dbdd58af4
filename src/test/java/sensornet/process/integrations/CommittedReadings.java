package sensornet.process.integrations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Closeable;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;

/**
 * A program that reads a topic with {@code read_committed}. It checks that each identity comes once, and that the readings of
 * one origin come in their order.
 */
final class CommittedReadings implements Closeable {
    private final KafkaConsumer<String, String> consumer;
    private final List<TopicPartition> partitions;
    /** By identity: the value without the sequence number. */
    private final Map<String, String> seen = new HashMap<>();
    private final Map<String, Long> last = new HashMap<>();
    private final Set<String> sensors = new HashSet<>();

    CommittedReadings(KafkaCluster cluster, String topic) {
        Map<String, Object> settings = new HashMap<>(cluster.client());
        settings.put("isolation.level", "read_committed");
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        partitions = consumer.partitionsFor(topic).stream().map(p -> new TopicPartition(topic, p.partition())).toList();
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
    }

    /** Takes what has come; returns how many there are in all. */
    int count() {
        for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofMillis(100))) {
            take(each);
        }
        return seen.size();
    }

    boolean has(String sensor) {
        return sensors.contains(sensor);
    }

    private void take(ConsumerRecord<String, String> each) {
        String origin = header(each, "origin");
        long n = Long.parseLong(header(each, "n"));
        assertTrue(each.value().startsWith("{\"sequence\":" + header(each, "sequence") + ",") && each.value().contains("\"" + each.key() + "\""),
                each.value());
        assertTrue(header(each, "view").matches("\\d+/\\w+"), header(each, "view"));
        assertNull(seen.put(origin + " " + n, withoutNumber(each.value())), () -> origin + " " + n + " came twice: " + each);
        sensors.add(each.key());
        Long before = last.put(each.partition() + " " + origin, n);
        assertTrue(before == null || before < n, () -> origin + " " + n + " came after " + before);
    }

    private static String header(ConsumerRecord<String, String> each, String name) {
        return new String(each.headers().lastHeader(name).value(), StandardCharsets.UTF_8);
    }

    /** A merge may have changed the number. */
    private static String withoutNumber(String json) {
        return json.substring(json.indexOf(','));
    }

    /** Takes everything that is committed now; returns how many there are in all. */
    int countAll() {
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        Await.until("all committed readings have come", () -> {
            count();
            return partitions.stream().allMatch(p -> consumer.position(p) >= ends.get(p));
        });
        return seen.size();
    }

    /** Everything that is committed now is exactly what a peer has. */
    void assertSameAs(PeerProcess peer) {
        countAll();
        Jar.Ended record = Jar.run("tail", "--peer", peer.httpAddress(), "--identity", "--format", "json");
        assertEquals(0, record.code(), record.err());
        Map<String, String> recorded = new HashMap<>();
        record.out().lines().forEach(line -> {
            int identity = line.indexOf(",\"origin\":\"");
            String[] parts = line.substring(identity).split("[\",:}]+");
            recorded.put(parts[2] + " " + parts[4], withoutNumber(line.substring(0, identity) + "}"));
        });
        for (Map.Entry<String, String> each : recorded.entrySet()) {
            assertEquals(each.getValue(), seen.get(each.getKey()), () -> "in Kafka: " + each.getKey());
        }
        assertEquals(recorded.size(), seen.size(), "readings in Kafka that no peer has");
    }

    @Override
    public void close() {
        consumer.close();
    }
}
