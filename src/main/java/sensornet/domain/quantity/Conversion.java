package sensornet.domain.quantity;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import sensornet.model.payload.Numbers;

/**
 * The unit conversion {@code (value + added) * factor / divisor}. It uses decimal arithmetic, so that a reading gets the same digits
 * through every input path.
 */
public record Conversion(BigDecimal added, BigDecimal factor, BigDecimal divisor) {
    /** Digits after the point for values that have to be rounded. */
    private static final int DIGITS = 2;
    /** No instrument has more digits; without a bound a value such as 1e999999999 could fill the memory. */
    private static final int MAX_SCALE = 64;

    Conversion(String added, String factor, String divisor) {
        this(new BigDecimal(added), new BigDecimal(factor), new BigDecimal(divisor));
    }

    public boolean isIdentity() {
        return added.signum() == 0 && factor.equals(divisor);
    }

    /** Converts a number in text form. Returns null if the number or the result has too many digits for a reading. */
    public String apply(String number) {
        if (isIdentity()) {
            return number;
        }
        BigDecimal value;
        try {
            value = new BigDecimal(number);
        } catch (NumberFormatException e) {
            return null; // the exponent is too large
        }
        if (Math.abs((long) value.scale()) > MAX_SCALE) {
            return null;
        }
        BigDecimal product = value.add(added).multiply(factor);
        // Round only after a division (by 9, for °F) or a long factor, since only these add digits that were not measured.
        boolean exact = divisor.equals(BigDecimal.ONE) && factor.scale() <= DIGITS;
        String text = (exact ? product : product.divide(divisor, DIGITS, RoundingMode.HALF_EVEN)).toPlainString();
        return Numbers.isNumber(text) ? text : null;
    }

    /** Converts a value from this conversion's source unit to the source unit of {@code other}, without rounding. */
    public double into(Conversion other, double value, boolean isDifference) {
        BigDecimal scaled = BigDecimal.valueOf(value).add(isDifference ? BigDecimal.ZERO : added).multiply(factor).multiply(other.divisor)
                .divide(divisor.multiply(other.factor), MathContext.DECIMAL128);
        return (isDifference ? scaled : scaled.subtract(other.added)).doubleValue();
    }
}
