package sensornet.sensor.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.payload.Numbers;
import sensornet.sensor.source.Quantity;

/**
 * The quantity and unit that a name such as {@code temperature_f} stands for. A value in our unit keeps its digits;
 * others are converted in decimal.
 *
 * @param said whether the name says the unit
 * @param added is added to the value first
 * @param factor the sum is then multiplied by this
 * @param divisor the product is then divided by this
 */
record Unit(Quantity quantity, boolean said, BigDecimal added, BigDecimal factor, BigDecimal divisor) {
    /** Digits after the point for values that have to be rounded. */
    private static final int DIGITS = 2;
    /** No instrument has more digits; without a bound a value such as 1e999999999 could fill the memory. */
    private static final int MAX_SCALE = 64;
    /** A pressure above this is in Pa: no air has so many hPa, and all air has more Pa. */
    private static final BigDecimal PASCALS = BigDecimal.valueOf(20_000);
    /** Before the name of a quantity of the air. */
    private static final String WHERE = "(?:air|ambient|barometric|atmospheric)_?";
    /**
     * The first of several temperatures may have the number 1. The second one is a separate quantity, even in a line
     * without the first.
     */
    private static final Pattern NAME = Pattern.compile("(?:" + WHERE + ")?(temperature|temp|tmp|rel(?:ative)?_?humidity|humidity|humid|humi|hum|rh|pressure|pres|barometer|baro)"
            + "(?:_?1)?(?:_?([a-z]+(?:_[a-z]+)?))?");
    /** Names that are only a unit: of Shelly, and of EasyLog, whose column is {@code Celsius(°C)}. */
    private static final Map<String, String> ONLY_UNITS = Map.of("tc", "c", "celsius", "c", "celsius_c", "c", "tf", "f", "fahrenheit", "f", "fahrenheit_f", "f");
    private static final Map<String, Unit> UNITS = Map.ofEntries(
            own(Quantity.TEMPERATURE, ""), own(Quantity.TEMPERATURE, "c"), own(Quantity.TEMPERATURE, "celsius"), own(Quantity.TEMPERATURE, "celsius_c"), own(Quantity.TEMPERATURE, "degc"),
            own(Quantity.TEMPERATURE, "deg_c"), own(Quantity.TEMPERATURE, "degrees_c"),
            unit(Quantity.TEMPERATURE, "degrees_f", "-32", "5", "9"), unit(Quantity.TEMPERATURE, "degf", "-32", "5", "9"), unit(Quantity.TEMPERATURE, "deg_f", "-32", "5", "9"),
            unit(Quantity.TEMPERATURE, "f", "-32", "5", "9"), unit(Quantity.TEMPERATURE, "fahrenheit", "-32", "5", "9"), unit(Quantity.TEMPERATURE, "farenheit", "-32", "5", "9"),
            unit(Quantity.TEMPERATURE, "fahrenheit_f", "-32", "5", "9"), unit(Quantity.TEMPERATURE, "k", "-273.15", "1", "1"),
            own(Quantity.HUMIDITY, ""), own(Quantity.HUMIDITY, "pct"), own(Quantity.HUMIDITY, "percent"), own(Quantity.HUMIDITY, "pct_rh"), own(Quantity.HUMIDITY, "rh"),
            own(Quantity.PRESSURE, ""), own(Quantity.PRESSURE, "hpa"), own(Quantity.PRESSURE, "mbar"), own(Quantity.PRESSURE, "mb"), own(Quantity.PRESSURE, "millibar"),
            own(Quantity.PRESSURE, "hectopascal"), unit(Quantity.PRESSURE, "in_hg", "0", "33.8638866667", "1"),
            unit(Quantity.PRESSURE, "pa", "0", "0.01", "1"), unit(Quantity.PRESSURE, "kpa", "0", "10", "1"),
            unit(Quantity.PRESSURE, "inhg", "0", "33.8638866667", "1"), unit(Quantity.PRESSURE, "mmhg", "0", "1.33322387415", "1"));

    /** Only where a field says the unit: what is called {@code pressure_bar} is mostly the pressure of water or of a tyre. */
    private static final Map<String, Unit> SAID = Map.ofEntries(unit(Quantity.TEMPERATURE, "kelvin", "-273.15", "1", "1"),
            unit(Quantity.TEMPERATURE, "imperial", "-32", "5", "9"), unit(Quantity.PRESSURE, "imperial", "0", "33.8638866667", "1"),
            unit(Quantity.PRESSURE, "in", "0", "33.8638866667", "1"), unit(Quantity.PRESSURE, "torr", "0", "1.33322387415", "1"),
            unit(Quantity.PRESSURE, "bar", "0", "1000", "1"), unit(Quantity.PRESSURE, "psi", "0", "68.9475729318", "1"));

    private static Map.Entry<String, Unit> own(Quantity quantity, String unit) {
        return unit(quantity, unit, "0", "1", "1");
    }

    private static Map.Entry<String, Unit> unit(Quantity quantity, String unit, String added, String factor, String divisor) {
        return Map.entry(quantity.word + ' ' + unit,
                new Unit(quantity, !unit.isEmpty(), new BigDecimal(added), new BigDecimal(factor), new BigDecimal(divisor)));
    }

    /** The unit for a name from {@code FieldNames}; null if it is none of the three main quantities. */
    static Unit of(String name) {
        if (ONLY_UNITS.containsKey(name)) {
            return of(Quantity.TEMPERATURE, ONLY_UNITS.get(name));
        }
        Matcher m = NAME.matcher(name);
        if (!m.matches()) {
            return null;
        }
        String unit = m.group(2) == null ? "" : m.group(2);
        Unit known = of(quantity(m.group(1)), unit);
        return known == null && unit.startsWith("in_") ? of(quantity(m.group(1)), unit.substring(3)) : known; // "Temperature in °F"
    }

    private static Quantity quantity(String word) {
        return word.startsWith("t") ? Quantity.TEMPERATURE : word.startsWith("p") || word.startsWith("b") ? Quantity.PRESSURE : Quantity.HUMIDITY;
    }

    /** Whether the name says more than it has to, such as {@code air_pressure}. A plain {@code pressure} beside it counts first. */
    static boolean saysWhere(String name) {
        return name.startsWith("air") || name.startsWith("ambient") || name.startsWith("atmospheric") || name.startsWith("baro");
    }

    /** The unit with that name, which is in lower case; null if the quantity has no such unit. */
    static Unit of(Quantity quantity, String unit) {
        return UNITS.get(quantity.word + ' ' + unit);
    }

    /** The same, for a unit that a field beside the value says. */
    static Unit said(Quantity quantity, String unit) {
        Unit known = of(quantity, unit);
        return known != null ? known : SAID.get(quantity.word + ' ' + unit);
    }

    /** The unit that is written behind a value, such as {@code °F} or {@code % rH}; null if the quantity has no such unit. */
    static Unit written(Quantity quantity, String text) {
        String word = word(text);
        return word.isEmpty() && (quantity != Quantity.HUMIDITY || !text.equals("%")) ? null : said(quantity, word);
    }

    /** The letters of a unit as people write it: {@code c} for {@code °C}, and for {@code degrees C}. */
    static String word(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKD).toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "").replaceFirst("^deg(rees)?", "");
    }

    /** Whether this is our unit, so that values keep their digits. */
    boolean isOurs() {
        return added.signum() == 0 && factor.equals(divisor);
    }

    /** The value in our unit; null if it has more digits than a value can have. */
    String convert(String number) {
        if (isOurs()) {
            return quantity == Quantity.PRESSURE && !said && isPascals(number) ? of(quantity, "pa").convert(number) : number;
        }
        BigDecimal value = parse(number);
        if (value == null) {
            return null;
        }
        BigDecimal product = value.add(added).multiply(factor);
        // Only thirds and ninths, and long factors, give more digits than were measured, and have to be rounded.
        boolean exact = divisor.equals(BigDecimal.ONE) && factor.scale() <= DIGITS;
        String text = (exact ? product : product.divide(divisor, DIGITS, RoundingMode.HALF_EVEN)).toPlainString();
        return Numbers.isNumber(text) ? text : null;
    }

    private static boolean isPascals(String number) {
        BigDecimal value = number.length() < 5 ? null : parse(number);
        return value != null && value.compareTo(PASCALS) > 0;
    }

    private static BigDecimal parse(String number) {
        try {
            BigDecimal value = new BigDecimal(number);
            return Math.abs((long) value.scale()) <= MAX_SCALE ? value : null;
        } catch (NumberFormatException e) {
            return null; // the exponent is too large for a number
        }
    }
}
