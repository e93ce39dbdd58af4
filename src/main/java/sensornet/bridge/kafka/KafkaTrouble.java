package sensornet.bridge.kafka;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import sensornet.bridge.common.TakenOver;
import sensornet.bridge.common.TargetFailure;

/** Says in one line why Kafka does not do what it should. */
final class KafkaTrouble {
    private static final int CONNECT_MS = 5_000;

    private KafkaTrouble() {
    }

    /**
     * Tries whether a broker can be reached at all. Kafka's clients never say why there is no connection.
     *
     * @throws TargetFailure none of them can be reached
     */
    static void connect(KafkaTarget target) throws TargetFailure {
        IOException reason = new IOException("no address");
        for (String broker : target.brokers()) {
            int colon = broker.lastIndexOf(':');
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(broker.substring(0, colon).replaceAll("[\\[\\]]", ""),
                        Integer.parseInt(broker.substring(colon + 1))), CONNECT_MS);
                return;
            } catch (IOException e) {
                reason = e;
            }
        }
        throw new TargetFailure("no broker answers at " + target + " ("
                + (reason instanceof UnknownHostException ? "unknown host" : reason.getMessage()) + ")", false, reason);
    }

    /** The reason for a failure. It is the cause of the result. */
    static TargetFailure of(KafkaTarget target, Throwable failure) {
        for (Throwable e = failure; e != null; e = e.getCause()) {
            if (e instanceof ProducerFencedException || e instanceof InvalidProducerEpochException) {
                return new TakenOver("another bridge sends the readings of the group " + target.group() + " now, or this one was silent for"
                        + " too long", e);
            }
            if (e instanceof UnknownTopicOrPartitionException) {
                return new TargetFailure("there is no topic " + target.topic() + " on " + target + ": create it first, such as with"
                        + " kafka-topics.sh --create --topic " + target.topic() + " --partitions 3", true, e);
            }
            if (e instanceof AuthorizationException) {
                return new TargetFailure("the broker " + target + " does not let this user " + deed(target, e)
                        + ": change its access rules (kafka-acls.sh)", true, e);
            }
            if (e instanceof SslAuthenticationException) {
                return new TargetFailure("TLS failed with the broker " + target + " (" + e.getMessage()
                        + "): are the port and the ssl settings in --kafka-config right?", true, e);
            }
            if (e instanceof AuthenticationException) {
                return new TargetFailure("the broker " + target + " refuses the login (" + e.getMessage() + "): check the sasl settings in"
                        + " --kafka-config", true, e);
            }
            if (e instanceof UnsupportedVersionException) {
                return new TargetFailure("the broker " + target + " is too old (" + e.getMessage() + "): the bridge needs Kafka 2.1 or later",
                        true, e);
            }
            if (e instanceof RecordTooLargeException) {
                return new TargetFailure("the broker " + target + " rejects a message as too large (" + e.getMessage()
                        + "): raise max.message.bytes of the topics " + target.topic() + " and " + target.progressTopic(), true, e);
            }
            if (e instanceof ConfigException) {
                return new TargetFailure("Kafka's client refuses its settings (" + e.getMessage() + "): check --brokers and --kafka-config",
                        true, e);
            }
            if (e instanceof TimeoutException || e instanceof org.apache.kafka.common.errors.TimeoutException) {
                try {
                    connect(target);
                } catch (TargetFailure none) {
                    return none;
                }
                return new TargetFailure("the broker " + target + " has not answered for " + KafkaTarget.PATIENCE_MS / 1_000 + " s: is it a"
                        + " Kafka broker, with the TLS and login that --kafka-config says, and does it reach its own cluster?", false, e);
            }
        }
        return new TargetFailure("the broker " + target + " failed (" + failure.getMessage() + ")", false, failure);
    }

    private static String deed(KafkaTarget target, Throwable e) {
        return e instanceof TopicAuthorizationException topic ? "use the topics " + topic.unauthorizedTopics()
                + " (it must read and write " + target.progressTopic() + ", and write " + target.topic() + ")"
                : e instanceof TransactionalIdAuthorizationException ? "use the transactional id " + target.transactionalId()
                : "do that (" + e.getMessage() + ")";
    }
}
