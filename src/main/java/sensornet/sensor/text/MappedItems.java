package sensornet.sensor.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.sensor.source.FieldNames;

/**
 * Shows the items of a list with the values and times that {@code map} options give them. The result only decides whether the list holds
 * readings. The fields themselves keep their names until their sensor is known.
 *
 * @param ofSender the maps that apply to the sender's own readings
 * @param ofDevices the maps that also apply to the other devices in its message
 */
record MappedItems(Map<String, String> ofSender, Map<String, String> ofDevices) {
    static final MappedItems NONE = new MappedItems(Map.of(), Map.of());

    /** @param owner the device that encloses the items, or null for the sender */
    List<Map<?, ?>> of(List<Map<?, ?>> items, JsonPart.Origin owner) {
        return items.stream().<Map<?, ?>>map(item -> of(item, owner)).toList();
    }

    Map<?, ?> of(Map<?, ?> item, JsonPart.Origin owner) {
        if (ofSender.isEmpty()) {
            return item;
        }
        boolean isOfSender = owner == null && JsonNames.origin(item) == null;
        return withTargets(item, isOfSender ? ofSender : ofDevices);
    }

    /** Returns whether the items would have a main quantity as sensors of their own. */
    boolean measureAsDevices(List<Map<?, ?>> items) {
        return items.stream().anyMatch(item -> JsonNames.hasMainQuantity(withTargets(item, ofDevices), true));
    }

    private static Map<?, ?> withTargets(Map<?, ?> item, Map<String, String> maps) {
        Map<Object, Object> all = new LinkedHashMap<>(item);
        for (Field field : JsonFields.of(item, false)) {
            String target = maps.get(FieldNames.of(field.path()));
            if (target != null && !JsonNames.isId(target)) {
                all.putIfAbsent(target, field.text());
            }
        }
        return all;
    }
}
