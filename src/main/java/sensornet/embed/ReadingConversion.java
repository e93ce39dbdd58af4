package sensornet.embed;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import sensornet.feed.CommittedReading;
import sensornet.payload.Numbers;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.Texts;
import sensornet.sensor.source.Timestamps;

/** Turns a program's values into a validated {@link Reading}. */
final class ReadingConversion {
    private static final Instant EARLIEST = Instant.parse("0000-01-01T00:00:00Z");
    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999999999Z");
    private static final int NANOS_PER_MILLI = 1_000_000;

    private ReadingConversion() {
    }

    /** @throws IllegalArgumentException with one line that names the invalid value */
    static Reading of(String sensor, Instant time, Map<String, ? extends Number> values) {
        return of(sensor, timestamp(time), values);
    }

    /** Like the other sources, this always writes three digits of milliseconds. */
    static Reading now(String sensor, Map<String, ? extends Number> values) {
        return of(sensor, Timestamps.format(Instant.now()), values);
    }

    private static Reading of(String sensor, String timestamp, Map<String, ? extends Number> values) {
        if (values.isEmpty()) {
            throw new IllegalArgumentException("the reading of " + Texts.shown(sensor) + " has no value: give one, such as temperature_c");
        }
        String[] usual = {"", "", ""};
        SortedMap<String, String> extraFields = new TreeMap<>();
        values.forEach((name, value) -> {
            int column = CommittedReading.USUAL.indexOf(name);
            if (column < 0) {
                extraFields.put(name, digits(name, value));
            } else {
                usual[column] = digits(name, value);
            }
        });
        return new Reading(sensor, timestamp, usual[0], usual[1], usual[2], extraFields);
    }

    private static String timestamp(Instant time) {
        if (time.isBefore(EARLIEST) || time.isAfter(LATEST)) {
            throw new IllegalArgumentException("the time " + time + " is outside the years 0 to 9999: check its unit");
        }
        boolean hasThreeDigits = time.getNano() > 0 && time.getNano() % NANOS_PER_MILLI == 0;
        return hasThreeDigits ? Timestamps.format(time) : time.toString(); // Both give the same text then, and the first is faster.
    }

    /** Keeps the number's own digits if they fit into a reading, and otherwise rounds it to a double. */
    private static String digits(String name, Number value) {
        if (value == null || !Double.isFinite(value.doubleValue())) {
            throw new IllegalArgumentException(Texts.shown(name) + " is " + value + ": give a finite number, or leave the column out");
        }
        String own = value.toString();
        return withoutExponent(Numbers.isNumber(own) ? own : Double.toString(value.doubleValue()));
    }

    /** Java writes ten million as 1.0E7, which is unusual in a CSV file. */
    private static String withoutExponent(String digits) {
        if (digits.indexOf('E') < 0) {
            return digits;
        }
        BigDecimal number = new BigDecimal(digits).stripTrailingZeros();
        boolean fits = Math.abs(number.scale()) < Numbers.MAX_LENGTH && Numbers.isNumber(number.toPlainString());
        return fits ? number.toPlainString() : digits;
    }
}
