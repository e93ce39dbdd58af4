package sensornet.imports.file;

import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.imports.cell.TimeText;
import sensornet.payload.Payload;
import sensornet.payload.QuantityNames;
import sensornet.sensor.text.LabelledFields;

/** Makes a table of lines that name their values: {@code 2025-03-01 12:00:00 Humidity: 52.3% Temperature: 19.4°C}, and our payloads. */
final class LabelledLines {
    private static final String TIME = "time";
    private static final String PAYLOAD = "DATA|";
    private static final Pattern LEADING_TIME = Pattern.compile("\\[?(\\d[-\\d/.:T ,+]{3,40}(?<=\\d)(?: ?[AP]M|Z| UTC)?)]?[-\\s>:,;|]+");

    private LabelledLines() {
    }

    static boolean fit(List<String> sample) {
        long labelled = sample.stream().filter(line -> !values(line).isEmpty()).count();
        return labelled > 0 && 2 * labelled >= sample.stream().filter(line -> line.chars().anyMatch(Character::isDigit)).count();
    }

    /** Lines belong to one row until a name comes again or the time changes. */
    static Sheet read(TextFile text, CellFile rows) throws IOException {
        try (TextFile.Cursor lines = text.open()) {
            Map<String, String> row = new LinkedHashMap<>();
            long first = 0;
            long number = 1;
            for (String line = lines.next(); line != null; line = lines.next(), number++) {
                Map<String, String> values = values(line);
                boolean repeats = values.entrySet().stream().anyMatch(value -> row.containsKey(value.getKey())
                        && !(value.getKey().equals(TIME) && value.getValue().equals(row.get(TIME))));
                if (repeats) {
                    rows.add(first, row);
                    row.clear();
                }
                first = row.isEmpty() ? number : first;
                row.putAll(values);
            }
            rows.add(first, row);
        }
        return Sheet.titled(() -> text.encoding() + ", names with values", rows, rows.titles(), List.of());
    }

    /** Empty for any other line. */
    private static Map<String, String> values(String line) {
        Map<String, String> values = new LinkedHashMap<>();
        if (line.startsWith(PAYLOAD)) {
            List<String> fields = List.of(line.substring(PAYLOAD.length()).split("\\|", -1));
            for (int i = 0; i < fields.size(); i++) {
                int equals = fields.get(i).indexOf(Payload.EQUALS);
                values.put(i >= Payload.FIELDS ? fields.get(i).substring(0, Math.max(0, equals))
                        : QuantityNames.COLUMNS.get(i <= Payload.TIME ? 2 - i : i + 1), fields.get(i).substring(equals + 1));
            }
            return values;
        }
        Matcher time = LEADING_TIME.matcher(line);
        boolean hasTime = time.lookingAt() && TimeText.parse(time.group(1)) != null;
        Map<String, String> fields = LabelledFields.of((hasTime ? line.substring(time.end()) : line).strip());
        if (fields.isEmpty()) {
            return Collections.emptyMap();
        }
        if (hasTime) {
            values.put(TIME, time.group(1));
        }
        values.putAll(fields);
        return values;
    }
}
