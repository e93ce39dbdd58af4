package sensornet.domain.quantity;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a recorded column holds, inferred from its name: {@code soil_moisture_pct} is the gauge "soil moisture" in %.
 *
 * @param label the name without its unit, in lower case and with spaces
 * @param kind the kind that the name suggests. The values may contradict it: a {@code pump} of 37 is not a state, and a {@code rain_mm}
 *     that often decreases is not a counter
 * @param isTemperature true for a measured temperature such as {@code probe_c} or {@code temp2}, but not for a dew point
 */
public record ColumnMeaning(String column, String label, UnitOfMeasure unit, ValueKind kind, boolean isTemperature) {
    private static final Pattern LETTERED = Pattern.compile("(?:.*_)?(?:phase|channel|ch)");
    private static final Pattern COUNTER = Pattern.compile("(?:^|_)(?:total|a?energy)|counter|_(?:k?wh|j|m3)$"
            + "|(?:^|_)(?:(?:event|daily|weekly|monthly|yearly)?rain(?:fall)?|precipitation)"
            + "(?:_(?:piezo|today|event|daily|day|week|weekly|month|monthly|year|yearly))*\\d?_(?:mm|cm|in)$"
            + "|^(?:rainfall|precipitation)$");
    /** Words that rule out a counter. Rates, a battery's stored energy and totals over a sliding window can all decrease. */
    private static final Pattern NO_COUNTER = Pattern.compile("(?:^|_)rate|remaining|stored|capacity|available|hourly|last");
    private static final Pattern MOMENTARY = Pattern.compile("power|current|voltage|factor");
    private static final Set<Dimension> COUNTED = Set.of(Dimension.LENGTH, Dimension.ENERGY, Dimension.VOLUME);
    private static final Pattern DIFFERENCE = Pattern.compile("delta|diff(?!us)|offset|spread");
    private static final Pattern BATTERY = Pattern.compile("(?:^|_|\\d)v?bat(?:t|tery|v)?(?:_|\\d|$)|battery|batt\\d*$");
    /** Radio reception fields from rtl_433 ({@code -M level} and repeat counters), Zigbee, Bluetooth, Wi-Fi and LoRa gateways. */
    private static final Pattern RECEPTION = Pattern.compile("freq[12]?|noise|sequence_num|repeats?|retransmit|hops_away|hop_limit"
            + "|(?:.*_)?(?:rx|lora|wifi)?(?:rssi|l?snr|lqi|link_?quality|signal_?strength)(?:_dbm?)?|wifi_signal(?:_dbm?)?");
    private static final Map<String, String> SPELLED = Map.ofEntries(Map.entry("vpd", "VPD"), Map.entry("ok", "OK"),
            Map.entry("co2", "CO₂"), Map.entry("co", "CO"), Map.entry("voc", "VOC"), Map.entry("tvoc", "TVOC"), Map.entry("uv", "UV"),
            Map.entry("ph", "pH"), Map.entry("pm1", "PM1"), Map.entry("pm2", "PM2"), Map.entry("pm10", "PM10"),
            Map.entry("pm25", "PM2.5"), Map.entry("pm2p5", "PM2.5"), Map.entry("rssi", "RSSI"), Map.entry("snr", "SNR"));
    /** The maximum precision of a measurement, in digits. Longer values come from a conversion or a derived quantity. */
    private static final int MEASURED_DIGITS = 12;
    private static final int MAX_CACHED = 5000;
    private static final Map<String, ColumnMeaning> CACHE = new ConcurrentHashMap<>();

    /** Returns the column's meaning. Results are cached, so it is fast enough to call for every value. Thread-safe. */
    public static ColumnMeaning of(String column) {
        if (CACHE.size() > MAX_CACHED) {
            CACHE.clear();
        }
        return CACHE.computeIfAbsent(column, ColumnMeaning::read);
    }

    private static ColumnMeaning read(String column) {
        boolean endsInSerial = TitleWords.withoutHexIds(column).endsWith(" "); // A hex address may end in _db, which is not a unit.
        for (int at = column.indexOf('_'); at > 0 && !endsInSerial; at = column.indexOf('_', at + 1)) {
            UnitOfMeasure unit = UnitOfMeasure.withEnding(column.substring(at + 1));
            String stem = column.substring(0, at);
            if (unit != UnitOfMeasure.NONE && isUnitSuffix(unit, stem)) {
                return new ColumnMeaning(column, stem.replace('_', ' '), unit, kindOf(column, unit), isProbe(stem, unit));
            }
        }
        return new ColumnMeaning(column, column.replace('_', ' '), UnitOfMeasure.NONE, kindOf(column, UnitOfMeasure.NONE),
                isProbe(column, UnitOfMeasure.NONE));
    }

    private static boolean isProbe(String stem, UnitOfMeasure unit) {
        TitleMeaning title = TitleMeaning.of(stem, unit.symbol());
        // A temperature without a unit suffix is assumed to be in °C. That would be wrong for tempf, so such a name does not count.
        boolean isScaleKnown = unit != UnitOfMeasure.NONE || (title.unit().matches("c?") && !stem.matches(".*_(?:tf|id)"));
        return title.quantity() == Dimension.TEMPERATURE && title.isMeasured() && isScaleKnown && !DIFFERENCE.matcher(stem).find();
    }

    /** Whether the suffix really is a unit. A single letter may be an electrical phase, "min" a minimum, and "in" indoors. */
    private static boolean isUnitSuffix(UnitOfMeasure unit, String stem) {
        if (unit == UnitOfMeasure.MINUTE || unit == UnitOfMeasure.INCH) {
            return unit.dimension().isNamedIn(stem);
        }
        return unit.ending().length() > 1 || (!LETTERED.matcher(stem).matches() && !unit.dimension().isContradictedBy(stem));
    }

    private static ValueKind kindOf(String column, UnitOfMeasure unit) {
        boolean canCount = unit == UnitOfMeasure.NONE ? !MOMENTARY.matcher(column).find() : COUNTED.contains(unit.dimension());
        if (canCount && COUNTER.matcher(column).find() && !NO_COUNTER.matcher(column).find()) {
            return ValueKind.COUNTER;
        }
        return unit == UnitOfMeasure.NONE && StateWords.of(column).isPresent() ? ValueKind.STATE : ValueKind.GAUGE;
    }

    /** The label as a heading: "Soil moisture", "CO₂". */
    public String heading() {
        String[] words = label.split(" ", -1);
        String text = Arrays.stream(words).map(word -> SPELLED.getOrDefault(word, word)).collect(Collectors.joining(" "))
                .replace("PM2 5", "PM2.5");
        return text.isEmpty() || SPELLED.containsKey(words[0]) ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** Returns the words for this column's 0 and 1, or empty if the column is not a state. */
    public Optional<StateWords> states() {
        return kind == ValueKind.STATE ? StateWords.of(column) : Optional.empty();
    }

    /**
     * Returns the noun that follows the sensor's name in a message, such as "humidity", or "door" for {@code door_open}. It is empty for
     * {@code temperature_c}, and for a name such as {@code on} that consists only of a state word.
     */
    public String topic() {
        if (column.equals("temperature_c")) {
            return "";
        }
        return states().map(words -> label.replaceFirst("(?i)(^| )" + words.one() + "$", "")).orElse(label);
    }

    /** Rephrases a state word so that it can follow "is": a battery is "low", and a detector is "showing motion". */
    public String afterIs(String word) {
        if (isBattery() && word.equals("not OK")) {
            return "low";
        }
        return word.endsWith("contact") || word.endsWith("motion") ? "showing " + word : word;
    }

    /** Whether the values are in °C, and so are displayed in the chosen {@link TemperatureScale}. This includes dew points. */
    public boolean isCelsius() {
        return unit == UnitOfMeasure.CELSIUS;
    }

    /** Whether the column holds a difference, which converts without an offset: 1 °C becomes 1.8 °F, not 33.8 °F. */
    public boolean isDifference() {
        return DIFFERENCE.matcher(column).find();
    }

    /** Converts a recorded temperature to °C. If the column has no temperature unit, returns the value unchanged. */
    public double toCelsius(double value) {
        return converted(value, unit, UnitOfMeasure.CELSIUS).orElse(value);
    }

    /** Whether the column holds a battery's charge, voltage or state. */
    public boolean isBattery() {
        return BATTERY.matcher(column).find() && !isTemperature();
    }

    /** Whether the column describes the device itself (battery, radio or uptime) instead of what the device measures. */
    public boolean isHousekeeping() {
        boolean isOfRadio = isReception(column) || column.endsWith("txpower") || column.endsWith("tx_power");
        return isBattery() || isOfRadio || column.startsWith("uptime");
    }

    /** Whether the column describes how a message was received, and so can differ between two copies of the same message. */
    public static boolean isReception(String column) {
        return RECEPTION.matcher(column).matches();
    }

    /** Returns the symbol of the display unit, or an empty string if the column has no unit. */
    public String symbol(TemperatureScale scale) {
        return shownUnit(scale).symbol();
    }

    /** Converts a recorded value to the display unit. */
    public double shown(double value, TemperatureScale scale) {
        return converted(value, unit, shownUnit(scale)).orElseThrow();
    }

    private UnitOfMeasure shownUnit(TemperatureScale scale) {
        return isCelsius() && scale == TemperatureScale.F ? UnitOfMeasure.FAHRENHEIT : unit;
    }

    /** Formats a value with its unit, such as "-12.5 °C". Converted values are rounded to one decimal, so 7.78 °C shows as 46 °F. */
    public String amount(double value, TemperatureScale scale) {
        double seen = shownUnit(scale) == unit ? value : Math.rint(shown(value, scale) * 10) / 10;
        return digits(seen) + (unit == UnitOfMeasure.NONE ? "" : " " + symbol(scale));
    }

    /** Formats a measurement, rounded as by the dashboard's {@code value()} function: 21.4 °C, 1013.7 hPa, 3.27 V, 0.125 mm. */
    public String reading(double value, TemperatureScale scale) {
        double size = Math.abs(value);
        if (!Double.isFinite(value) || shownUnit(scale) != unit || size < 0.001) {
            return amount(value, scale);
        }
        return amount(BigDecimal.valueOf(value).setScale(decimals(size, scale), RoundingMode.HALF_UP).doubleValue(), scale);
    }

    /** Returns the number of decimal places to display for a value of this magnitude. */
    public int decimals(double size, TemperatureScale scale) {
        if (size >= 10 || symbol(scale).matches("°[CF]|%")) {
            return 1;
        }
        return size >= 1 ? 2 : 3;
    }

    private static String digits(double value) {
        if (!Double.isFinite(value)) {
            return String.valueOf(value);
        }
        BigDecimal number = BigDecimal.valueOf(value).stripTrailingZeros();
        if (number.precision() > MEASURED_DIGITS) {
            number = number.round(new MathContext(Math.max(0, number.precision() - number.scale()) + 2)).stripTrailingZeros();
        }
        return Math.abs(number.scale()) > MEASURED_DIGITS ? number.toString() : number.toPlainString();
    }

    /**
     * Converts a value that the user typed with a unit to this column's unit. Returns empty if the typed unit is unknown or incompatible;
     * only temperatures and pressures are convertible. If the column's name has no unit, a temperature is in °C, and any other column, such
     * as {@code co2}, accepts every known non-temperature unit.
     */
    public OptionalDouble typed(double value, String typedUnit) {
        UnitOfMeasure own = unit == UnitOfMeasure.NONE && isTemperature() ? UnitOfMeasure.CELSIUS : unit;
        return UnitOfMeasure.parse(typedUnit).map(given -> own == UnitOfMeasure.NONE && given.dimension() != Dimension.TEMPERATURE
                ? OptionalDouble.of(value) : converted(value, given, own)).orElse(OptionalDouble.empty());
    }

    private OptionalDouble converted(double value, UnitOfMeasure from, UnitOfMeasure to) {
        if (from == to || !Double.isFinite(value)) {
            return OptionalDouble.of(value);
        }
        if (from.dimension() != to.dimension() || from.conversion().isEmpty() || to.conversion().isEmpty()) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of(from.conversion().get().into(to.conversion().get(), value, isDifference()));
    }
}
