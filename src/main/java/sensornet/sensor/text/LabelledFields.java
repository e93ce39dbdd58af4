package sensornet.sensor.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets {@code peer import} read a line of names and values, such as {@code Humidity: 52.3% Temperature: 19.4°C}, from a file. The parsing
 * is done by {@link SketchLine}, which also reads such lines when a device sends them, but is not visible outside this package. This class
 * is the public entry to that parser, and returns a plain map from each name to its value.
 */
public final class LabelledFields {
    private static final int MAX_LINE_LENGTH = 2_000;

    private LabelledFields() {
    }

    /** Returns the line's values by name, or an empty map if the line has another format. A value may end with its unit. */
    public static Map<String, String> of(String line) {
        List<Field> fields = line.isEmpty() || line.length() > MAX_LINE_LENGTH ? null : SketchLine.labelled(line);
        Map<String, String> values = new LinkedHashMap<>();
        for (Field field : fields == null ? List.<Field>of() : fields) {
            String name = field.name().replace(Meaning.FURTHER, "");
            values.put(values.containsKey(name) ? name + ' ' + (values.size() + 1) : name, field.text());
        }
        return values;
    }
}
