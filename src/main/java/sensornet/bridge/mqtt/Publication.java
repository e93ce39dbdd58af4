package sensornet.bridge.mqtt;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * One MQTT message.
 *
 * @param retained whether the broker keeps it for later subscribers, in place of the last one of the topic
 * @param properties the user properties
 * @param expirySeconds after which the broker forgets it; 0 for never
 */
public record Publication(String topic, String payload, boolean retained, Map<String, String> properties, long expirySeconds) {

    public Publication(String topic, String payload, boolean retained, Map<String, String> properties) {
        this(topic, payload, retained, properties, 0);
    }

    static Publication retained(String topic, String payload) {
        return new Publication(topic, payload, true, Map.of());
    }

    /** In bytes, as an MQTT 5 PUBLISH packet with QoS 1 and without a topic alias. */
    int packetSize() {
        int ofProperties = expirySeconds > 0 ? 5 : 0;
        for (Map.Entry<String, String> each : properties.entrySet()) {
            ofProperties += 5 + bytes(each.getKey()) + bytes(each.getValue());
        }
        return 1 + withLength(2 + bytes(topic) + 2 + withLength(ofProperties) + bytes(payload));
    }

    private static int withLength(int bytes) {
        return bytes + (bytes < 1 << 7 ? 1 : bytes < 1 << 14 ? 2 : bytes < 1 << 21 ? 3 : 4);
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
