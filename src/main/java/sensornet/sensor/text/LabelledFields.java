package sensornet.sensor.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The grammar of live lines such as {@code Humidity: 52.3% Temperature: 19.4°C}, for files that hold them. */
public final class LabelledFields {
    private static final int LONGEST = 2_000;

    private LabelledFields() {
    }

    /** The values by their names, perhaps with a unit behind them; empty if it is no such line. */
    public static Map<String, String> of(String line) {
        List<Field> fields = line.isEmpty() || line.length() > LONGEST ? null : SketchLine.labelled(line);
        Map<String, String> values = new LinkedHashMap<>();
        for (Field field : fields == null ? List.<Field>of() : fields) {
            String name = field.name().replace(Meaning.FURTHER, "");
            values.put(values.containsKey(name) ? name + ' ' + (values.size() + 1) : name, field.text());
        }
        return values;
    }
}
