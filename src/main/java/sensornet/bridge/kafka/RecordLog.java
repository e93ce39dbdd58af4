package sensornet.bridge.kafka;

import org.apache.kafka.clients.producer.ProducerRecord;
import sensornet.bridge.common.TargetFailure;

/** Where records for Kafka go, many in one transaction. */
interface RecordLog {
    /** Adds one to the open transaction. Waits while too much is on its way. */
    void send(ProducerRecord<String, String> message) throws TargetFailure;

    /**
     * Ends the transaction: its records become visible together with the progress, or never.
     *
     * @param progress how far the readings were sent
     * @param active whether this bridge goes on
     */
    void commit(String progress, boolean active) throws TargetFailure;
}
