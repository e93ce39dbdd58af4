package sensornet.internal.quantity;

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
 * What a column of the record holds, as far as its name tells: {@code soil_moisture_pct} is the gauge "soil moisture" in %.
 *
 * @param label the name without its unit, in lower case and with blanks
 * @param kind what the name suggests. The values may show otherwise: a {@code pump} of 37 is no state, and a
 *        {@code rain_mm} that often falls is no counter
 * @param isTemperature whether a probe measures it, as {@code probe_c}, {@code temp2} or {@code freezer_temp_f}; not a dew point
 */
public record ColumnMeaning(String column, String label, UnitOfMeasure unit, ValueKind kind, boolean isTemperature) {
    private static final Pattern LETTERED = Pattern.compile("(?:.*_)?(?:phase|channel|ch)");
    private static final Pattern COUNTER = Pattern.compile("(?:^|_)(?:total|a?energy)|counter|_(?:k?wh|j|m3)$"
            + "|(?:^|_)(?:(?:event|daily|weekly|monthly|yearly)?rain(?:fall)?|precipitation)"
            + "(?:_(?:piezo|today|event|daily|day|week|weekly|month|monthly|year|yearly))*\\d?_(?:mm|cm|in)$"
            + "|^(?:rainfall|precipitation)$");
    /** What a battery holds goes up and down, and so does the amount of a sliding period. */
    private static final Pattern NO_COUNTER = Pattern.compile("(?:^|_)rate|remaining|stored|capacity|available|hourly|last");
    private static final Pattern MOMENTARY = Pattern.compile("power|current|voltage|factor");
    private static final Set<Dimension> COUNTED = Set.of(Dimension.LENGTH, Dimension.ENERGY, Dimension.VOLUME);
    private static final Pattern DIFFERENCE = Pattern.compile("delta|diff(?!us)|offset|spread");
    private static final Pattern BATTERY = Pattern.compile("(?:^|_|\\d)v?bat(?:t|tery|v)?(?:_|\\d|$)|battery|batt\\d*$");
    /** Of rtl_433 ({@code -M level}, and the number of a copy), Zigbee, Bluetooth, Wi-Fi and LoRa gateways. */
    private static final Pattern RECEPTION = Pattern.compile("freq[12]?|noise|sequence_num|repeats?|retransmit|hops_away|hop_limit"
            + "|(?:.*_)?(?:rx|lora|wifi)?(?:rssi|l?snr|lqi|link_?quality|signal_?strength)(?:_dbm?)?|wifi_signal(?:_dbm?)?");
    private static final Map<String, String> SPELLED = Map.ofEntries(Map.entry("vpd", "VPD"), Map.entry("ok", "OK"),
            Map.entry("co2", "CO₂"), Map.entry("co", "CO"), Map.entry("voc", "VOC"), Map.entry("tvoc", "TVOC"), Map.entry("uv", "UV"),
            Map.entry("ph", "pH"), Map.entry("pm1", "PM1"), Map.entry("pm2", "PM2"), Map.entry("pm10", "PM10"),
            Map.entry("pm25", "PM2.5"), Map.entry("pm2p5", "PM2.5"), Map.entry("rssi", "RSSI"), Map.entry("snr", "SNR"));
    /** Only a conversion or a derived quantity gives more digits than this. */
    private static final int MEASURED_DIGITS = 12;
    private static final int MOST_CACHED = 5000;
    private static final Map<String, ColumnMeaning> CACHE = new ConcurrentHashMap<>();

    /** Quick enough to be called for each value. Any thread. */
    public static ColumnMeaning of(String column) {
        if (CACHE.size() > MOST_CACHED) {
            CACHE.clear();
        }
        return CACHE.computeIfAbsent(column, ColumnMeaning::read);
    }

    private static ColumnMeaning read(String column) {
        boolean endsInSerial = TitleWords.withoutHexIds(column).endsWith(" "); // an address may end in _db
        for (int at = column.indexOf('_'); at > 0 && !endsInSerial; at = column.indexOf('_', at + 1)) {
            UnitOfMeasure unit = UnitOfMeasure.withEnding(column.substring(at + 1));
            String stem = column.substring(0, at);
            if (unit != UnitOfMeasure.NONE && isMeant(unit, stem)) {
                return new ColumnMeaning(column, stem.replace('_', ' '), unit, kindOf(column, unit), isProbe(stem, unit));
            }
        }
        return new ColumnMeaning(column, column.replace('_', ' '), UnitOfMeasure.NONE, kindOf(column, UnitOfMeasure.NONE),
                isProbe(column, UnitOfMeasure.NONE));
    }

    private static boolean isProbe(String stem, UnitOfMeasure unit) {
        TitleMeaning title = TitleMeaning.of(stem, unit.symbol());
        // A name without a unit at its end counts as °C. That would be wrong for tempf, so such a name is no temperature here.
        boolean isScaleKnown = unit != UnitOfMeasure.NONE || (title.unit().matches("c?") && !stem.matches(".*_(?:tf|id)"));
        return title.quantity() == Dimension.TEMPERATURE && title.isMeasured() && isScaleKnown && !DIFFERENCE.matcher(stem).find();
    }

    /** Whether the ending is a unit. A last letter may also be a phase, "min" a minimum, and "in" indoors. In doubt it is none. */
    private static boolean isMeant(UnitOfMeasure unit, String stem) {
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

    /** Empty unless it is a state. */
    public Optional<StateWords> states() {
        return kind == ValueKind.STATE ? StateWords.of(column) : Optional.empty();
    }

    /**
     * What a sentence says of it after the sensor's name: "humidity", or "door" for {@code door_open}. It is empty for the usual
     * temperature, and for a name such as {@code on}, which is only the word for its state.
     */
    public String topic() {
        if (column.equals("temperature_c")) {
            return "";
        }
        return states().map(words -> label.replaceFirst("(?i)(^| )" + words.one() + "$", "")).orElse(label);
    }

    /** The word for a state as it can follow "is": a battery is "low", and a detector is "showing motion". */
    public String afterIs(String word) {
        if (isBattery() && word.equals("not OK")) {
            return "low";
        }
        return word.endsWith("contact") || word.endsWith("motion") ? "showing " + word : word;
    }

    /** Whether its values are in °C, and so follow the {@link TemperatureScale}. A dew point's do too. */
    public boolean isCelsius() {
        return unit == UnitOfMeasure.CELSIUS;
    }

    /** A difference of 1 °C is one of 1.8 °F, not 33.8. */
    public boolean isDifference() {
        return DIFFERENCE.matcher(column).find();
    }

    /** A recorded temperature in °C. One without a unit stays as it is. */
    public double toCelsius(double value) {
        return converted(value, unit, UnitOfMeasure.CELSIUS).orElse(value);
    }

    /** The charge, voltage or state of a battery. */
    public boolean isBattery() {
        return BATTERY.matcher(column).find() && !isTemperature();
    }

    /** Whether it says how the device is, and not what it measures: battery, radio and uptime. */
    public boolean isHousekeeping() {
        boolean isOfRadio = isReception(column) || column.endsWith("txpower") || column.endsWith("tx_power");
        return isBattery() || isOfRadio || column.startsWith("uptime");
    }

    /** Whether it describes how a message was received, and so can differ between two copies of it. */
    public static boolean isReception(String column) {
        return RECEPTION.matcher(column).matches();
    }

    /** The symbol of the unit that people see; empty if there is none. */
    public String symbol(TemperatureScale scale) {
        return shownUnit(scale).symbol();
    }

    /** A recorded value in the unit that people see. */
    public double shown(double value, TemperatureScale scale) {
        return converted(value, unit, shownUnit(scale)).orElseThrow();
    }

    private UnitOfMeasure shownUnit(TemperatureScale scale) {
        return isCelsius() && scale == TemperatureScale.F ? UnitOfMeasure.FAHRENHEIT : unit;
    }

    /** A recorded value with its unit, such as "-12.5 °C". A converted one has one decimal: 7.78 °C came as 46 °F. */
    public String amount(double value, TemperatureScale scale) {
        double seen = shownUnit(scale) == unit ? value : Math.rint(shown(value, scale) * 10) / 10;
        return digits(seen) + (unit == UnitOfMeasure.NONE ? "" : " " + symbol(scale));
    }

    /** A measured value, rounded as {@code value} of the page rounds it: 21.4 °C, 1013.7 hPa, 3.27 V, 0.125 mm. */
    public String reading(double value, TemperatureScale scale) {
        double size = Math.abs(value);
        if (!Double.isFinite(value) || shownUnit(scale) != unit || size < 0.001) {
            return amount(value, scale);
        }
        return amount(BigDecimal.valueOf(value).setScale(decimals(size, scale), RoundingMode.HALF_UP).doubleValue(), scale);
    }

    /** How many digits after the point people are shown of a value of that size. */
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
     * A value that was typed with a unit, in the unit of this column. Temperatures and pressures are converted. Empty if the unit is
     * unknown or another one. A column whose name has no unit, such as {@code co2}, takes any known unit as its own.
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
