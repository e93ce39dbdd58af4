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
import java.util.stream.Stream;
import sensornet.domain.choice.SeenFields;
import sensornet.sensor.source.FieldNames;
import sensornet.sensor.source.FieldRules;
import sensornet.sensor.source.Quantity;

/**
 * Decides whether the labels in a sender's list of readings name its probes, or are a status such as "normal" and "warm".
 *
 * @param senderRules the options that apply to the sender
 * @param sourceRules those of the options that apply to every sensor of the source
 * @param ids gives the sensor id that a part of this sender's message would have
 */
record ListLabels(String sender, KeptColumns kept, FieldRules senderRules, FieldRules sourceRules, Function<JsonPart, String> ids,
                  UnmatchedMaps unmatched) {
    static final Pattern LABEL = Pattern.compile(".*label|title|alias|caption|(?:display|nick|probe|channel)name");
    static final String NAME = "name";
    private static final String STATUS = "status";

    private record Item(JsonPart.Origin label, Set<String> time) {
    }

    /** Returns the item with its label key, such as "alias", renamed to "name". An item that already names a device is unchanged. */
    static Map<?, ?> asName(Map<?, ?> item) {
        return labelKey(item).<Map<?, ?>>map(key -> asName(item, key)).orElse(item);
    }

    private static Map<Object, Object> asName(Map<?, ?> item, String key) {
        Map<Object, Object> named = new LinkedHashMap<>(item);
        if (named.containsKey(key)) {
            named.put(NAME, named.remove(key));
        }
        return named;
    }

    private static Optional<String> labelKey(Map<?, ?> item) {
        return item.keySet().stream().map(String.class::cast)
                .filter(key -> LABEL.matcher(JsonNames.plain(key)).matches() && JsonNames.origin(item) == null).findFirst();
    }

    /** Returns the key that the user's {@code map} option maps to {@code name}, if the list has such a key. */
    Optional<String> mappedKey(List<Map<?, ?>> list, String path) {
        if (!senderRules.names().containsValue(NAME)) {
            return Optional.empty();
        }
        Optional<String> found = list.stream().flatMap(item -> item.keySet().stream()).map(String.class::cast).distinct()
                .filter(key -> isMapped(senderRules, key, path) && !isOverruled(key, path)).findFirst();
        found.ifPresent(key -> unmatched.noteMatched(sender, spellings(key, path)));
        return found;
    }

    /**
     * Returns whether the user's {@code drop} option for the key overrides the {@code map} option for it. Normally {@code drop} wins. But a
     * {@code map} for this one sensor wins over a {@code drop} for all sensors of the source.
     */
    private boolean isOverruled(String key, String path) {
        boolean isMapMoreSpecific = isDropped(sourceRules, key, path) && !isMapped(sourceRules, key, path);
        return isDropped(senderRules, key, path) && !isMapMoreSpecific;
    }

    /**
     * Returns the item with {@code key} renamed to "name", so that its value names the probe. If the item has a {@code sensor_id} or a
     * hardware address, that alone would become the probe's id, so the name is appended to it, as in {@code logger1-fridge}.
     */
    static Map<?, ?> namedBy(String key, Map<?, ?> item) {
        Map<Object, Object> named = asName(item, key);
        Map<Object, Object> unnamed = new LinkedHashMap<>(named);
        Object label = unnamed.remove(NAME);
        JsonPart.Origin device = JsonNames.origin(unnamed);
        if (item.containsKey(key) && JsonNames.namesDevice(NAME, label) && JsonNames.origin(named).equals(device)) {
            named.put(Meaning.SENSOR_ID, device.name() + '-' + JsonFields.text(label));
        }
        return named;
    }

    /**
     * Returns whether the list's items are already recorded as separate sensors, under the ids that release 0.10.0 built from their fields.
     * The caller keeps these ids instead of building new ones from the labels.
     *
     * @param below prefixes a device's name with the names of the enclosing devices; for null, it returns the enclosing device
     */
    boolean haveOtherIds(String key, List<Map<?, ?>> list, UnaryOperator<JsonPart.Origin> below) {
        List<String> former = list.stream()
                .map(item -> new JsonPart(below.apply(JsonNames.origin(item)), List.of(Field.of(key, JsonFields.text(item.get(key))))))
                .distinct().map(ids).toList();
        boolean areSeparate = Set.copyOf(former).size() == former.size() && !former.contains(id(below.apply(null)));
        return areSeparate && former.stream().anyMatch(kept.record().recorded());
    }

    boolean hasSensor(JsonPart.Origin device) {
        return kept.record().recorded().test(id(device));
    }

    private String id(JsonPart.Origin device) {
        return ids.apply(new JsonPart(device, List.of()));
    }

    /**
     * Returns whether the list seems to have been recorded unsplit, under the sender's id: that sensor has a temperature or humidity, and
     * no decision about the list's labels is stored. Such a list continues in the sender's CSV file.
     */
    boolean hasFilledSender(String path) {
        boolean hasMain = kept.hasMain(sender, Quantity.TEMPERATURE) || kept.hasMain(sender, Quantity.HUMIDITY);
        return hasMain && kept.choice(sender, subject(path)).isEmpty();
    }

    /**
     * Reports a finding once a list that is not split has had a second label, since its one sensor may then mix several probes. The labels
     * are stored, because each probe may come in a batch of its own, and the finding must return after a restart.
     */
    void warnIfLabelsDiffer(List<Map<?, ?>> list, String path) {
        Optional<String> key = usableLabelKey(list, path);
        // A lone item whose value needs a map= option is the sender's current reading, and its label is taken for a status.
        boolean isCurrentReading = list.size() == 1 && !JsonNames.hasMainQuantity(list, true);
        if (key.isEmpty() || isCurrentReading) {
            return;
        }
        String prefix = FieldNames.of(path) + ':';
        Stream<String> earlier = kept.seen().get(sender, SeenFields.LABELS).stream().filter(label -> label.startsWith(prefix));
        Stream<String> current = items(list.stream().filter(item -> labelKey(item).isPresent()).toList()).stream()
                .map(item -> prefix + NamedIds.checked(item.label.name()));
        List<String> labels = Stream.concat(earlier, current).distinct().limit(2).toList();
        labels.forEach(label -> kept.seen().add(sender, SeenFields.LABELS, label));
        if (labels.size() > 1) {
            doubt(key.get(), path);
        }
    }

    /** As {@link #areNames}, for a list that is otherwise left out. Even a constant label then raises the finding. */
    boolean splitOrWarn(List<Map<?, ?>> list, String path, UnaryOperator<JsonPart.Origin> below) {
        boolean areNames = areNames(list, path, below);
        if (!areNames) {
            usableLabelKey(list, path).ifPresent(key -> doubt(key, path));
        }
        return areNames;
    }

    /**
     * Returns whether the items' labels name probes ("fridge") rather than a status ("warm"). A status is recognised by repeating within a
     * list. A later list may be too short to show a repetition, so the decision for the first list is stored.
     *
     * @param below prefixes a label with the names of the enclosing devices
     */
    boolean areNames(List<Map<?, ?>> list, String path, UnaryOperator<JsonPart.Origin> below) {
        Optional<String> key = usableLabelKey(list, path);
        if (key.isEmpty()) {
            return false;
        }
        boolean areProbes = areProbes(list, path, below);
        List<Item> items = items(list);
        boolean repeats = items.stream().map(Item::label).distinct().count() < items.size();
        boolean mayBeStatus = repeats && !JsonNames.plain(key.get()).endsWith(NAME);
        String first = kept.keepFirst(sender, subject(path), mayBeStatus && !areProbes ? STATUS : NAME);
        if (first.equals(STATUS)) {
            warnIfLabelsDiffer(list, path);
        }
        return areProbes || first.equals(NAME);
    }

    /**
     * Returns whether the labels clearly name probes rather than a status. They do if two items have different labels but the same time, if
     * a label already has its own sensor, or if the labels of the sender's first such list were taken as names.
     */
    boolean areProbes(List<Map<?, ?>> list, String path, UnaryOperator<JsonPart.Origin> below) {
        List<Item> items = items(list);
        boolean shareTime = items.stream().map(Item::time).distinct().count() < items.size();
        return shareTime || items.stream().map(Item::label).distinct().map(below).anyMatch(this::hasSensor)
                || NAME.equals(kept.choice(sender, subject(path)).get("first"));
    }

    private static List<Item> items(List<Map<?, ?>> list) {
        return list.stream().map(item -> new Item(JsonNames.origin(asName(item)), time(item)))
                .filter(item -> item.label != null).distinct().toList();
    }

    /** Returns the key that holds the list's labels, or empty if there is none or a {@code drop} option names it. */
    private Optional<String> usableLabelKey(List<Map<?, ?>> list, String path) {
        List<String> keys = list.stream().flatMap(item -> labelKey(item).stream()).distinct().toList();
        return keys.stream().anyMatch(key -> isDropped(senderRules, key, path)) ? Optional.empty() : keys.stream().findFirst();
    }

    private void doubt(String key, String path) {
        kept.doubtLabel(sender, FieldNames.of(key), FieldNames.of(path));
    }

    private static boolean isMapped(FieldRules rules, String key, String path) {
        return spellings(key, path).stream().map(rules.names()::get).anyMatch(NAME::equals);
    }

    private static boolean isDropped(FieldRules rules, String key, String path) {
        return spellings(key, path).stream().anyMatch(rules.dropped()::contains);
    }

    /** Returns the two ways in which an option can name the key: without and with the list's path. */
    private static List<String> spellings(String key, String path) {
        return List.of(FieldNames.of(key), FieldNames.of(path + '.' + key));
    }

    private static Set<String> time(Map<?, ?> item) {
        return item.keySet().stream().filter(JsonNames::isTime).map(key -> JsonFields.text(JsonFields.timeIn(item.get(key))))
                .collect(Collectors.toSet());
    }

    private static String subject(String path) {
        return "kind of label in '" + FieldNames.of(path) + "'";
    }
}
