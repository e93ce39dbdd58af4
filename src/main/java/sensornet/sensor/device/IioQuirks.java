package sensornet.sensor.device;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import sensornet.sensor.source.Quantity;

/**
 * Corrects for IIO drivers that do not use the units documented by the kernel. Later kernels fixed some drivers, so a quirk is detected
 * from the reported numbers wherever possible.
 *
 * @param chip the driver's name for the hardware
 */
record IioQuirks(String chip) {
    /**
     * These chips scale to degrees, not millidegrees, at least in older kernels. They are listed by name because other drivers can have an
     * equally small scale that does mean millidegrees.
     */
    private static final Pattern DEGREES = Pattern.compile("hts221|mpl3115|hp206c|hdc302.|lps(?:331ap|25h|001wp)");
    /** Separates the two units: an affected chip's scale is at most 0.0625 in degrees or percent, but above 1 in thousandths. */
    private static final BigDecimal LARGEST_STEP = new BigDecimal("0.1");
    private static final BigDecimal MAX_KILOPASCALS = BigDecimal.valueOf(200);
    private static final BigDecimal ICP10100_OFFSET = BigDecimal.valueOf(-45_000);

    private static final Further CO2_FRACTION = new Further("co2", "_ppm", 6);
    private static final Further VOC_FRACTION = new Further("voc", "_ppb", 9);
    private static final Map<String, Further> EXTRA_FIELDS = Map.of(
            "sgp40 in_concentration", new Further("voc", "_index", 0),
            "sgp40 in_resistance", new Further("resistance", "_raw", 0), // ticks on a logarithmic scale
            // These chips report concentrations as a fraction of 1, not in percent.
            "sgp30 in_concentration_co2", CO2_FRACTION, "sgp30 in_concentration_voc", VOC_FRACTION,
            "sgpc3 in_concentration_voc", VOC_FRACTION,
            "iaq-core in_concentration_co2", CO2_FRACTION, "iaq-core in_concentration_voc", VOC_FRACTION);

    /** The name, unit suffix and decimal shift of an extra field; see {@link Device.Channel#shift()}. */
    record Further(String word, String unit, int shift) {
    }

    static IioQuirks of(String model) {
        return new IioQuirks(model.toLowerCase(Locale.ROOT).replaceFirst("^ams-|@.*", ""));
    }

    /**
     * Returns whether {@code (raw + offset) * scale} is in degrees or percent, rather than in thousandths.
     *
     * @param scale the scale, or null if it is unreadable. Null counts as small: if that guess is wrong, the range check rejects the
     *     values, whereas the opposite mistake would produce plausible but wrong values
     */
    boolean isWhole(Quantity quantity, BigDecimal scale) {
        boolean isSmall = scale == null || scale.abs().compareTo(LARGEST_STEP) < 0;
        return isSmall && (quantity == Quantity.HUMIDITY || (quantity == Quantity.TEMPERATURE && DEGREES.matcher(chip).matches()));
    }

    BigDecimal scaled(BigDecimal raw, BigDecimal offset, BigDecimal scale) {
        boolean isOffsetScaled = chip.startsWith("icp101") && offset.compareTo(ICP10100_OFFSET) == 0;
        return isOffsetScaled ? raw.multiply(scale).add(offset) : raw.add(offset).multiply(scale);
    }

    /** Converts an {@code _input} value to the documented unit. Older BME680 drivers report hPa and fractional degrees. */
    BigDecimal input(Quantity quantity, BigDecimal value) {
        if (!chip.startsWith("bme68")) {
            return value;
        }
        if (quantity == Quantity.PRESSURE && value.compareTo(MAX_KILOPASCALS) > 0) {
            return value.movePointLeft(1);
        }
        return quantity == Quantity.TEMPERATURE && value.scale() > 0 ? value.movePointRight(3) : value;
    }

    Further further(IioChannel channel, IioType type) {
        return EXTRA_FIELDS.getOrDefault(chip + ' ' + channel.name(),
                new Further(channel.word(type.word), type.unit(channel.modifier()), type.shift(channel.modifier())));
    }
}
