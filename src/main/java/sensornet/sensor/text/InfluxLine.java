package sensornet.sensor.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.payload.QuantityNames;

/**
 * Reads a line of InfluxDB's protocol: {@code weather,place=attic temperature=21.5,co2=612i 1704366331000000000}. The
 * measurement and its tags name the sensor, unless there is a tag {@code sensor_id}, as in lines from peers.
 */
final class InfluxLine {
    /** A name, or the value of a tag. Each character that would end it has a backslash before it. */
    private static final String WORD = "(?:[^\\s,=\\\\]++|\\\\.)++";
    private static final String VALUE = "(?:\"(?:\\\\.|[^\"\\\\])*+\"|[^\\s,=\"\\\\]++)";
    private static final Pattern LINE = Pattern.compile("((?:[^\\s,\\\\]++|\\\\.)++)((?:," + WORD + "=" + WORD + ")*+) +(" + WORD + "=" + VALUE
            + "(?:," + WORD + "=" + VALUE + ")*+)(?: +(-?\\d++))?");
    private static final Pattern TAG = Pattern.compile("(" + WORD + ")=(" + WORD + ")");
    private static final Pattern PAIR = Pattern.compile("(" + WORD + ")=(" + VALUE + ")");
    private static final Pattern WHOLE = Pattern.compile("^([-+]?\\d+)[iu]$");
    private static final Pattern ESCAPED = Pattern.compile("\\\\(.)");

    private InfluxLine() {
    }

    /**
     * The line's fields, or null if it is not a line of that protocol.
     *
     * @param precision the unit of its time; null if the sender has not said it
     */
    static List<Field> fields(String line, TimeUnit precision) {
        Matcher parts = line.indexOf('=') < 0 ? null : LINE.matcher(line);
        if (parts == null || !parts.matches()) {
            return null;
        }
        List<Field> fields = new ArrayList<>();
        boolean ofPeer = parts.group(1).equals("sensornet");
        List<Map.Entry<String, String>> tags = new ArrayList<>();
        for (Matcher tag = TAG.matcher(parts.group(2)); tag.find(); ) {
            if (tag.group(1).equals(Meaning.SENSOR_ID)) {
                fields.add(Field.of(Meaning.SENSOR_ID, plain(tag.group(2))));
            }
            tags.add(Map.entry(plain(tag.group(1)), plain(tag.group(2))));
        }
        if (fields.isEmpty()) {
            fields.add(new Series(plain(parts.group(1)), tags).field());
        }
        for (Matcher field = PAIR.matcher(parts.group(3)); field.find(); ) {
            String name = plain(field.group(1));
            String path = ofPeer && !QuantityNames.COLUMNS.contains(name) ? Meaning.FURTHER + name : name;
            String value = field.group(2);
            boolean quoted = value.startsWith("\"");
            String text = quoted ? value.substring(1, value.length() - 1) : withoutType(value);
            fields.add(new Field(path, path, text.equalsIgnoreCase("t") ? "1" : text.equalsIgnoreCase("f") ? "0" : text, quoted));
        }
        if (parts.group(4) != null) {
            // Peers put what tells readings of one millisecond apart behind it.
            fields.add(Field.of("timestamp", InfluxTime.iso(parts.group(4), precision, ofPeer)));
        }
        return fields;
    }

    private static String withoutType(String value) {
        return value.indexOf('i') < 0 && value.indexOf('u') < 0 ? value : WHOLE.matcher(value).replaceFirst("$1");
    }

    private static String plain(String word) {
        return word.indexOf('\\') < 0 ? word : ESCAPED.matcher(word).replaceAll("$1");
    }
}
