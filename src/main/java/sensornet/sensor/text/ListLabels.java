package sensornet.sensor.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sensornet.sensor.source.FieldNames;
import sensornet.sensor.source.FieldRules;
import sensornet.sensor.source.Quantity;

/**
 * Decides whether the labels in a sender's list of readings name its probes, or are a status such as "normal" and "warm".
 *
 * @param ids gives the sensor id that a probe of this sender would have
 */
record ListLabels(String sender, KeptColumns kept, FieldRules wanted, Function<JsonPart.Origin, String> ids) {
    private static final Pattern LABEL = Pattern.compile(".*label|title|alias|caption|(?:display|nick|probe|channel)name");
    private static final String NAME = "name";
    private static final String STATUS = "status";

    private record Item(JsonPart.Origin label, Set<String> time) {
    }

    /** Returns the item with its label as its name, if it has no other name. */
    static Map<?, ?> asName(Map<?, ?> item) {
        Map<Object, Object> named = new LinkedHashMap<>(item);
        labelKey(item).ifPresent(key -> named.put("name", named.remove(key)));
        return named;
    }

    private static Optional<String> labelKey(Map<?, ?> item) {
        return item.keySet().stream().map(String.class::cast)
                .filter(key -> LABEL.matcher(JsonNames.plain(key)).matches() && JsonNames.origin(item) == null).findFirst();
    }

    /** Returns whether the list filled the sender's own file before anything was decided about its labels. It then continues there. */
    boolean hasFilledSender(String path) {
        boolean hasMain = kept.hasMain(sender, Quantity.TEMPERATURE) || kept.hasMain(sender, Quantity.HUMIDITY);
        return hasMain && kept.choice(sender, subject(path)).isEmpty();
    }

    /**
     * Returns whether the labels name probes. The first list decides, since a short one cannot show that its label is a status.
     *
     * @param below puts the names of the enclosing devices before a label
     */
    boolean areNames(List<Map<?, ?>> list, String path, UnaryOperator<JsonPart.Origin> below) {
        if (list.stream().flatMap(item -> labelKey(item).stream()).anyMatch(key -> isDropped(key) || isDropped(path + '.' + key))) {
            return false;
        }
        List<Item> items = list.stream().map(item -> new Item(JsonNames.origin(asName(item)), time(item)))
                .filter(item -> item.label != null).distinct().toList();
        List<JsonPart.Origin> labels = items.stream().map(Item::label).distinct().toList();
        boolean shareTime = items.stream().map(Item::time).distinct().count() < items.size();
        boolean areProbes = shareTime || labels.stream().map(below).map(ids).anyMatch(kept.record().recorded());
        boolean repeats = labels.size() < items.size();
        String first = kept.keepFirst(sender, subject(path), repeats && !areProbes ? STATUS : NAME);
        return areProbes || first.equals(NAME);
    }

    private boolean isDropped(String path) {
        return wanted.dropped().contains(FieldNames.of(path));
    }

    private static Set<String> time(Map<?, ?> item) {
        return item.keySet().stream().filter(JsonNames::isTime).map(key -> JsonFields.text(JsonFields.timeIn(item.get(key))))
                .collect(Collectors.toSet());
    }

    private static String subject(String path) {
        return "kind of label in '" + FieldNames.of(path) + "'";
    }
}
