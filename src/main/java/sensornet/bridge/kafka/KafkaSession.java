package sensornet.bridge.kafka;

import java.io.Closeable;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import sensornet.bridge.common.TargetFailure;

/**
 * The right to write for a group. It is never mended: after a failure its owner starts again from what was committed. That is
 * certain even if the answer to a commit was lost, because a new session first ends the transaction of the one before. One
 * thread at a time.
 */
final class KafkaSession implements RecordLog, Closeable {
    /** The header of a progress record that names the active bridge; empty if it has left. */
    static final String BRIDGE = "bridge";
    private static final Duration CLOSE = Duration.ofSeconds(5);

    private final KafkaTarget target;
    private final String self;
    private final Producer<String, String> producer;
    private boolean begun;
    /** The first one counts: after it the producer takes nothing more, and says so in many ways. */
    private TargetFailure failure;

    /**
     * Takes the right from any other session of this group.
     *
     * @param self the name of this bridge
     */
    KafkaSession(KafkaTarget target, String self) throws TargetFailure {
        this(target, self, producer(target));
    }

    /** @param producer that nobody has used yet */
    KafkaSession(KafkaTarget target, String self, Producer<String, String> producer) throws TargetFailure {
        this.target = target;
        this.self = self;
        this.producer = producer;
        try {
            producer.initTransactions();
        } catch (KafkaException e) {
            close();
            throw KafkaTrouble.of(target, e);
        }
    }

    private static Producer<String, String> producer(KafkaTarget target) throws TargetFailure {
        try {
            return new KafkaProducer<>(target.producer());
        } catch (KafkaException e) {
            throw KafkaTrouble.of(target, e);
        }
    }

    @Override
    public void send(ProducerRecord<String, String> message) throws TargetFailure {
        if (failure != null) {
            throw failure;
        }
        try {
            begin();
            producer.send(message); // if it fails later, the commit fails
        } catch (KafkaException e) {
            throw failed(e);
        }
    }

    private TargetFailure failed(KafkaException e) {
        failure = KafkaTrouble.of(target, e);
        return failure;
    }

    private void begin() {
        if (!begun) {
            producer.beginTransaction();
            begun = true;
        }
    }

    @Override
    public void commit(String progress, boolean active) throws TargetFailure {
        ProducerRecord<String, String> message = new ProducerRecord<>(target.progressTopic(), KafkaProgress.PARTITION, target.group(), progress);
        message.headers().add(BRIDGE, (active ? self : "").getBytes(StandardCharsets.UTF_8));
        send(message);
        try {
            producer.commitTransaction();
            begun = false;
        } catch (KafkaException e) {
            throw failed(e);
        }
    }

    /** Ends an open transaction without its records. */
    @Override
    public void close() {
        try {
            producer.close(CLOSE);
        } catch (KafkaException e) {
            // The broker ends what is open after its time, or for the next session.
        }
    }
}
