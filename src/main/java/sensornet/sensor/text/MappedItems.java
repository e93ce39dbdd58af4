package sensornet.sensor.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import sensornet.sensor.source.FieldNames;

/**
 * Shows the items of a list with the values and times that {@code map} options give them. The result only decides whether the list holds
 * readings. The fields themselves keep their names until their sensor is known.
 *
 * @param maps gives the maps that apply to a device in the message, or to the sender for null
 */
record MappedItems(Function<JsonPart.Origin, Map<String, String>> maps) {
    static final MappedItems NONE = new MappedItems(device -> Map.of());

    List<Map<?, ?>> of(List<Map<?, ?>> items, UnaryOperator<JsonPart.Origin> below) {
        return items.stream().<Map<?, ?>>map(item -> of(item, below)).toList();
    }

    /** @param below puts the names of the enclosing devices before that of the item */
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
