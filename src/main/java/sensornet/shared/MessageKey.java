package sensornet.shared;

import java.math.BigDecimal;
import java.util.SortedMap;

/** What two copies of one message have in common: the sensor and its values, however these are spelled. */
public record MessageKey(String text) {
    /** @param values by quantity, without those that describe the reception */
    public static MessageKey of(String sensor, SortedMap<String, String> values) {
        StringBuilder text = new StringBuilder(sensor);
        values.forEach((quantity, digits) -> text.append('|').append(quantity).append('=').append(normalised(digits)));
        return new MessageKey(text.toString());
    }

    /** One version of a decoder prints 21.500 where another prints 21.5. */
    private static String normalised(String digits) {
        try {
            return new BigDecimal(digits).stripTrailingZeros().toString();
        } catch (NumberFormatException | ArithmeticException e) {
            return digits; // an exponent beyond an int
        }
    }
}
