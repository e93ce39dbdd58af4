package sensornet.sensor.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import sensornet.base.json.JsonReader;
import sensornet.model.payload.Numbers;

/**
 * Reads a message in the form in which {@code mosquitto_sub -F %J} and {@code %j} print it: an object around the payload.
 * The result is the payload's own object, with the topic and the time of arrival added. If the payload is only a value,
 * its name comes from the topic: {@code home/attic/co2} is {@code co2} of {@code home/attic}.
 */
final class MqttMessage {
    /** Last parts of a topic that do not name a quantity. */
    private static final Set<String> NO_NAMES = Set.of("state", "value");

    private MqttMessage() {
    }

    static boolean is(Map<?, ?> object) {
        return object.get("topic") instanceof String && object.containsKey("payload");
    }

    static Object payload(Map<?, ?> message) {
        return message.get("payload") instanceof String text ? value(text.strip()) : message.get("payload");
    }

    /** The members of the payload, and {@code topic} and {@code tst} where the payload has none. */
    static Map<String, Object> members(Map<?, ?> message, Object payload) {
        String topic = (String) message.get("topic");
        Map<String, Object> members = new LinkedHashMap<>();
        if (payload instanceof Map<?, ?> object) {
            ofOneDevice(object).forEach((name, value) -> members.put((String) name, value));
        } else if (payload instanceof List) {
            members.put("values", payload);
        } else {
            String path = topic;
            while (path.indexOf('/') > 0 && NO_NAMES.contains(path.substring(path.lastIndexOf('/') + 1))) {
                path = path.substring(0, path.lastIndexOf('/'));
            }
            int slash = path.lastIndexOf('/');
            members.put(path.substring(slash + 1), payload);
            topic = slash > 0 ? path.substring(0, slash) : topic;
        }
        members.putIfAbsent("topic", topic);
        if (message.get("tst") != null) {
            members.putIfAbsent("tst", message.get("tst"));
        }
        return members;
    }

    /**
     * Tasmota's Zigbee bridge uses one topic for all its devices. Each message has the values of one device, inside two
     * more objects. Its answers to Status 8 and Status 10 have the usual values inside one more. So have messages of Meshtastic, whose
     * {@code id} is that of the message.
     */
    static Map<?, ?> ofOneDevice(Map<?, ?> payload) {
        if (payload.get("payload") instanceof Map<?, ?> values && payload.get("sender") instanceof String && payload.get("from") instanceof JsonFields.Digits node
                && node.text().matches("\\d{1,10}")) {
            Map<Object, Object> members = new LinkedHashMap<>(values);
            members.put("sensor_id", String.format(Locale.ROOT, "%08x", Long.parseLong(node.text()))); // as its apps show it
            members.put("timestamp", payload.get("timestamp"));
            return members;
        }
        if (payload.size() == 1 && payload.get("StatusSNS") instanceof Map<?, ?> status) {
            return status;
        }
        return payload.get("ZbReceived") instanceof Map<?, ?> received && received.size() == 1
                && received.values().iterator().next() instanceof Map<?, ?> device ? device : payload;
    }

    /** The value of a payload that {@code %j} has put in quotes. */
    private static Object value(String text) {
        try {
            return text.startsWith("{") || text.startsWith("[") ? JsonReader.read(text, digits -> new JsonFields.Digits(digits))
                    : Numbers.isNumber(text) ? new JsonFields.Digits(text) : text;
        } catch (IllegalArgumentException e) {
            return text; // the text only begins like an object
        }
    }
}
