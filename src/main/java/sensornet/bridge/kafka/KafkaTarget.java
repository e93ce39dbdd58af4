package sensornet.bridge.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Where the readings of a group go in Kafka.
 *
 * @param brokers some of them, each HOST:PORT
 * @param topic for the readings, perhaps of many groups
 * @param group of peers; no other that sends to this topic has the same name
 * @param more settings for the clients, such as those for TLS and for the login
 */
public record KafkaTarget(List<String> brokers, String topic, String group, Map<String, String> more) {
    /** For one request. */
    private static final int REQUEST_MS = 10_000;
    /** For all attempts together: a broker that starts again, or a new leader, is a matter of seconds. */
    static final int PATIENCE_MS = 30_000;
    /** After this a broker ends a transaction whose bridge has gone. Until then, consumers wait behind it. */
    static final int TRANSACTION_MS = 60_000;
    private static final int BUFFER_BYTES = 16 << 20;
    private static final int BATCH_BYTES = 64 << 10;
    /** The progress has a line for each start of a peer that took readings. */
    private static final int MOST_REQUEST_BYTES = 8 << 20;
    /** The others need native libraries, which the jar does not have. */
    static final String COMPRESSION = "gzip";
    /** What the bridge depends on. */
    static final Set<String> FIXED = Set.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, ProducerConfig.TRANSACTIONAL_ID_CONFIG,
            ProducerConfig.ACKS_CONFIG, ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, ProducerConfig.COMPRESSION_TYPE_CONFIG,
            ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG,
            ConsumerConfig.ISOLATION_LEVEL_CONFIG, ConsumerConfig.GROUP_ID_CONFIG, ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG,
            SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG);

    /** The compacted topic that has, for each group, how far its readings were sent. */
    String progressTopic() {
        return topic + "-progress";
    }

    /** Of two producers with the same one, Kafka lets only the newer one write. */
    String transactionalId() {
        return topic + "/" + group;
    }

    private Map<String, Object> client() {
        Map<String, Object> client = new HashMap<>();
        client.put(CommonClientConfigs.CLIENT_ID_CONFIG, "sensornet-" + group);
        client.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_MS);
        client.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        client.putAll(more);
        client.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, brokers);
        client.put(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG, KafkaTls.class);
        return client;
    }

    public Map<String, Object> admin() {
        Map<String, Object> admin = client();
        admin.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, PATIENCE_MS);
        return admin;
    }

    public Map<String, Object> producer() {
        Map<String, Object> producer = new HashMap<>(Map.of(
                ProducerConfig.COMPRESSION_GZIP_LEVEL_CONFIG, 1,
                ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES,
                ProducerConfig.BUFFER_MEMORY_CONFIG, BUFFER_BYTES,
                ProducerConfig.MAX_REQUEST_SIZE_CONFIG, MOST_REQUEST_BYTES,
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, PATIENCE_MS,
                ProducerConfig.MAX_BLOCK_MS_CONFIG, PATIENCE_MS,
                ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, TRANSACTION_MS));
        producer.putAll(client());
        producer.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId());
        producer.put(ProducerConfig.ACKS_CONFIG, "all");
        producer.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, COMPRESSION);
        producer.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
        producer.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
        return producer;
    }

    /** Sees only what was committed. */
    public Map<String, Object> consumer() {
        Map<String, Object> consumer = client();
        consumer.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        consumer.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        consumer.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        consumer.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, PATIENCE_MS);
        consumer.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
        consumer.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
        return consumer;
    }

    /** For messages. */
    @Override
    public String toString() {
        return String.join(",", brokers);
    }
}
