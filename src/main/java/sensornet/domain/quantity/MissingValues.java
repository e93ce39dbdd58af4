package sensornet.domain.quantity;

import java.util.Arrays;
import java.util.regex.Pattern;

/** Recognizes the codes, such as -9999, that loggers and libraries write in place of a missing value. */
public final class MissingValues {
    /** The -127 °C of a disconnected DS18B20, converted to °F. Read as °C, it is a valid temperature for liquid nitrogen. */
    public static final double CUT_PROBE_F = -196.6;

    private static final Pattern ALWAYS_CODE = Pattern.compile("-(?:9{4,6}(?:\\.(?:0+|9+0*))?"
            + "|888\\.8+0*|999\\.9+0*|3276\\.80*|32768(?:\\.0+)?)");
    /** Codes that can be real values in some columns. The DS18B20 library writes -127, and Campbell loggers -6999 and -7999. */
    private static final Pattern USUALLY_CODE = Pattern.compile("-(?:127|888|999|6999|7999)(?:\\.0+)?");
    /** Quantities for which numbers like -127 are normal, such as the power of a house that exports to the grid. */
    private static final Pattern SIGNED = Pattern.compile(".*(?:power|current|energy|accel|gyro|magn|lon|orp|balance).*"
            + "|(?:.*_)?(?:w|va|var|ma|mv|dbm?|x|y|z)");
    /** Numbers that may be codes or measurements, sorted: repeated digits, register limits, and a DS18B20's error values. */
    private static final double[] SUSPECTS = {-9998, -9900, -8888, -7777, -3276.7, -999.25, -998,
        -327.68, CUT_PROBE_F, -99.99, -99.9, -99, 85, 99, 99.9, 99.99, 185, 327.67, 655.35, 888.8,
        888.88, 999, 999.9, 999.99, 3276.7, 6553.5, 6999, 7999, 9999, 9999.9, 9999.99, 32767, 65535, 99999, 99999.9, 999999};
    private static final double SMALLEST_SUSPECT = 85;
    /** If a DS18B20's other values reach this temperature in °C, a reading of 85 °C may be real. */
    private static final double WARM = 60;
    private static final Pattern LIGHT = Pattern.compile("(?:.*_)?(?:lx|lux|illuminance)");
    /** Quantities with real spikes far from all other values, such as power when a kettle runs, or light in direct sun. */
    private static final Pattern SPIKY = Pattern.compile("(?:.*_)?(?:w|watts?|power)|" + LIGHT);
    /** The most that four digits can show. Many loggers write it when a value is out of their range. */
    private static final double OVERRANGE_CODE = 9999;
    private static final double NEAR = 3;
    private static final double FAR_DEGREES = 40;

    /** The range of a column's values, excluding suspected codes. */
    public record Others(double min, double max) {
        public static final Others NONE = new Others(Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY);

        boolean exist() {
            return min <= max;
        }

        /** Whether the value lies more than {@code distance} outside this range. Always true if the range is empty. */
        boolean areFurtherThan(double distance, double value) {
            return value < min - distance || value > max + distance;
        }

        /** Whether the value's magnitude is several times the largest in this range, or it is negative while the range is not. */
        boolean areDwarfedBy(double value, double factor) {
            double size = exist() ? Math.max(Math.abs(min), Math.abs(max)) * factor : 0;
            return Math.abs(value) > NEAR * size || (value < 0 && min >= 0);
        }
    }

    private MissingValues() {
    }

    /** Whether the number is a well-known code for "no value" in this column, without considering other values. */
    public static boolean isKnownCode(String number, String column) {
        // Fast path for freezer readings: every known code is negative and has at least three digits before the point.
        if (!number.startsWith("-") || number.lastIndexOf('.', 3) >= 0) {
            return false;
        }
        return ALWAYS_CODE.matcher(number).matches() || (USUALLY_CODE.matcher(number).matches() && !takesAnyNumber(column));
    }

    /** Whether such numbers as -127 or 327.67 are ordinary values of the column, as they are of a power or a signal strength. */
    private static boolean takesAnyNumber(String column) {
        return SIGNED.matcher(column).matches() || ColumnMeaning.isReception(column);
    }

    /** Whether the number may be a code or a value, so that the column's other values have to decide. */
    public static boolean isSuspect(double value) {
        return Math.abs(value) >= SMALLEST_SUSPECT && Arrays.binarySearch(SUSPECTS, value) >= 0;
    }

    /**
     * Whether a suspect live value is a code. Earlier values are not considered, so a restart cannot change the result. A whole number such
     * as 999 ppm is probably real. {@link #CUT_PROBE_F} counts as a code, because only the caller knows if the input is in °C.
     *
     * @param measured the dimension that the column's title names, or null
     */
    public static boolean isCodeAlone(double value, String column, Dimension measured) {
        boolean isConverted = value > 600 && isSuspect(Math.rint((value - 32) / 1.8 * 100) / 100); // 621.8 °F is 327.67 °C
        if (!isSuspect(value) && !isConverted) {
            return false;
        }
        if ((value > 0 && value < 200) || value == -99) {
            return false; // A sudden 85 °C may be real, and must raise an alarm.
        }
        ColumnMeaning meaning = ColumnMeaning.of(column);
        if (measured == Dimension.TEMPERATURE || meaning.unit().dimension() == Dimension.TEMPERATURE) {
            return !(isConverted && meaning.isCelsius());
        }
        if (isConverted) {
            return false; // only temperatures are converted
        }
        return measured == Dimension.PERCENTAGE || !mayBeReal(value, meaning, measured);
    }

    /** Whether a suspected code may be a real value, for a quantity other than temperature and humidity. */
    private static boolean mayBeReal(double value, ColumnMeaning meaning, Dimension measured) {
        String column = meaning.column();
        if (meaning.kind() == ValueKind.COUNTER) {
            return true;
        }
        if ((value > 0 && LIGHT.matcher(column).matches()) || (measured == Dimension.PRESSURE && mayBeAirPressure(value))) {
            return true;
        }
        if (Math.abs(value) > OVERRANGE_CODE) {
            return false;
        }
        if (SPIKY.matcher(column).matches()) {
            return true;
        }
        return value != OVERRANGE_CODE && (isWhole(value) || takesAnyNumber(column));
    }

    /** Whether the value is a plausible air pressure in either hPa or Pa. */
    private static boolean mayBeAirPressure(double pressure) {
        return (pressure > 0 && pressure < 2000) || (pressure > 10_000 && pressure < 110_000);
    }

    private static boolean isWhole(double value) {
        return value == Math.rint(value);
    }

    /**
     * Whether a number in a file is a code, given the other values in its column. A small known code such as -127 counts as real if other
     * values come close to it, but -9999 never does. A merely suspect number counts as real unless it is far from all other values.
     *
     * @param scale the temperature scale, such as "c" or "f", or empty for other quantities
     * @param factor the multiplier that corrects {@code others}, such as 1000 if "1,013" was parsed as 1.013 but means 1013
     */
    public static boolean isCode(String digits, String column, String scale, Others others, double factor) {
        double value = Double.parseDouble(digits);
        if (value == 85 || value == 185) {
            return isPowerUpValue(value, scale, others);
        }
        if (isKnownCode(digits, column)) {
            return value <= -999.5 || others.areFurtherThan(NEAR, value);
        }
        if (isPeak(value, column)) {
            return false;
        }
        boolean isTemperature = !scale.isEmpty();
        boolean isFar = isTemperature ? others.areFurtherThan(FAR_DEGREES, value) : others.areDwarfedBy(value, factor);
        if (value > 0 && value < 999) {
            return others.exist() && isFar && (isTemperature || !mayBePercentage(value, digits, column));
        }
        return isFar && (others.exist() || isUnlikelyAlone(value, isTemperature));
    }

    /** Whether the value is a code if its column has no ordinary values. A constant 999 may be a count, but 9999 or -99 is a code. */
    private static boolean isUnlikelyAlone(double value, boolean isTemperature) {
        return isTemperature || value < 0 || value >= OVERRANGE_CODE;
    }

    /** After power-up, a DS18B20 reports 85 °C (185 °F) until its first measurement. */
    private static boolean isPowerUpValue(double value, String scale, Others others) {
        boolean isCelsius = value == 85;
        double warm = isCelsius ? WARM : WARM * 1.8 + 32;
        return others.exist() && scale.equals(isCelsius ? "c" : "f") && others.max < warm;
    }

    private static boolean isPeak(double value, String column) {
        return value > 0 && value <= OVERRANGE_CODE && isWhole(value) && SPIKY.matcher(column).matches();
    }

    /** 99 may be a percentage in any column, but 99.9 only if the column's name suggests a percentage. */
    private static boolean mayBePercentage(double value, String digits, String column) {
        return value <= 100 && (!digits.contains(".") || column.matches(".*(?:pct|hum).*"));
    }
}
