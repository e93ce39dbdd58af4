package sensornet.feed.format;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import sensornet.base.json.JsonWriter;
import sensornet.feed.CommittedReading;
import sensornet.feed.CommittedReading.Value;
import sensornet.model.payload.Numbers;
import sensornet.model.payload.QuantityNames;

/**
 * Writes committed readings for other programs, one line each. Digits stay as the sensor sent them. If a format does not
 * allow a spelling ({@code +1.50}, {@code 0050}), the plus sign and the leading zeros are removed.
 */
public enum RowFormat {
    /**
     * The same line as in the CSV file of a sensor that has only the quantities of this reading. {@link RowOutput} names the
     * columns.
     */
    CSV {
        @Override
        public String line(CommittedReading reading) {
            StringBuilder text = sixColumns(reading);
            for (Value value : reading.values()) {
                if (value.isFurther()) {
                    text.append(',').append(value.digits());
                }
            }
            return text.toString();
        }
    },
    /** One object a line. */
    JSON {
        @Override
        public String line(CommittedReading reading) {
            return openObject(reading).append('}').toString();
        }
    },
    /**
     * InfluxDB's line protocol, with nanoseconds, which cover the years 1677 to 2262. A row of another year becomes a comment:
     * without a time the receiver would use its own.
     */
    INFLUX {
        @Override
        public String line(CommittedReading reading) {
            return point(reading, 0);
        }
    };

    /** The columns that every CSV file has. */
    public static final List<String> COLUMNS = QuantityNames.COLUMNS;

    public abstract String line(CommittedReading reading);

    /** The format with that name in lower case, or null. */
    public static RowFormat named(String name) {
        return switch (name) {
            case "csv" -> CSV;
            case "json" -> JSON;
            case "influx" -> INFLUX;
            default -> null;
        };
    }

    static StringBuilder sixColumns(CommittedReading reading) {
        StringBuilder text = new StringBuilder(160).append(reading.sequence()).append(',').append(reading.timestamp()).append(',')
                .append(reading.sensor());
        for (String quantity : CommittedReading.USUAL) {
            text.append(',').append(reading.digits(quantity));
        }
        return text;
    }

    /** A JSON object without its closing brace. */
    static StringBuilder openObject(CommittedReading reading) {
        StringBuilder text = new StringBuilder(200).append("{\"sequence\":").append(reading.sequence()).append(",\"timestamp\":")
                .append(quoted(reading.timestamp())).append(",\"sensor_id\":").append(quoted(reading.sensor()));
        for (String quantity : CommittedReading.USUAL) {
            member(text, quantity, reading.digits(quantity));
        }
        for (Value value : reading.values()) {
            if (value.isFurther()) {
                member(text, value.quantity(), value.digits());
            }
        }
        return text;
    }

    private static void member(StringBuilder text, String name, String digits) {
        String number = number(digits);
        text.append(",\"").append(name).append("\":").append(number != null ? number : digits.isEmpty() ? "null" : quoted(digits));
    }

    /** @param laterNanos is added to the time, unless the sum would be too large */
    static String point(CommittedReading reading, long laterNanos) {
        StringBuilder text = new StringBuilder(160).append("sensornet,sensor_id=").append(reading.sensor()).append(' ');
        for (Value value : reading.values()) {
            if (Double.isFinite(value.number())) {
                // InfluxDB refuses a point with a field called time.
                text.append(value.quantity()).append(value.quantity().equals("time") ? "_=" : "=").append(number(value.digits()))
                        .append(',');
            }
        }
        text.append("sequence=").append(reading.sequence()).append('i');
        try {
            Instant at = OffsetDateTime.parse(reading.timestamp()).toInstant();
            long nanos = Math.addExact(Math.multiplyExact(at.getEpochSecond(), 1_000_000_000L), at.getNano());
            return text.append(' ').append(nanos > Long.MAX_VALUE - laterNanos ? nanos : nanos + laterNanos).toString();
        } catch (DateTimeParseException | ArithmeticException e) {
            StringBuilder row = sixColumns(reading);
            reading.values().stream().filter(Value::isFurther).forEach(value -> row.append(',').append(value.quantity()).append('=')
                    .append(value.digits()));
            return "# the time of " + row + " cannot be written in nanoseconds";
        }
    }

    /** The number as JSON spells it; null if it is not a number. */
    private static String number(String text) {
        if (!Numbers.isNumber(text)) {
            return null;
        }
        boolean negative = text.charAt(0) == '-';
        int at = negative || text.charAt(0) == '+' ? 1 : 0;
        while (text.charAt(at) == '0' && at + 1 < text.length() && Character.isDigit(text.charAt(at + 1))) {
            at++;
        }
        return negative ? "-" + text.substring(at) : text.substring(at);
    }

    private static String quoted(String text) {
        return new JsonWriter().value(text).toString();
    }
}
