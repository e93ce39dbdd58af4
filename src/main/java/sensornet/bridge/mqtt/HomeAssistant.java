package sensornet.bridge.mqtt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sensornet.base.BoundedMap;
import sensornet.base.Checksum;
import sensornet.json.JsonWriter;

/**
 * Makes the messages for Home Assistant's MQTT integration: discovery and values. Home Assistant takes any message on an entity's
 * topic, a retained one too, as a sign of life at that moment. So each quantity has a topic of its own, which gets only current
 * values, and the broker forgets them when they expire. One thread.
 */
final class HomeAssistant {
    private final Topics topics;
    /** For each sensor and quantity, the expiry that was announced. */
    private final Map<String, Map<String, Long>> announced = BoundedMap.of(StateTopics.MOST_SENSORS);

    HomeAssistant(Topics topics) {
        this.topics = topics;
    }

    /** The messages for what has changed since the last call. */
    List<Publication> messages(SensorState sensor, long now) {
        Map<String, Long> expiries = announced.computeIfAbsent(sensor.id(), id -> new HashMap<>());
        List<Publication> messages = new ArrayList<>();
        sensor.quantities().forEach((quantity, latest) -> {
            boolean changed = latest.takeChange();
            Long expiry = latest.lifetime() / 1_000;
            // A new announcement makes the entity unavailable until its next value, so it waits for one.
            if (changed && !expiry.equals(expiries.put(quantity, expiry))) {
                messages.add(config(sensor.id(), quantity, expiry));
            }
            long seconds = latest.remaining(now) / 1_000;
            if (changed && seconds > 0) {
                messages.add(new Publication(topics.current(sensor.id(), quantity), sensor.json(quantity), true, Map.of(), seconds));
            }
        });
        return messages;
    }

    /** What Home Assistant calls the sensor. The ids of the device and its entities do not depend on it. */
    private static String deviceName(String id) {
        return id;
    }

    private Publication config(String id, String quantity, long expiry) {
        String path = topics.prefix() + "/" + id;
        String node = path.replaceAll("[^A-Za-z0-9-]", "_") + "-" + Checksum.of(path);
        EntityKind kind = EntityKind.of(quantity);
        String value = "value_json['" + quantity + "']"; // with a dot, items, update and others would be methods of Python's dict
        JsonWriter json = new JsonWriter().beginObject().member("name", kind.label(quantity)).member("unique_id", node + "-" + quantity)
                .member("state_topic", topics.current(id, quantity))
                .member("value_template", "{{ " + value + " if " + value + " is number else '' }}")
                .member("state_class", kind.stateClass());
        if (kind.deviceClass() != null) {
            json.member("device_class", kind.deviceClass());
        }
        if (kind.unit() != null) {
            json.member("unit_of_measurement", kind.unit());
        }
        json.member("expire_after", expiry);
        json.member("availability_topic", topics.status()).member("availability_template", "{{ value_json.state }}");
        json.name("device").beginObject().name("identifiers").beginArray().value(node).endArray().member("name", deviceName(id))
                .member("manufacturer", "Sensornet").endObject();
        json.name("origin").beginObject().member("name", "Sensornet").endObject().endObject();
        return Publication.retained("homeassistant/sensor/" + node + "/" + quantity + "/config", json.toString());
    }
}
