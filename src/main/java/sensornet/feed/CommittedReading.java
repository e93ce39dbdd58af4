package sensornet.feed;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import sensornet.payload.Numbers;
import sensornet.payload.Payload;
import sensornet.payload.QuantityNames;
import sensornet.payload.Times;

/**
 * A reading that has its place in the record. Time and values keep the digits that the sensor sent.
 *
 * @param sequence its number in this history; a merge can give it another one
 * @param timestamp in UTC, as recorded
 * @param values those of {@link #USUAL} that it has, in that order, then the further ones by name
 * @param origin the start of the peer that took it, {@code id/incarnation}; empty if it was read from a CSV file
 * @param counter the origin's own count, from 1 on; with the origin it identifies the reading in every history. 0 without an origin
 */
public record CommittedReading(long sequence, String sensor, String timestamp, List<Value> values, String origin, long counter) {
    /** The quantities for which every CSV file has a column. */
    public static final List<String> USUAL = List.copyOf(QuantityNames.COLUMNS.subList(3, QuantityNames.COLUMNS.size()));
    /** What {@link #millis} returns for a day or an hour that does not exist. */
    public static final long NO_TIME = Long.MIN_VALUE;

    /**
     * One measured quantity.
     *
     * @param quantity the name of its column, such as {@code temperature_c}
     * @param digits never empty
     */
    public record Value(String quantity, String digits) {
        /** The order of a reading's values. */
        public static final Comparator<Value> ORDER =
                Comparator.comparingInt((Value value) -> value.isFurther() ? USUAL.size() : USUAL.indexOf(value.quantity))
                        .thenComparing(Value::quantity);

        /** NaN if the digits are no number; infinite if it is too large. */
        public double number() {
            byte[] text = digits.getBytes(StandardCharsets.ISO_8859_1);
            return Numbers.end(text, 0, text.length) == text.length ? Numbers.value(text, 0, text.length) : Double.NaN;
        }

        /** Whether it is none of {@link #USUAL}. */
        public boolean isFurther() {
            return !USUAL.contains(quantity);
        }
    }

    public CommittedReading {
        values = List.copyOf(values);
    }

    /** The reading that {@code payload} has just parsed. */
    static CommittedReading of(long sequence, Payload payload, String origin, long counter) {
        List<Value> values = new ArrayList<>(USUAL.size() + payload.further());
        for (int i = 0; i < USUAL.size(); i++) {
            int field = Payload.TEMPERATURE + i;
            if (payload.to(field) > payload.from(field)) {
                values.add(new Value(USUAL.get(i), text(payload, payload.from(field), payload.to(field))));
            }
        }
        for (int i = 0; i < payload.further(); i++) {
            values.add(new Value(text(payload, payload.nameFrom(i), payload.nameTo(i)),
                    text(payload, payload.valueFrom(i), payload.valueTo(i))));
        }
        return new CommittedReading(sequence, text(payload, payload.from(Payload.SENSOR), payload.to(Payload.SENSOR)),
                text(payload, payload.from(Payload.TIME), payload.to(Payload.TIME)), values, origin, counter);
    }

    private static String text(Payload payload, int from, int to) {
        return new String(payload.buf(), from, to - from, StandardCharsets.ISO_8859_1);
    }

    /** The timestamp in milliseconds since 1970, or {@link #NO_TIME}. */
    public long millis() {
        byte[] text = timestamp.getBytes(StandardCharsets.ISO_8859_1);
        boolean valid = text.length > 0 && Times.end(text, 0, text.length) == text.length && Times.exists(text, 0, text.length);
        return valid ? Times.millis(text, 0, text.length) : NO_TIME;
    }

    /** The digits of that quantity; empty if the reading lacks it. */
    public String digits(String quantity) {
        for (Value value : values) {
            if (value.quantity.equals(quantity)) {
                return value.digits;
            }
        }
        return "";
    }

    /** The value of that quantity; NaN if the reading lacks it. */
    public double number(String quantity) {
        return new Value(quantity, digits(quantity)).number();
    }

    /** The id of the peer that took the reading; empty without an origin. */
    public String host() {
        return origin.substring(0, Math.max(0, origin.indexOf('/')));
    }

    /** The same reading with other values. */
    public CommittedReading with(List<Value> others) {
        return new CommittedReading(sequence, sensor, timestamp, others, origin, counter);
    }
}
