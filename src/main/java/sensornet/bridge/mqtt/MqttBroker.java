package sensornet.bridge.mqtt;

import com.hivemq.client.mqtt.MqttClientSslConfig;
import java.nio.charset.StandardCharsets;

/**
 * Where the broker is, and how to log in.
 *
 * @param tls null without TLS
 * @param user null for none
 * @param password null for none
 */
public record MqttBroker(String host, int port, MqttClientSslConfig tls, String user, String password) {
    byte[] passwordBytes() {
        return password.getBytes(StandardCharsets.UTF_8);
    }

    /** Without the password. */
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
