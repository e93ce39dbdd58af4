package sensornet.sensor.guard;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import sensornet.domain.choice.ProbeFamily;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Range;

/**
 * The values that a source can physically give. A value outside is not a measurement but a broken wire, a bit error or a
 * wrong unit. The rows of the chips are the measuring ranges from their data sheets.
 * {@code --sensor-option ID:<quantity>-range=MIN..MAX} replaces an entry.
 *
 * @param of the source that the row is about, as messages name it
 */
public record Ranges(String of, Range temperature, Range humidity, Range pressure) {
    private static final Range PERCENT = Range.of("0", "100");
    /** The value of a DS18B20 before its first measurement. */
    private static final BigDecimal POWER_UP = BigDecimal.valueOf(85);
    /** A DS18B20 may really measure 85 if the reading before differs by no more degrees than this. */
    private static final BigDecimal STEP = BigDecimal.TEN;
    /** A value so near to the end of a range may come from bits that are all 0 or all 1. */
    private static final BigDecimal NEAR = new BigDecimal("0.1");
    /** Chips for which all bits 0 and all bits 1 are the ends of both ranges. */
    private static final Pattern LINEAR = Pattern.compile("sht|hdc|aht|dht20|htu|si70");
    private static final Set<String> ONE_WIRE = Set.of("w1_slave_temp", "ds18b20");
    private static final String COLDEST_PROBE = Integer.toString(ProbeFamily.COLDEST);
    /** For barometers without a row of their own. */
    private static final Range AIR = Range.of("300", "1100");

    /** No value can be outside, not even after an offset was added. */
    static final Ranges PHYSICS = new Ranges("anything", Range.of("-273.15", "100000"), PERCENT, Range.of("0", "1000000"));
    /** A program may read any instrument, also one in liquid nitrogen. But now and then a radio receiver decodes noise as -204.8 °C. */
    public static final Ranges PROGRAM = new Ranges("a program", Range.of("-200", "1000"), PERCENT, Range.of("10", "2000"));
    /** Boards, processors, disks. A sensor that does not answer gives 65261.85 °C (all bits set) or -128 °C. */
    public static final Ranges HWMON = new Ranges("a hwmon chip", Range.of("-100", "250"), PERCENT, AIR);
    /** Thermocouple amplifiers are IIO devices too. */
    public static final Ranges IIO = new Ranges("an IIO device", Range.of("-273.15", "2000"), PERCENT, AIR);

    private static final Map<String, Ranges> CHIPS = chips();

    private static Map<String, Ranges> chips() {
        List<Ranges> rows = List.of(
                chip("bme280", "-40", "85", AIR), chip("bmp280", "-40", "85", AIR), chip("bmp180", "-40", "85", AIR),
                chip("bmp085", "-40", "85", AIR), chip("bme680", "-40", "85", AIR), chip("bmp380", "-40", "85", Range.of("300", "1250")),
                chip("bmp580", "-40", "85", Range.of("300", "1250")), chip("dps310", "-40", "85", Range.of("300", "1200")),
                chip("ms5607", "-40", "85", Range.of("10", "1200")), chip("ms5611", "-40", "85", Range.of("10", "1200")),
                chip("mpl3115", "-40", "85", Range.of("200", "1100")), chip("lps22hb", "-40", "85", Range.of("260", "1260")),
                chip("lps25h", "-30", "105", Range.of("260", "1260")), chip("lps331ap", "-40", "85", Range.of("260", "1260")),
                chip("dht11", "-40", "80", AIR), chip("dht22", "-40", "80", AIR), chip("hts221", "-40", "120", AIR),
                chip("si7020", "-40", "125", AIR), chip("htu21", "-40", "125", AIR), chip("sht3x", "-40", "125", AIR),
                chip("sht4x", "-40", "125", AIR),
                // w1_slave_temp is the name of the 1-wire thermometers in hwmon. They give 127.9375 when a wire is off.
                chip("w1_slave_temp", COLDEST_PROBE, "125", AIR), chip("ds18b20", COLDEST_PROBE, "125", AIR),
                chip("aht10", "-40", "85", AIR), chip("aht20", "-40", "85", AIR), chip("dht20", "-40", "80", AIR));
        Map<String, Ranges> byName = new HashMap<>();
        for (String name : List.of("hdc100x", "hdc1000", "hdc1008", "hdc1010", "hdc1050", "hdc1080", "hdc2010", "hdc2080", "hdc3020",
                "hdc3021", "hdc3022", "sht20", "sht21", "sht25", "shtc3", "si7013", "si7021")) {
            byName.put(name, chip(name, "-40", "125", AIR));
        }
        rows.forEach(r -> byName.put(r.of, r));
        // A thermocouple can measure more than 125 °C too, but the upper bound also filters the values of a broken wire.
        byName.put("max31850", chip("w1_slave_temp", "-270", "125", AIR));
        return byName;
    }

    private static Ranges chip(String name, String coldest, String hottest, Range pressure) {
        return new Ranges(name, Range.of(coldest, hottest), PERCENT, pressure);
    }

    /** The row of that chip, otherwise that of its kind. A name such as {@code dht11@4} means a {@code dht11}. */
    public static Ranges ofChip(String name, Ranges kind) {
        int at = name.indexOf('@');
        return CHIPS.getOrDefault((at < 0 ? name : name.substring(0, at)).toLowerCase(Locale.ROOT), kind);
    }

    /**
     * Whether this is not a measurement although each value is plausible. This happens with a 1-wire thermometer that was
     * just switched on, and with a chip whose bits for temperature and humidity are all 0 or all 1.
     *
     * @param humidity this and the others are null if there is none
     * @param before the temperature of the reading before
     */
    boolean isNothing(BigDecimal temperature, BigDecimal humidity, BigDecimal before) {
        if (temperature == null || !CHIPS.containsKey(of)) {
            return false;
        }
        if (ONE_WIRE.contains(of)) {
            return temperature.compareTo(POWER_UP) == 0 && (before == null || before.subtract(POWER_UP).abs().compareTo(STEP) > 0);
        }
        return humidity != null && LINEAR.matcher(of).lookingAt() && !this.temperature.holdsInside(temperature, NEAR) && !this.humidity.holdsInside(humidity, NEAR);
    }

    /** Returns whether this is the row of a DS18B20, and the temperature is below it. */
    boolean isTooColdForDs18b20(BigDecimal celsius) {
        return this == CHIPS.get("w1_slave_temp") && celsius.compareTo(temperature.least()) < 0;
    }

    Range range(Quantity quantity) {
        return switch (quantity) {
            case TEMPERATURE -> temperature;
            case HUMIDITY -> humidity;
            case PRESSURE -> pressure;
        };
    }
}
