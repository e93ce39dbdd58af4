package sensornet.export;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sensornet.json.JsonWriter;
import sensornet.payload.QuantityNames;

/**
 * Writes delivered readings for other programs, one line each. Digits stay as the sensor sent them. If a format does not
 * allow a spelling ({@code +1.50}, {@code 0050}), the plus sign and the leading zeros are removed.
 *
 * <p>A row is an array: the six columns that every CSV file has, then {@code name=value} for each further quantity.
 */
public enum RowFormat {
    /**
     * The same line as in the CSV file of a sensor that has only the quantities of this row. {@link RowOutput} names the
     * columns.
     */
    CSV {
        @Override
        public String line(String[] row) {
            if (row.length == COLUMNS.size()) {
                return String.join(",", row);
            }
            return IntStream.range(0, row.length).mapToObj(i -> value(row, i)).collect(Collectors.joining(","));
        }
    },
    /** One object a line. */
    JSON {
        @Override
        public String line(String[] row) {
            StringBuilder text = new StringBuilder(160).append("{\"sequence\":").append(row[0]).append(",\"timestamp\":")
                    .append(quoted(row[1])).append(",\"sensor_id\":").append(quoted(row[2]));
            for (int i = 3; i < row.length; i++) {
                String value = value(row, i);
                String number = number(value);
                text.append(",\"").append(name(row, i)).append("\":")
                        .append(number != null ? number : value.isEmpty() ? "null" : quoted(value));
            }
            return text.append('}').toString();
        }
    },
    /**
     * InfluxDB's line protocol, with nanoseconds, which cover the years 1677 to 2262. A row of another year becomes a comment:
     * without a time the receiver would use its own.
     */
    INFLUX {
        @Override
        public String line(String[] row) {
            StringBuilder text = new StringBuilder(160).append("sensornet,sensor_id=").append(row[2]).append(' ');
            for (int i = 3; i < row.length; i++) {
                String number = number(value(row, i));
                if (number != null && Double.isFinite(Double.parseDouble(number))) {
                    String name = name(row, i);
                    // InfluxDB refuses a point with a field called time.
                    text.append(name).append(name.equals("time") ? "_=" : "=").append(number).append(',');
                }
            }
            text.append("sequence=").append(row[0]).append('i');
            try {
                Instant at = OffsetDateTime.parse(row[1]).toInstant();
                text.append(' ').append(Math.addExact(Math.multiplyExact(at.getEpochSecond(), 1_000_000_000L), at.getNano()));
                return text.toString();
            } catch (DateTimeParseException | ArithmeticException e) {
                return "# the time of " + String.join(",", row) + " cannot be written in nanoseconds";
            }
        }
    };

    /** The columns that every CSV file has. */
    public static final List<String> COLUMNS = QuantityNames.COLUMNS;
    private static final Pattern NUMBER = Pattern.compile("\\+?(-?)0*(\\d(?:\\d*)(?:\\.\\d+)?(?:[eE][+-]?\\d+)?)");

    public abstract String line(String[] row);

    /** The name of that quantity of a row; the first has index 3. */
    public static String name(String[] row, int i) {
        return i < COLUMNS.size() ? COLUMNS.get(i) : row[i].substring(0, row[i].indexOf('='));
    }

    /** The value at that place of a row, or "". */
    public static String value(String[] row, int i) {
        return i < COLUMNS.size() ? row[i] : row[i].substring(row[i].indexOf('=') + 1);
    }

    /** The format with that name in lower case, or null. */
    public static RowFormat named(String name) {
        return switch (name) {
            case "csv" -> CSV;
            case "json" -> JSON;
            case "influx" -> INFLUX;
            default -> null;
        };
    }

    /** The number as JSON spells it; null if it is not a number. */
    private static String number(String text) {
        Matcher m = NUMBER.matcher(text);
        return m.matches() ? m.group(1) + m.group(2) : null;
    }

    private static String quoted(String text) {
        return new JsonWriter().value(text).toString();
    }
}
