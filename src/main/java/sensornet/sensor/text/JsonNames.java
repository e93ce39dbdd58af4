package sensornet.sensor.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import sensornet.base.BoundedMap;
import sensornet.internal.quantity.TitleMeaning;

/**
 * Tells from the keys of a JSON message what their values are: a time, the id of a device, a measurement, a setting, or a detail of the
 * message itself. For example, {@code temperature} holds a measurement, {@code setpoint} holds a setting, and {@code firmware} only
 * describes the sender. Any thread may call this class.
 */
final class JsonNames {
    /** The values under such a name are settings, limits or forecasts, and were not measured. */
    static final Pattern NOT_MEASURED = Pattern.compile(".*(?:forecast|schedule|config|setting|threshold|limit|alarms|alerts|rules|trigger"
            + "|setpoint|target|desired|calibration|offset).*|hourly|daily|alarm|alert");

    /** Numbers that describe a message, its way or its sender's software, in {@link #plain} spelling. */
    private static final Pattern OF_MESSAGE = Pattern.compile(".*(?:version|revision|firmware|nonce|interval|timestamp|format|channel|chan"
            + "|phy|heap|type|sn)|(?:gw|ble|wifi|msg|message|frame|rxinfo|txinfo).*|(?:fw|sw|hw)(?:ver|rev)?|ver|rev|build|f?cnt"
            + "|seq(?:no|num|uence)?|code|status|err(?:or)?|source|meta|ok|valid|success|f?port|a?dr|confirmed|qos|retain|pgn|src|dst"
            + "|prio|millis|boots?|bootcount");
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d+(?:[.,]\\d+)?(?:[eE][-+]?\\d+)?(?: ?[\u00b0%].*| \\p{L}+)?");
    /** Words that may name a place as well as a limit or a computed value. */
    private static final Pattern AMBIGUOUS = Pattern.compile("low?|high|upper|lower|dew.*|frost.*|chill|wet|heat|raw|qc");
    private static final int MOST = 2000;
    private static final Map<String, Meaning> KNOWN = Collections.synchronizedMap(BoundedMap.of(MOST));

    private JsonNames() {
    }

    static Meaning meaning(Object key) {
        String name = (String) key;
        return name.length() > NamedFields.LONG_NAME ? Meaning.of(name, name) : KNOWN.computeIfAbsent(name, each -> Meaning.of(each, each));
    }

    /** In lower case, and only letters and digits. */
    static String plain(Object key) {
        return Meaning.plain(meaning(key).name());
    }

    static boolean isTime(Object key) {
        return meaning(key).kind() == Meaning.Kind.TIME;
    }

    static boolean isId(Object key) {
        Meaning.Kind kind = meaning(key).kind();
        return kind == Meaning.Kind.ID || kind == Meaning.Kind.OTHER_ID || kind == Meaning.Kind.SERIAL;
    }

    static boolean isScalar(Object value) {
        return value != null && !(value instanceof Map) && !(value instanceof List);
    }

    /** Whether a number of that name is no measurement. */
    static boolean isAboutMessage(String name) {
        return OF_MESSAGE.matcher(plain(name)).matches();
    }

    /** Whether there is one anywhere in it, also in quotes or with a unit. */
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

    /** The answer decides how a message is split into sensors. So it must not widen with the titles, or ids would change. */
    static boolean isMainQuantity(String name) {
        if (meaning(name).unit() != null) {
            return true;
        }
        TitleMeaning title = FieldTitles.of(name);
        return title.isUnderstood() && !title.says(AMBIGUOUS);
    }

    /** Whether there is a temperature, humidity or pressure anywhere in it. */
    static boolean hasMainQuantity(Object tree, boolean alsoInLists) {
        if (tree instanceof List<?> list) {
            return alsoInLists && list.stream().anyMatch(item -> hasMainQuantity(item, true));
        }
        return tree instanceof Map<?, ?> object && object.entrySet().stream().anyMatch(member -> (!(member.getValue() instanceof List)
                && isMainQuantity((String) member.getKey())) || hasMainQuantity(member.getValue(), alsoInLists));
    }

    /** The device that an item of a list names; null if it names none. */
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
        boolean isMeasured = value instanceof JsonFields.Digits number && number.text().contains("."); // as in "room":21.5
        return isId(key) && isScalar(value) && !isMeasured && !JsonFields.text(value).isEmpty();
    }
}
