package sensornet.sensor.text;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import sensornet.model.payload.Numbers;
import sensornet.sensor.source.Texts;

/** Resolves the records of a SenML pack (RFC 8428), in which a base name, time, unit or value applies to all later records. */
final class SenmlPack {
    private static final Set<String> LABELS = Set.of("bn", "bt", "bu", "bv", "bs", "bver", "n", "u", "v", "vs", "vb", "vd", "s", "t", "ut");
    /** The smallest absolute time, in Unix seconds. SenML treats smaller times as relative to now. */
    private static final BigDecimal MIN_ABSOLUTE_TIME = BigDecimal.valueOf(1 << 28);
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,20}(?:\\.\\d{1,20})?(?:[eE][-+]?\\d\\d?)?");
    /** The quantity that each unit implies, for records whose name only identifies the device. */
    private static final Map<String, String> BY_UNIT = Map.of("Cel", "temperature", "K", "temperature", "%RH", "humidity",
            "Pa", "pressure", "hPa", "pressure", "%EL", "battery");
    private static final int MAX_NAME_LENGTH = 300;

    private SenmlPack() {
    }

    static boolean is(List<Map<?, ?>> records) {
        return !records.isEmpty() && (records.get(0).get("bn") instanceof String
                || (records.stream().anyMatch(each -> each.get("n") instanceof String)
                        && records.stream().allMatch(each -> LABELS.containsAll(each.keySet()))));
    }

    /**
     * Converts a draft SenML or LwM2M message, such as {@code {"bn":"dev1","e":[...]}}, so that its base values and its records are in one
     * list. Any other message is returned unchanged.
     */
    static Map<?, ?> withoutEnvelope(Map<?, ?> message) {
        if (!(message.get("e") instanceof List<?> records) || (!message.containsKey("bn") && !message.containsKey("bt"))) {
            return message;
        }
        Map<Object, Object> base = new HashMap<>(message);
        base.keySet().retainAll(LABELS);
        return Map.of("values", List.of(base, records));
    }

    /** @throws IllegalArgumentException with a one-line message, if a record's name, unit or number is invalid */
    static List<ListedValue> values(List<Map<?, ?>> records, Instant now) {
        List<ListedValue> values = new ArrayList<>();
        Map<Object, Object> resolved = new HashMap<>();
        for (Map<?, ?> each : records) {
            resolved.keySet().removeIf(label -> !LABELS.contains((String) label) || !((String) label).startsWith("b"));
            resolved.putAll(each);
            Object value = measured(each, resolved);
            if (value != null) {
                values.add(value(resolved, value instanceof BigDecimal number ? new JsonFields.Digits(number.toPlainString()) : value,
                        now));
            }
        }
        return values;
    }

    /** Returns the record's numeric value, sum, boolean or string, in that order of preference, or null if it has none. */
    private static Object measured(Map<?, ?> record, Map<Object, Object> resolved) {
        if (record.containsKey("v")) {
            String text = JsonFields.text(record.get("v"));
            // Non-numeric text from a failed probe is passed on, since sum() would reject the whole pack.
            return Numbers.isNumber(text) ? sum(resolved, "v") : text;
        }
        if (record.get("s") != null) {
            return sum(resolved, "s");
        }
        return resolved.getOrDefault("vb", record.get("vs"));
    }

    private static ListedValue value(Map<Object, Object> resolved, Object value, Instant now) {
        String base = text(resolved, "bn");
        String whole = base + text(resolved, "n");
        String unit = text(resolved, resolved.containsKey("u") ? "u" : "bu");
        int split = Math.max(base.length() < whole.length() ? base.length() : 0, whole.replace('/', ':').lastIndexOf(':') + 1);
        String leaf = whole.substring(split);
        boolean isDevice = leaf.matches("\\d*") || JsonPart.Origin.of(leaf).isAddress()
                || (base.equals(whole) && !JsonNames.isMainQuantity(leaf));
        String device = (isDevice ? whole : whole.substring(0, split)).replaceAll("[:/]+", ".").replaceFirst("[-_.]+$", "");
        BigDecimal time = sum(resolved, "t");
        BigDecimal seconds = time.compareTo(MIN_ABSOLUTE_TIME) < 0 ? time.add(BigDecimal.valueOf(now.toEpochMilli(), 3)) : time;
        return ListedValue.of(device.isEmpty() ? null : new JsonPart.Origin(device, true, false, true),
                time.signum() == 0 ? Map.of() : Map.of("timestamp", new JsonFields.Digits(seconds.toPlainString())),
                isDevice ? BY_UNIT.getOrDefault(unit, "value") : leaf, unit, value);
    }

    private static String text(Map<Object, Object> resolved, String label) {
        if (resolved.getOrDefault(label, "") instanceof String text && text.length() <= MAX_NAME_LENGTH) {
            return text;
        }
        throw new IllegalArgumentException("SenML's " + label + " must be a text of at most " + MAX_NAME_LENGTH + " characters");
    }

    private static BigDecimal sum(Map<Object, Object> resolved, String label) {
        BigDecimal sum = BigDecimal.ZERO;
        for (String each : List.of('b' + label, label)) {
            String digits = JsonFields.text(resolved.getOrDefault(each, "0"));
            if (!NUMBER.matcher(digits).matches()) {
                throw new IllegalArgumentException("SenML's " + each + " must be a number, not " + Texts.shown(digits));
            }
            sum = sum.add(new BigDecimal(digits));
        }
        return sum;
    }
}
