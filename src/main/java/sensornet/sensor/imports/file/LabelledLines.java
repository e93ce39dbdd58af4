package sensornet.sensor.imports.file;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.model.payload.Payload;
import sensornet.model.payload.QuantityNames;
import sensornet.sensor.imports.cell.TimeText;
import sensornet.sensor.imports.cell.Title;
import sensornet.sensor.text.LabelledFields;

/**
 * Converts lines of name-value pairs to a table, such as {@code 2025-03-01 12:00:00 Humidity: 52.3% Temperature: 19.4°C}. Also reads
 * Sensornet's own {@code DATA|} payloads.
 */
final class LabelledLines {
    private static final String TIME = "time";
    private static final String PAYLOAD = "DATA|";
    private static final Pattern LEADING_TIME = Pattern.compile("\\[?(\\d[-\\d/.:T ,+]{3,40}(?<=\\d)(?: ?[AP]M|Z| UTC)?)]?[-\\s>:,;|]+");
    private static final Pattern NAMED_TIME = Pattern.compile(
            "(\\p{L}{3,16}) ?[:=] ?(\\d[-\\d/.:T +]{3,40}(?<=\\d)(?: ?[AP]M|Z| UTC)?)[\\s,;|]*");
    /** A label and a measurement. Ignored lines that have one get their own note, so that a startup banner does not hide them. */
    private static final Pattern MEASUREMENT = Pattern.compile(
            "\\p{L}\\d?[)\\]]?\\h*+[:=]\\h*+(?:[-+\u2212][-\\h]*+\\d|\\d++(?:[.,]\\d++(?!\\.)|\\h?[\u00b0CF%]))");

    private LabelledLines() {
    }

    /** Returns whether at least half of the lines with digits have name-value pairs, and at least one value is not a date or time. */
    static boolean fit(List<String> sample, LoneDash dash) {
        List<Map<String, String>> labelled = sample.stream().map(line -> values(line, dash))
                .filter(values -> !values.isEmpty()).toList();
        return labelled.stream().flatMap(values -> values.values().stream()).anyMatch(cell -> TimeText.parse(cell) == null)
                && 2L * labelled.size() >= sample.stream().filter(LabelledLines::hasDigit).count();
    }

    /** Reads the file as one table. Consecutive lines form one row until a value's name repeats or the time changes. */
    static Sheet read(TextFile text, LoneDash dash, CellFile rows) throws IOException {
        LineCount unreadable = new LineCount();
        LineCount others = new LineCount();
        LineCount withLoneDash = new LineCount();
        try (TextFile.Cursor lines = text.open()) {
            Map<String, String> row = new LinkedHashMap<>();
            long first = 0;
            long number = 1;
            for (String line = lines.next(); line != null; line = lines.next(), number++) {
                Map<String, String> values = values(line, dash);
                if (values.isEmpty() && hasDigit(line)) {
                    LineCount ignored = MEASUREMENT.matcher(line).find() ? unreadable : others;
                    ignored.add(new TextRecord(number, List.of(line)));
                }
                if (values.isEmpty() && dash == LoneDash.UNKNOWN && failsOnlyForDash(line)) {
                    withLoneDash.add(new TextRecord(number, List.of(line)));
                }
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
        List<String> remarks = text.sample().stream().takeWhile(line -> values(line, dash).isEmpty())
                .filter(line -> line.length() <= TableFinder.MAX_REMARK_LENGTH).toList();
        List<String> notes = new ArrayList<>();
        unreadable.sentence("labelled line", "ignored for having an unknown format")
                .ifPresent(note -> notes.add(note + "; keep only the time, labels, numbers and units"));
        others.sentence("other line", "ignored").ifPresent(notes::add);
        return Sheet.titled(() -> text.encoding() + ", name-value pairs", rows, rows.titles(), remarks)
                .withIgnoredLines(notes, withLoneDash.first());
    }

    private static boolean failsOnlyForDash(String line) {
        return !values(LoneDash.MINUS.applyTo(line)).isEmpty();
    }

    private static boolean hasDigit(String line) {
        return line.chars().anyMatch(Character::isDigit);
    }

    /** Applies the dash's meaning only to a line that needs it, so that a true minus sign (U+2212) after a label stays a minus. */
    private static Map<String, String> values(String line, LoneDash dash) {
        Map<String, String> asWritten = values(line);
        return asWritten.isEmpty() && dash != LoneDash.UNKNOWN ? values(dash.applyTo(line)) : asWritten;
    }

    /** Returns the line's values by name, or an empty map if it has no name-value pairs. */
    private static Map<String, String> values(String line) {
        if (line.startsWith(PAYLOAD)) {
            return valuesOfPayload(line);
        }
        Map<String, String> values = new LinkedHashMap<>();
        Matcher time = LEADING_TIME.matcher(line);
        boolean hasTime = time.lookingAt() && TimeText.parse(time.group(1)) != null;
        if (hasTime) {
            values.put(TIME, time.group(1));
        }
        String rest = hasTime ? line.substring(time.end()) : withoutNamedTimes(line, values);
        Map<String, String> fields = LabelledFields.of(rest.strip());
        values.putAll(fields);
        return fields.isEmpty() && (hasTime || !rest.isBlank()) ? Map.of() : values;
    }

    /** Returns a payload's values by name. Its first fields are positional, and its extra fields have the form {@code name=value}. */
    private static Map<String, String> valuesOfPayload(String line) {
        Map<String, String> values = new LinkedHashMap<>();
        List<String> fields = List.of(line.substring(PAYLOAD.length()).split("\\|", -1));
        for (int i = 0; i < fields.size(); i++) {
            String field = fields.get(i);
            int equals = field.indexOf(Payload.EQUALS);
            String name = i < Payload.FIELDS ? columnOf(i) : field.substring(0, Math.max(0, equals));
            values.put(name, field.substring(equals + 1));
        }
        return values;
    }

    /** Returns the CSV column name of a positional payload field. Unlike a payload, a CSV row starts with sequence, time, sensor. */
    private static String columnOf(int field) {
        return QuantityNames.COLUMNS.get(switch (field) {
            case Payload.TIME -> 1;
            case Payload.SENSOR -> 2;
            default -> field + 1;
        });
    }

    /** Moves pairs such as {@code Date: 01.03.2025} and {@code Time: 12:00:00} into {@code times}, and returns the rest of the line. */
    private static String withoutNamedTimes(String line, Map<String, String> times) {
        return NAMED_TIME.matcher(line).replaceAll(found -> {
            if (TimeText.parse(found.group(2)) == null || !Title.of(found.group(1)).namesTime()) {
                return "$0";
            }
            times.put(found.group(1).toLowerCase(Locale.ROOT), found.group(2));
            return "";
        });
    }
}
