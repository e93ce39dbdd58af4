package sensornet.sensor.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import sensornet.base.BoundedMap;
import sensornet.domain.quantity.TitleMeaning;

/**
 * Classifies the values of a JSON message by their keys: a time, a device id, a measurement, a setting, or message metadata. For example,
 * {@code temperature} holds a measurement, {@code setpoint} holds a setting, and {@code firmware} only describes the sender. Thread-safe.
 */
final class JsonNames {
    /** Matches keys whose values are settings, limits or forecasts rather than measurements. */
    static final Pattern NOT_MEASURED = Pattern.compile(".*(?:forecast|schedule|config|setting|threshold|limit|alarms|alerts|rules|trigger"
            + "|setpoint|target|desired|calibration|offset).*|hourly|daily|alarm|alert");

    /** Matches keys, as normalized by {@link #plain}, that describe the message, its transport or the sender's software. */
    private static final Pattern METADATA = Pattern.compile(".*(?:version|revision|firmware|nonce|interval|timestamp|format|channel|chan"
            + "|phy|heap|type|sn)|(?:gw|ble|wifi|msg|message|frame|rxinfo|txinfo).*|(?:fw|sw|hw)(?:ver|rev)?|ver|rev|build|f?cnt"
            + "|seq(?:no|num|uence)?|code|status|err(?:or)?|source|meta|ok|valid|success|f?port|a?dr|confirmed|qos|retain|pgn|src|dst"
            + "|prio|millis|boots?|bootcount");
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d+(?:[.,]\\d+)?(?:[eE][-+]?\\d+)?(?: ?[\u00b0%].*| \\p{L}+)?");
    /** Matches words that may name a probe's place, but also a limit or a computed value: "upper" may be a shelf or an upper limit. */
    private static final Pattern AMBIGUOUS = Pattern.compile("low?|high|upper|lower|dew.*|frost.*|chill|wet|heat|raw|qc");
    private static final int MAX_CACHED = 2000;
    private static final Map<String, Meaning> CACHE = Collections.synchronizedMap(BoundedMap.of(MAX_CACHED));

    private JsonNames() {
    }

    static Meaning meaning(Object key) {
        String name = (String) key;
        return name.length() > NamedFields.LONG_NAME ? Meaning.of(name, name) : CACHE.computeIfAbsent(name, each -> Meaning.of(each, each));
    }

    /** Normalizes a key to lowercase letters and digits. */
    static String plain(Object key) {
        return Meaning.plain(meaning(key).name());
    }

    static boolean isTime(Object key) {
        return meaning(key).kind() == Meaning.Kind.TIME;
    }

    static boolean isId(Object key) {
        return meaning(key).isId();
    }

    static boolean isScalar(Object value) {
        return value != null && !(value instanceof Map) && !(value instanceof List);
    }

    /** Returns whether the key holds metadata, such as a version or a sequence number, rather than a measurement. */
    static boolean isMetadata(String name) {
        return METADATA.matcher(plain(name)).matches();
    }

    /** Returns whether the JSON tree contains a number anywhere, including a quoted number or one with a unit. */
    static boolean hasNumber(Object tree) {
        if (tree instanceof Map<?, ?> object) {
            return object.values().stream().anyMatch(JsonNames::hasNumber);
        }
        if (tree instanceof List<?> list) {
            return list.stream().anyMatch(JsonNames::hasNumber);
        }
        return NUMBER.matcher(JsonFields.text(tree)).matches();
    }

    /** Returns the objects in a list, and those of its inner lists. */
    static List<Map<?, ?>> objects(List<?> list) {
        List<Map<?, ?>> objects = new ArrayList<>();
        for (Object item : list) {
            if (item instanceof List<?> inner) {
                objects.addAll(objects(inner));
            } else if (item instanceof Map<?, ?> object) {
                objects.add(object);
            }
        }
        return objects;
    }

    static boolean hasTime(Map<?, ?> object) {
        return object.entrySet().stream().anyMatch(each -> isTime(each.getKey())
                && !(JsonFields.timeIn(each.getValue()) instanceof Map));
    }

    /**
     * Returns whether the key names a temperature, humidity or pressure. The result decides how messages are split into sensors, so it must
     * stay the same when {@link TitleMeaning} learns more titles. Otherwise sensor ids would change.
     */
    static boolean isMainQuantity(String name) {
        if (meaning(name).unit() != null) {
            return true;
        }
        TitleMeaning title = FieldTitles.of(name);
        return title.isUnderstood() && !title.hasQualifier(AMBIGUOUS);
    }

    /** Returns whether the JSON tree contains a temperature, humidity or pressure at any depth. */
    static boolean hasMainQuantity(Object tree, boolean alsoInLists) {
        if (tree instanceof List<?> list) {
            return alsoInLists && list.stream().anyMatch(item -> hasMainQuantity(item, true));
        }
        return tree instanceof Map<?, ?> object && object.entrySet().stream().anyMatch(member -> (!(member.getValue() instanceof List)
                && isMainQuantity((String) member.getKey())) || hasMainQuantity(member.getValue(), alsoInLists));
    }

    /** Returns the device that a list item names, or null if it names no device. */
    static JsonPart.Origin origin(Map<?, ?> item) {
        Map<String, String> parts = new TreeMap<>();
        item.forEach((key, value) -> {
            if (namesDevice(key, value)) {
                parts.put(meaning(key).name(), JsonFields.text(value));
            }
        });
        if (parts.containsKey(Meaning.SENSOR_ID)) {
            return JsonPart.Origin.of(parts.get(Meaning.SENSOR_ID));
        }
        boolean hasProbes = parts.containsKey("channel") || parts.containsKey("probe") || parts.containsKey("sensor");
        return parts.isEmpty() ? null : parts.values().stream().map(JsonPart.Origin::of).filter(each -> each.isAddress() && !hasProbes)
                .findFirst().orElse(JsonPart.Origin.of(String.join("-", parts.values())));
    }

    static boolean namesDevice(Object key, Object value) {
        // For example, "room":21.5 is a measurement, not an id.
        boolean isMeasured = value instanceof JsonFields.Digits number && number.text().contains(".");
        return isId(key) && isScalar(value) && !isMeasured && !JsonFields.text(value).isEmpty();
    }
}
