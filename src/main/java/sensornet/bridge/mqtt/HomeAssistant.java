package sensornet.bridge.mqtt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import sensornet.base.BoundedMap;
import sensornet.base.Checksum;
import sensornet.catalog.Catalog;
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
    /** For each sensor, how it was last shown. */
    private final Map<String, Device> devices = BoundedMap.of(StateTopics.MOST_SENSORS);
    private final Supplier<Catalog> source;
    private Catalog catalog = Catalog.EMPTY;

    /**
     * A sensor as Home Assistant knows it.
     *
     * @param id of several ids with one name the first, so that entities and their history outlast a new radio id, and a new name
     */
    private record Device(String id, String name, boolean isHidden) {
    }

    HomeAssistant(Topics topics) {
        this(topics, () -> Catalog.EMPTY);
    }

    HomeAssistant(Topics topics, Supplier<Catalog> source) {
        this.topics = topics;
        this.source = source;
    }

    /** Whether names or hidden sensors have changed. Then every sensor may have messages. */
    boolean refresh() {
        Catalog before = catalog;
        catalog = source.get();
        return catalog != before;
    }

    /** The messages for what has changed since the last call. */
    List<Publication> messages(SensorState sensor, long now) {
        String id = sensor.id();
        Device device = new Device(catalog.ids(id).get(0), catalog.name(id), catalog.isHidden(id));
        boolean renewed = !device.equals(Objects.requireNonNullElse(devices.put(id, device), new Device(id, id, false)));
        Map<String, Long> expiries = announced.computeIfAbsent(id, same -> new HashMap<>());
        List<Publication> messages = new ArrayList<>();
        if (renewed) {
            expiries.clear();
        }
        sensor.quantities().forEach((quantity, latest) -> {
            long seconds = latest.remaining(now) / 1_000;
            boolean changed = (latest.takeChange() || renewed && (seconds > 0 || device.id().equals(id))) && !device.isHidden();
            if (renewed && (device.isHidden() || !device.id().equals(id))) {
                messages.add(Publication.retained(configTopic(id, quantity), "")); // removes the entity
            }
            Long expiry = latest.lifetime() / 1_000;
            // A new announcement makes the entity unavailable until its next value, so it waits for one.
            if (changed && !expiry.equals(expiries.put(quantity, expiry))) {
                messages.add(config(device, quantity, expiry));
            }
            if (changed && seconds > 0) {
                messages.add(new Publication(topics.current(device.id(), quantity), sensor.json(quantity), true, Map.of(), seconds));
            }
        });
        return messages;
    }

    /** For quantities whose values were undone. One that has no other loses its entity. What several ids share is left to expire. */
    List<Publication> withdrawals(SensorState sensor, Set<String> quantities) {
        List<Publication> messages = new ArrayList<>();
        for (String quantity : source.get().ids(sensor.id()).size() > 1 ? Set.<String>of() : quantities) {
            messages.add(Publication.retained(topics.current(sensor.id(), quantity), ""));
            if (!sensor.quantities().containsKey(quantity)) {
                announced.computeIfAbsent(sensor.id(), id -> new HashMap<>()).remove(quantity);
                messages.add(Publication.retained(configTopic(sensor.id(), quantity), ""));
            }
        }
        return messages;
    }

    private String node(String id) {
        String path = topics.prefix() + "/" + id;
        return path.replaceAll("[^A-Za-z0-9-]", "_") + "-" + Checksum.of(path);
    }

    private String configTopic(String id, String quantity) {
        return "homeassistant/sensor/" + node(id) + "/" + quantity + "/config";
    }

    private Publication config(Device device, String quantity, long expiry) {
        String id = device.id();
        String node = node(id);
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
        json.name("device").beginObject().name("identifiers").beginArray().value(node).endArray().member("name", device.name())
                .member("manufacturer", "Sensornet").endObject();
        json.name("origin").beginObject().member("name", "Sensornet").endObject().endObject();
        return Publication.retained(configTopic(id, quantity), json.toString());
    }
}
