package sensornet.bridge.mqtt;

import com.hivemq.client.mqtt.MqttClient;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5ClientBuilder;
import com.hivemq.client.mqtt.mqtt5.datatypes.Mqtt5UserProperties;
import com.hivemq.client.mqtt.mqtt5.datatypes.Mqtt5UserProperty;
import com.hivemq.client.mqtt.mqtt5.message.connect.connack.Mqtt5ConnAck;
import com.hivemq.client.mqtt.mqtt5.message.disconnect.Mqtt5DisconnectReasonCode;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;
import java.io.Closeable;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import sensornet.bridge.common.TargetFailure;

/**
 * One connection to a broker. It is never mended: when it ends, its owner starts again from what the broker has acknowledged.
 * Any thread may send; the messages of one thread stay in their order.
 */
public final class MqttSession implements Publisher, Closeable {
    /** Messages without acknowledgement: this bounds the memory. */
    private static final int WINDOW = 1_000;
    private static final int ANSWER_MS = 20_000;
    private static final int KEEP_ALIVE_SECONDS = 15;

    private final MqttBroker broker;
    private final Mqtt5AsyncClient client;
    private final Semaphore room = new Semaphore(WINDOW);
    private final int mostPacketBytes;
    private volatile boolean connected;
    private volatile long answeredAt = System.nanoTime();
    private volatile TargetFailure failure;

    /**
     * Connects.
     *
     * @param name of the client; a connection of another client with this name ends
     * @param will what the broker publishes when the connection ends; null for none
     */
    public MqttSession(MqttBroker broker, String name, Publication will) throws TargetFailure {
        this.broker = broker;
        Mqtt5ClientBuilder builder = MqttClient.builder().useMqttVersion5().identifier(name).serverHost(broker.host()).serverPort(broker.port())
                .executorConfig().nettyThreads(1).applyExecutorConfig()
                .addDisconnectedListener(context -> fail(context.getCause(), null));
        if (broker.tls() != null) {
            builder = builder.sslConfig(broker.tls());
        }
        if (broker.user() != null) {
            var login = builder.simpleAuth().username(broker.user());
            builder = (broker.password() == null ? login : login.password(broker.passwordBytes())).applySimpleAuth();
        }
        if (will != null) {
            builder = builder.willPublish(message(will));
        }
        client = builder.buildAsync();
        CompletableFuture<Mqtt5ConnAck> accepted = client.connectWith().cleanStart(true).sessionExpiryInterval(0)
                .keepAlive(KEEP_ALIVE_SECONDS).send();
        try {
            mostPacketBytes = answer(accepted, null).getRestrictions().getMaximumPacketSize();
        } catch (TargetFailure e) {
            accepted.thenRun(client::disconnect); // a broker that wakes up may still accept it
            throw e;
        }
        connected = true;
    }

    private static Mqtt5Publish message(Publication publication) {
        Mqtt5UserProperties properties = Mqtt5UserProperties.of(publication.properties().entrySet().stream()
                .map(each -> Mqtt5UserProperty.of(each.getKey(), each.getValue())).toList());
        var message = Mqtt5Publish.builder().topic(publication.topic()).payload(publication.payload().getBytes(StandardCharsets.UTF_8))
                .qos(MqttQos.AT_LEAST_ONCE).retain(publication.retained()).userProperties(properties);
        return (publication.expirySeconds() > 0 ? message.messageExpiryInterval(publication.expirySeconds()) : message).build();
    }

    private <T> T answer(CompletableFuture<T> future, String topic) throws TargetFailure {
        try {
            return future.get(ANSWER_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            fail(e.getCause(), topic);
        } catch (TimeoutException e) {
            fail(e, topic);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            fail(e, topic);
        }
        throw failure;
    }

    /** The first cause counts: the others follow from it. */
    private synchronized void fail(Throwable cause, String topic) {
        if (failure == null) {
            failure = MqttTrouble.of(broker, cause, connected, topic);
        }
    }

    @Override
    public void send(Publication publication) throws TargetFailure {
        if (publication.packetSize() > mostPacketBytes) { // the client would drop the user properties to make it fit
            throw new MessageTooLarge("the broker " + broker + " takes packets of at most " + mostPacketBytes + " bytes, and a message for "
                    + publication.topic() + " has " + publication.packetSize() + ": raise its limit (Mosquitto: max_packet_size)", null);
        }
        acquire(1);
        client.publish(message(publication)).whenComplete((result, error) -> {
            Throwable cause = error != null ? error : result.getError().orElse(null);
            if (cause != null) {
                fail(cause, publication.topic());
            }
            answeredAt = System.nanoTime();
            room.release();
        });
    }

    @Override
    public void settle() throws TargetFailure {
        acquire(WINDOW);
        room.release(WINDOW);
    }

    private void acquire(int messages) throws TargetFailure {
        long since = System.nanoTime();
        try {
            while (!room.tryAcquire(messages, 100, TimeUnit.MILLISECONDS)) {
                check();
                if (System.nanoTime() - Math.max(since, answeredAt) > ANSWER_MS * 1_000_000L) {
                    fail(new TimeoutException(), null);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            fail(e, null);
        }
        check();
    }

    /** @throws TargetFailure the connection has ended, or a message was refused */
    public void check() throws TargetFailure {
        if (failure != null) {
            throw failure;
        }
    }

    /** Passes on what others publish on a topic, beginning with the retained one. They come on another thread. */
    public void subscribe(String topic, Consumer<String> sink) throws TargetFailure {
        answer(client.subscribeWith().topicFilter(topic).qos(MqttQos.AT_LEAST_ONCE)
                .callback(message -> sink.accept(new String(message.getPayloadAsBytes(), StandardCharsets.UTF_8))).send(), topic);
    }

    /** The same with QoS 0, for more retained messages than a broker queues for a client that has to acknowledge them. */
    void subscribeUnacknowledged(String filter, Consumer<Publication> sink) throws TargetFailure {
        answer(client.subscribeWith().topicFilter(filter).qos(MqttQos.AT_MOST_ONCE).callback(message -> {
            Map<String, String> properties = new LinkedHashMap<>();
            message.getUserProperties().asList().forEach(each -> properties.put(each.getName().toString(), each.getValue().toString()));
            sink.accept(new Publication(message.getTopic().toString(), new String(message.getPayloadAsBytes(), StandardCharsets.UTF_8),
                    message.isRetain(), properties));
        }).send(), filter);
    }

    /** Ends the connection, if it has not ended. The broker publishes the will, as after a failure. */
    @Override
    public void close() {
        // Also after a failure: a broker that refused a message, or was slow, still has the connection.
        CompletableFuture<?> end = client.disconnectWith().reasonCode(Mqtt5DisconnectReasonCode.DISCONNECT_WITH_WILL_MESSAGE).send();
        if (failure == null) {
            try {
                end.get(2, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                // The broker finds out by itself.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
