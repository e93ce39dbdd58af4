package sensornet.sensor.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import sensornet.model.payload.Numbers;
import sensornet.sensor.source.FieldNames;

/**
 * Lines that have one value, and say in another field which quantity it is: {@code {"type":"humidity","value":46}}. All
 * quantities of the sensor would otherwise share the column {@code value}.
 */
final class SingleValue {
    private static final List<String> VALUES = List.of("value", "val", "reading");
    /** Of their names in the line, which may have a sign before and behind them. */
    private static final int LONGEST = 9;
    /** What says which quantity it is; the first that a line has. */
    static final List<String> NAMES = List.of("quantity", "parameter", "metric", "measurand", "variable", "property", "field", "valuetype", "measurement", "deviceclass", "type");

    private SingleValue() {
    }

    /**
     * The same fields, with the value under the name of its quantity.
     *
     * @param mapped the user's names for fields: one for the value counts
     */
    static List<Field> named(List<Field> fields, Map<String, String> mapped) {
        Field value = null;
        for (Field each : fields) {
            if (value == null && mayBeValue(each.name()) && VALUES.contains(name(each))) {
                value = each;
            }
        }
        Field name = value == null || mapped.containsKey(FieldNames.of(value.name())) ? null : name(fields);
        if (name == null) {
            return fields;
        }
        boolean isQuantity = Meaning.of(name.text(), name.text()).kind() == Meaning.Kind.QUANTITY;
        String path = isQuantity ? name.text() : Meaning.FURTHER + name.text();
        List<Field> named = new ArrayList<>(fields);
        named.set(fields.indexOf(value), new Field(path, path, value.text(), value.quoted()));
        named.remove(name);
        return named;
    }

    /** Saves spelling out the name of each field of each line. */
    private static boolean mayBeValue(String name) {
        String lower = name.length() <= LONGEST ? name.toLowerCase(Locale.ROOT) : "";
        return lower.contains("val") || lower.contains("reading");
    }

    private static Field name(List<Field> fields) {
        for (String name : NAMES) {
            for (Field each : fields) {
                if (name.equals(name(each)) && !each.text().isEmpty() && !each.text().equals("null") && !Numbers.isNumber(each.text())) {
                    return each;
                }
            }
        }
        return null;
    }

    /** The name of a field of the line itself; "" for those of inner objects and those that are further quantities anyway. */
    private static String name(Field field) {
        return field.path().equals(field.name()) && !field.path().startsWith(Meaning.FURTHER) ? Meaning.plain(FieldNames.of(field.name())) : "";
    }
}
