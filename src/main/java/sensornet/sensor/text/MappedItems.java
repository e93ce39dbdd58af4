package sensornet.sensor.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import sensornet.sensor.source.FieldNames;

/**
 * Previews the items of a JSON list with the {@code map} options applied. The preview decides how the list is split into readings, and
 * whether an item has its own time. The real fields keep their names until their sensor is known.
 *
 * @param maps returns the mappings for a device in the message, or for the sender if the argument is null
 */
record MappedItems(Function<JsonPart.Origin, Map<String, String>> maps) {
    static final MappedItems NONE = new MappedItems(device -> Map.of());

    List<Map<?, ?>> of(List<Map<?, ?>> items, UnaryOperator<JsonPart.Origin> below) {
        return items.stream().<Map<?, ?>>map(item -> of(item, below)).toList();
    }

    /** @param below prefixes the item's device name with the names of the enclosing devices */
    Map<?, ?> of(Map<?, ?> item, UnaryOperator<JsonPart.Origin> below) {
        if (this == NONE || (JsonNames.hasTime(item) && JsonNames.hasMainQuantity(item, false))) {
            return item;
        }
        Map<String, String> targets = maps.apply(below.apply(JsonNames.origin(item)));
        Map<Object, Object> all = new LinkedHashMap<>(item);
        for (Field field : JsonFields.of(item, false)) {
            String target = targets.get(FieldNames.of(field.path()));
            if (target != null && !JsonNames.isId(target)) {
                all.putIfAbsent(target, field.text());
            }
        }
        return all;
    }
}
