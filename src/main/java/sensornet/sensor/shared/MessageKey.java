package sensornet.sensor.shared;

import java.math.BigDecimal;
import java.util.SortedMap;

/** Identifies copies of the same message by their sensor id and values, regardless of how the numbers are formatted. */
public record MessageKey(String text) {
    /** @param values the values by quantity, excluding those that depend on the receiver, such as signal strength */
    public static MessageKey of(String sensor, SortedMap<String, String> values) {
        StringBuilder text = new StringBuilder(sensor);
        values.forEach((quantity, digits) -> text.append('|').append(quantity).append('=').append(normalised(digits)));
        return new MessageKey(text.toString());
    }

    /** Strips trailing zeros, because one version of a decoder may print 21.500 where another prints 21.5. */
    private static String normalised(String digits) {
        try {
            return new BigDecimal(digits).stripTrailingZeros().toString();
        } catch (NumberFormatException | ArithmeticException e) {
            return digits; // The exponent does not fit into an int.
        }
    }
}
