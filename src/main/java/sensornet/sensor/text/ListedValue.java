package sensornet.sensor.text;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sensornet.domain.quantity.Conversion;
import sensornet.domain.quantity.UnitOfMeasure;
import sensornet.domain.quantity.UnitsInText;
import sensornet.model.payload.Numbers;
import sensornet.sensor.source.FieldNames;

/**
 * A JSON list item that holds both a name and a value, such as {@code {"value_type":"temperature","value":"12.75"}}.
 *
 * @param origin the device that measured the value, or null for the sender itself
 * @param context the JSON members that give the value's time or name the sender
 * @param title the value's name, including any unit
 */
record ListedValue(JsonPart.Origin origin, Map<Object, Object> context, String title, Object value) {
    private static final List<String> VALUE_KEYS = List.of("value", "val", "v", "reading", "measurementvalue", "state");
    /** The keys that can hold the value's name, in order of preference. Keys that can also name a device come last. */
    private static final List<String> NAME_KEYS = Stream.concat(SingleValue.NAMES.stream(),
            Stream.of("sensortype", "path", "key", "code", "label", "n", "name", "sensor", "measurementid")).toList();
    private static final Pattern DATA_TYPE = Pattern.compile("(?i)|u?int(?:eger)?\\d*|float\\d*|double|number|bool(?:ean)?|string|gauge"
            + "|analog|digital|sensor|.*telemetry");
    private static final Pattern OTHER_VALUE = Pattern.compile("(?:data|sensor|current|actual|measured|raw)(?:value)?|measurement|result");
    /** Matches keys such as "current" or "latest". Beside such a key, an item's {@code v} may mean volts rather than "value". */
    private static final Pattern RIVAL = Pattern.compile(OTHER_VALUE + "|(?:last|latest|newest|recent|now|present|curr?|current|actual"
            + "|measured)(?:value|val|reading|measurement|sample)?");
    /** Comparison operators, which show that an item is a limit and not a measurement. */
    private static final Pattern COMPARISON = Pattern.compile("(?i)above|below|[<>]=?|[gl]te?");
    /** The quantity for each SenseCAP measurement id. SenseCAP's decoders may send only the id. */
    private static final Map<String, String> SENSECAP_IDS = Map.of("4097", "temperature", "4098", "humidity", "4099", "illuminance_lux",
            "4100", "co2_ppm", "4101", "pressure", "4102", "soil temperature", "4103", "soil_moisture_pct");
    private static final Pattern SIGNAL_K = Pattern.compile("(?:environment|navigation|electrical|propulsion|tanks|steering|sensors)\\..+");
    private static final Conversion RATIO = new Conversion(BigDecimal.ZERO, new BigDecimal("1e2"), BigDecimal.ONE);

    /**
     * Parses a list item, or returns null if the item is not a measurement with a name and a value.
     *
     * @param idsNameDevices false if an {@code id} only numbers the items
     */
    static ListedValue of(Map<?, ?> item, boolean idsNameDevices) {
        Map<String, Object> keys = new HashMap<>();
        item.keySet().forEach(key -> keys.put(JsonNames.plain(key), key));
        Object valueKey = VALUE_KEYS.stream().map(keys::get).filter(Objects::nonNull).findFirst().orElse(null);
        List<Object> naming = NAME_KEYS.stream().map(keys::get).filter(key -> key != null && JsonNames.isScalar(item.get(key))
                && !DATA_TYPE.matcher(JsonFields.text(item.get(key))).matches()).toList();
        if (valueKey == null || naming.isEmpty() || isLimit(item, keys)) {
            return null;
        }
        boolean isStatusCode = valueKey.equals(keys.get("state")) && hasOtherValue(item);
        if (isStatusCode || item.keySet().stream().anyMatch(key -> JsonNames.isMainQuantity((String) key))) {
            return null;
        }
        Object nameKey = naming.stream().filter(key -> JsonNames.isMainQuantity(JsonFields.text(item.get(key)))).findFirst()
                .orElse(naming.get(0));
        String name = JsonFields.text(item.get(nameKey));
        if (nameKey.equals("path") && SIGNAL_K.matcher(name).matches()) {
            return ofSignalK(name, item.get(valueKey));
        }
        Map<Object, Object> rest = new LinkedHashMap<>(item);
        rest.keySet().removeIf(key -> key.equals(nameKey) || (key.equals("id") && !idsNameDevices));
        JsonPart.Origin origin = JsonNames.origin(rest);
        String unit = unitIn(rest);
        rest.keySet().removeIf(key -> !JsonNames.isTime(key));
        return of(origin, rest, nameKey.equals(keys.get("measurementid")) ? SENSECAP_IDS.getOrDefault(name, "measurement_" + name) : name,
                unit, item.get(valueKey));
    }

    /**
     * Returns the item's other members that could be the measurement, such as {@code "current":-18.5} beside {@code "v":2.9}. The result is
     * empty unless this value came from the key {@code v}, which may mean either "value" or volts.
     */
    List<ListedValue> rivalsIn(Map<?, ?> item) {
        List<String> keys = item.keySet().stream().map(JsonNames::plain).toList();
        boolean usesKeyV = VALUE_KEYS.stream().filter(keys::contains).findFirst().equals(Optional.of("v"));
        List<ListedValue> rivals = new ArrayList<>();
        item.forEach((key, other) -> {
            String name = JsonNames.plain(key);
            boolean namesValue = (VALUE_KEYS.contains(name) && !name.equals("v")) || RIVAL.matcher(name).matches();
            boolean isNumber = JsonNames.isScalar(other) && JsonNames.hasNumber(other) && !JsonFields.hasMoment(other);
            boolean mayBeNumber = other == null || isNumber; // A failed probe sends null.
            if (usesKeyV && namesValue && mayBeNumber && !JsonNames.isId(key)) {
                rivals.add(new ListedValue(origin, context, RivalValues.MARK + name + ' ' + title, other));
            }
        });
        return rivals;
    }

    /** @param keys the item's keys, indexed by their {@link JsonNames#plain} spelling */
    private static boolean isLimit(Map<?, ?> item, Map<String, Object> keys) {
        return Stream.of("condition", "operator", "comparison").map(keys::get)
                .anyMatch(key -> key != null && item.get(key) instanceof String text && COMPARISON.matcher(text).matches());
    }

    /** Returns the unit that the item specifies, or an empty string if it has none. */
    private static String unitIn(Map<?, ?> item) {
        return item.entrySet().stream().filter(each -> each.getValue() instanceof String
                && (each.getKey().equals("u") || JsonNames.meaning(each.getKey()).saysUnit())).map(each -> (String) each.getValue())
                .findFirst().orElse("");
    }

    /** Whether a member other than {@code state} holds the measurement. Then {@code state} may be a status code. */
    private static boolean hasOtherValue(Map<?, ?> item) {
        return item.entrySet().stream().anyMatch(each -> JsonNames.hasNumber(each.getValue()) && !JsonNames.isId(each.getKey())
                && (OTHER_VALUE.matcher(JsonNames.plain(each.getKey())).matches() || FieldTitles.of((String) each.getKey()).isMeasured()));
    }

    /**
     * Finds out which key holds the names of the values, if no item can be parsed as it is. For example,
     * {@code {"what":"temperature","value":4}} suggests the key "what". Returns the items with that key renamed to one of
     * {@link #NAME_KEYS}, or else the unchanged items.
     */
    static List<Map<?, ?>> withNames(List<Map<?, ?>> items) {
        if (items.stream().anyMatch(item -> of(item, false) != null)) {
            return items;
        }
        Object naming = items.stream().flatMap(item -> item.entrySet().stream())
                .filter(each -> each.getValue() instanceof String text && FieldTitles.of(text).isNamed()
                        && !JsonNames.meaning(each.getKey()).saysUnit()).<Object>map(Map.Entry::getKey).findFirst().orElse(null);
        return naming == null ? items : items.stream().<Map<?, ?>>map(item -> {
            Map<Object, Object> named = new LinkedHashMap<>(item);
            named.put(NAME_KEYS.get(0), named.remove(naming));
            return named;
        }).toList();
    }

    /** Creates a value whose title includes the unit, which may be empty. A ratio (unit {@code /}) is converted to percent. */
    static ListedValue of(JsonPart.Origin origin, Map<Object, Object> context, String name, String unit, Object value) {
        if (unit.equals("/")) {
            String percent = Numbers.isNumber(JsonFields.text(value)) ? RATIO.apply(JsonFields.text(value)) : null;
            return of(origin, context, name, "%", percent == null ? null : new JsonFields.Digits(percent));
        }
        Optional<UnitOfMeasure> known = UnitOfMeasure.parse(unit);
        String ending = known.map(UnitOfMeasure::ending).orElse(unit);
        String shown = UnitsInText.isRelativeHumidity(unit) && !JsonNames.isMainQuantity(name) ? unit
                : known.filter(each -> each.conversion().isPresent()).map(UnitOfMeasure::symbol).orElse(ending);
        boolean needsNoSuffix = unit.isEmpty() || FieldNames.of(name).endsWith('_' + ending);
        String title = needsNoSuffix ? name : name + " (" + shown + ")";
        // Use an extra field, so that an unknown unit is not mistaken for °C, and an item named "location" does not rename its sensor.
        boolean isExtra = (!needsNoSuffix && known.isEmpty() && !UnitsInText.isUnit(unit)) || JsonNames.isId(title);
        return new ListedValue(origin, context, isExtra ? Meaning.FURTHER + title : title, value);
    }

    /**
     * Converts a value in Signal K, a marine data format that uses SI units. Values of {@code environment.outside} are recorded under the
     * sender's id, as for a weather station. Every other location, such as {@code environment.inside}, becomes a separate sensor.
     */
    private static ListedValue ofSignalK(String path, Object value) {
        String place = path.substring(0, path.lastIndexOf('.')).replaceFirst("^environment\\.", "");
        String name = path.substring(path.lastIndexOf('.') + 1);
        String lower = name.toLowerCase(Locale.ROOT);
        JsonPart.Origin origin = place.equals("outside") ? null : new JsonPart.Origin(place, false, false);
        if (lower.endsWith("temperature") && Numbers.isNumber(JsonFields.text(value))) {
            String celsius = UnitOfMeasure.KELVIN.conversion().orElseThrow().apply(JsonFields.text(value));
            return new ListedValue(origin, Map.of(), (lower.equals("temperature") ? "" : Meaning.FURTHER) + name + "_c",
                    celsius == null ? null : new JsonFields.Digits(celsius));
        }
        boolean isAirPressure = lower.equals("pressure") && path.startsWith("environment");
        String unit = signalKUnit(lower);
        return of(origin, Map.of(), unit.equals("/") || isAirPressure ? name : Meaning.FURTHER + name, unit, value);
    }

    /** Returns the unit that a Signal K name implies: {@code /} for a ratio, or an empty string if the unit is unknown. */
    private static String signalKUnit(String name) {
        if (name.endsWith("humidity")) {
            return "/";
        }
        if (name.endsWith("pressure")) {
            return "Pa";
        }
        if (name.startsWith("speed")) {
            return "m/s";
        }
        return name.endsWith("voltage") ? "V" : "";
    }

    /** Returns the list's name-value pairs and other values, such as a battery level. The result is empty if no item is a pair. */
    static List<ListedValue> allOf(List<Map<?, ?>> items) {
        List<ListedValue> plain = items.stream().map(item -> of(item, false)).filter(Objects::nonNull).toList();
        boolean repeats = plain.stream().map(each -> Arrays.asList(each.origin(), each.context(), each.title())).distinct().count()
                < plain.size();
        List<ListedValue> values = new ArrayList<>();
        for (Map<?, ?> item : plain.isEmpty() ? List.<Map<?, ?>>of() : items) {
            ListedValue listed = of(item, repeats);
            if (listed != null) {
                values.add(listed);
                values.addAll(listed.rivalsIn(item));
                continue;
            }
            Map<Object, Object> time = new HashMap<>(item);
            time.keySet().removeIf(key -> !JsonNames.isTime(key));
            JsonPart.Origin origin = JsonNames.origin(item);
            item.forEach((key, value) -> {
                if (JsonNames.meaning(key).kind() == Meaning.Kind.QUANTITY && !SingleValue.NAMES.contains(JsonNames.plain(key))) {
                    values.add(new ListedValue(origin, time, (String) key, value));
                }
            });
        }
        return values;
    }
}
