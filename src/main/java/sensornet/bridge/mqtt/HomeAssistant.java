package sensornet.bridge.mqtt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import sensornet.base.BoundedMap;
import sensornet.base.Checksum;
import sensornet.base.json.JsonWriter;
import sensornet.monitor.catalog.Catalog;

/**
 * Makes the messages for Home Assistant's MQTT integration: discovery and values. Home Assistant takes any message on an entity's
 * topic, a retained one too, as a sign of life at that moment. So each quantity has a topic of its own, which gets only current
 * values, and the broker forgets them when they expire. A sensor's entity follows the first of its probes that still reports, and each
 * additional probe has an entity of its own, since alternating values would hide a thaw. One thread.
 */
final class HomeAssistant {
    private static final Announcement REMOVED = new Announcement("", 0);

    private final Topics topics;
    /** For each device and quantity, what was announced. */
    private final Map<String, Map<String, Announcement>> announced = BoundedMap.of(StateTopics.MOST_SENSORS);
    /** For each sensor, how it was last shown. */
    private final Map<String, Device> devices = BoundedMap.of(StateTopics.MOST_SENSORS);
    private final Supplier<Catalog> source;
    private final Predicate<String> isRetired;
    private Catalog catalog = Catalog.EMPTY;

    /**
     * A sensor as Home Assistant knows it.
     *
     * @param id of several ids with one name the first, so that entities and their history outlast a new radio id, and a new name
     */
    private record Device(String id, String name, boolean isHidden) {
    }

    private record Announcement(String name, long expiry) {
    }

    HomeAssistant(Topics topics) {
        this(topics, () -> Catalog.EMPTY, id -> false);
    }

    HomeAssistant(Topics topics, Supplier<Catalog> source, Predicate<String> isRetired) {
        this.topics = topics;
        this.source = source;
        this.isRetired = isRetired;
    }

    /** Whether names or hidden sensors have changed. Then every sensor may have messages. */
    boolean refresh() {
        Catalog before = catalog;
        catalog = source.get();
        return catalog != before;
    }

    /**
     * Returns the messages for what has changed since the last call.
     *
     * @param states returns the state of a probe, or null
     */
    List<Publication> messages(SensorState sensor, Function<String, SensorState> states, long now) {
        String id = sensor.id();
        Device device = new Device(catalog.ids(id).get(0), catalog.name(id), catalog.isHidden(id));
        boolean renewed = !device.equals(Objects.requireNonNullElse(devices.put(id, device), new Device(id, id, false)));
        List<Publication> messages = new ArrayList<>();
        sensor.quantities().forEach((quantity, latest) -> {
            boolean changed = latest.takeChange() || renewed;
            List<String> reporting = device.isHidden() ? List.of() : reporting(catalog.ids(id), quantity, states);
            for (String probe : catalog.ids(id)) {
                boolean isMain = probe.equals(device.id());
                boolean isSecond = reporting.indexOf(probe) > 0;
                SensorState state = states.apply(probe);
                LatestValue value = state == null ? null : state.quantities().get(quantity);
                boolean isOfPair = value != null && value.overlaps().update(device.id(), isSecond, now) && !isRetired.test(probe);
                if (device.isHidden() || !isMain && !isOfPair) {
                    remove(probe, quantity, messages);
                } else if (changed && !isMain && probe.equals(id)) {
                    show(new Device(id, device.name() + " (" + id + ")", false), sensor, quantity, now, messages);
                }
            }
            if (changed && reporting.indexOf(id) == 0) {
                show(device, sensor, quantity, now, messages);
            }
        });
        return messages;
    }

    /** Returns the probes that are in service and have the quantity, except those that another one has outlived. */
    private List<String> reporting(List<String> ids, String quantity, Function<String, SensorState> states) {
        Map<String, LatestValue> values = new LinkedHashMap<>();
        ids.stream().filter(isRetired.negate()).map(states).filter(state -> state != null && state.quantities().containsKey(quantity))
                .forEach(state -> values.put(state.id(), state.quantities().get(quantity)));
        return values.keySet().stream().filter(id -> values.values().stream().noneMatch(other -> other.hasOutlived(values.get(id))))
                .toList();
    }

    private void show(Device device, SensorState sensor, String quantity, long now, List<Publication> messages) {
        LatestValue latest = sensor.quantities().get(quantity);
        long expiry = latest.lifetime() / 1_000;
        // A new announcement makes the entity unavailable until its next value, so it waits for one.
        if (noteAnnouncement(device.id(), quantity, new Announcement(device.name(), expiry))) {
            messages.add(config(device, quantity, expiry));
        }
        long seconds = latest.remaining(now) / 1_000;
        if (seconds > 0) {
            messages.add(new Publication(topics.current(device.id(), quantity), sensor.json(quantity), true, Map.of(), seconds));
        }
    }

    private void remove(String id, String quantity, List<Publication> messages) {
        if (noteAnnouncement(id, quantity, REMOVED)) {
            messages.add(Publication.retained(configTopic(id, quantity), ""));
        }
    }

    /** Returns whether the announcement differs from the entity's last one. */
    private boolean noteAnnouncement(String id, String quantity, Announcement next) {
        return !next.equals(announced.computeIfAbsent(id, same -> new HashMap<>()).put(quantity, next));
    }

    /** For quantities whose values were undone. One that has no other loses its entity. What several ids share is left to expire. */
    List<Publication> withdrawals(SensorState sensor, Set<String> quantities) {
        List<Publication> messages = new ArrayList<>();
        for (String quantity : source.get().ids(sensor.id()).size() > 1 ? Set.<String>of() : quantities) {
            messages.add(Publication.retained(topics.current(sensor.id(), quantity), ""));
            if (!sensor.quantities().containsKey(quantity)) {
                remove(sensor.id(), quantity, messages);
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
