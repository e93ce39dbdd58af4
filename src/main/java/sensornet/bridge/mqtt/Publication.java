package sensornet.bridge.mqtt;

import java.util.Map;

/**
 * One MQTT message.
 *
 * @param retained whether the broker keeps it for later subscribers, in place of the last one of the topic
 * @param properties the user properties
 */
public record Publication(String topic, String payload, boolean retained, Map<String, String> properties) {

    static Publication retained(String topic, String payload) {
        return new Publication(topic, payload, true, Map.of());
    }
}
