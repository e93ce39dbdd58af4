package sensornet.bridge.kafka;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import sensornet.bridge.common.TargetFailure;

class KafkaSessionTest {
    private static final KafkaTarget NOWHERE = new KafkaTarget(List.of("127.0.0.1:1"), "readings", "sensors", Map.of());

    /** Like Kafka's own: after a commit without an answer, it takes nothing but the same commit again. */
    private static final class HangingProducer extends MockProducer<String, String> {
        private boolean pending;

        HangingProducer() {
            super(true, null, new StringSerializer(), new StringSerializer());
        }

        @Override
        public synchronized Future<RecordMetadata> send(ProducerRecord<String, String> message, Callback callback) {
            if (pending) {
                throw new IllegalStateException("the previous call to `commitTransaction` timed out and must be retried");
            }
            return super.send(message, callback);
        }

        @Override
        public void commitTransaction() {
            pending = true;
            throw new TimeoutException();
        }
    }

    @Test
    void afterACommitWithoutAnAnswerEverythingFailsInTheSameWay() throws TargetFailure {
        KafkaSession session = new KafkaSession(NOWHERE, "b", new HangingProducer());
        TargetFailure first = assertThrows(TargetFailure.class, () -> session.commit("", true));
        assertSame(first, assertThrows(TargetFailure.class, () -> session.commit("", true)), "the feed pauses once more before it ends");
    }
}
