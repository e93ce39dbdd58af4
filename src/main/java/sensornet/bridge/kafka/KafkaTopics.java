package sensornet.bridge.kafka;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import sensornet.bridge.common.Pause;
import sensornet.bridge.common.TargetFailure;

/** Checks what a bridge needs before it takes over, so that one that cannot send does not stop one that can. */
final class KafkaTopics implements Closeable {
    /** Kafka compacts only files that are full. */
    private static final int FILE_BYTES = 16 << 20;
    private static final int LOOKS = 4;
    private static final int LOOK_MS = 500;

    private final KafkaTarget target;
    private final Admin admin;

    KafkaTopics(KafkaTarget target) throws TargetFailure {
        this.target = target;
        KafkaTrouble.connect(target);
        try {
            admin = Admin.create(target.admin());
        } catch (KafkaException e) {
            throw KafkaTrouble.of(target, e);
        }
    }

    /** The topic of the readings must exist, because a mistyped name must not make one. That of the progress is made here. */
    void prepare() throws IOException {
        for (int look = 1; !exists(target.topic()); look++) {
            if (look == LOOKS) {
                throw KafkaTrouble.of(target, new UnknownTopicOrPartitionException());
            }
            Pause.ofMillis(LOOK_MS); // this broker may learn of a new topic a moment later than others
        }
        if (!exists(target.progressTopic())) {
            create();
        }
        check();
    }

    private boolean exists(String topic) throws TargetFailure {
        try {
            answer(admin.describeTopics(List.of(topic)).allTopicNames());
            return true;
        } catch (TargetFailure e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                return false;
            }
            throw e;
        }
    }

    private void create() throws TargetFailure {
        NewTopic progress = new NewTopic(target.progressTopic(), Optional.of(1), Optional.empty()).configs(Map.of(
                TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT,
                TopicConfig.COMPRESSION_TYPE_CONFIG, KafkaTarget.COMPRESSION,
                TopicConfig.SEGMENT_BYTES_CONFIG, Integer.toString(FILE_BYTES)));
        try {
            answer(admin.createTopics(List.of(progress)).all());
        } catch (TargetFailure e) {
            if (!(e.getCause() instanceof TopicExistsException)) { // another bridge was faster
                throw e;
            }
        }
    }

    /** Somebody else may have made the topic of the progress. */
    private void check() throws TargetFailure {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, target.progressTopic());
        Config config;
        try {
            config = answer(admin.describeConfigs(List.of(topic)).all()).get(topic);
        } catch (TargetFailure e) {
            if (e.getCause() instanceof AuthorizationException || e.getCause() instanceof UnknownTopicOrPartitionException) {
                return; // it need not be allowed; and a new topic may not be known to all brokers yet
            }
            throw e;
        }
        // Otherwise the progress of a bridge that was away for a week would be deleted, and every reading would be sent again.
        check(config, TopicConfig.CLEANUP_POLICY_CONFIG, List.of(TopicConfig.CLEANUP_POLICY_COMPACT));
        check(config, TopicConfig.COMPRESSION_TYPE_CONFIG, List.of(KafkaTarget.COMPRESSION, "producer", "uncompressed"));
    }

    private void check(Config config, String name, List<String> possible) throws TargetFailure {
        ConfigEntry entry = config.get(name);
        if (entry != null && !possible.contains(entry.value())) {
            throw new TargetFailure("the topic " + target.progressTopic() + " on " + target + " has " + name + "=" + entry.value()
                    + ", and the bridge needs " + name + "=" + possible.get(0) + ": change it (kafka-configs.sh)", true, null);
        }
    }

    /** The end of the progress topic, with what is not yet committed. */
    long progressEnd() throws TargetFailure {
        TopicPartition place = new TopicPartition(target.progressTopic(), KafkaProgress.PARTITION);
        return answer(admin.listOffsets(Map.of(place, OffsetSpec.latest()), new ListOffsetsOptions(IsolationLevel.READ_UNCOMMITTED))
                .partitionResult(place)).offset();
    }

    private <T> T answer(KafkaFuture<T> future) throws TargetFailure {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw KafkaTrouble.of(target, e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw KafkaTrouble.of(target, e);
        }
    }

    @Override
    public void close() {
        admin.close();
    }
}
