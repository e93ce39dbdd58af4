package sensornet.internal.quantity;

import java.util.Arrays;
import java.util.regex.Pattern;

/** The numbers that loggers and libraries write where they have no value. */
public final class MissingValues {
    /** The -127 °C of a cut DS18B20, in Fahrenheit. In °C it is the temperature of liquid nitrogen. */
    public static final double CUT_PROBE_F = -196.6;

    private static final Pattern ALWAYS = Pattern.compile("-(?:9{4,6}(?:\\.(?:0+|9+0*))?"
            + "|888\\.8+0*|999\\.9+0*|3276\\.80*|32768(?:\\.0+)?)");
    /** The DS18B20 library gives -127, and Campbell's loggers -6999 and -7999. */
    private static final Pattern MOSTLY = Pattern.compile("-(?:127|888|999|6999|7999)(?:\\.0+)?");
    /** Quantities that pass through such numbers on an ordinary day, as the power of a house that feeds the grid does. */
    private static final Pattern SIGNED = Pattern.compile(".*(?:power|current|energy|accel|gyro|magn|lon|orp|balance).*"
            + "|(?:.*_)?(?:w|va|var|ma|mv|dbm?|x|y|z)");
    /** Nines, full registers, the start value of a DS18B20, and its -127 in Fahrenheit. Each may be a measurement too. */
    private static final double[] SUSPECTS = {-9998, -9900, -8888, -7777, -3276.7, -999.25, -998,
        -327.68, CUT_PROBE_F, -99.99, -99.9, -99, 85, 99, 99.9, 99.99, 185, 327.67, 655.35, 888.8,
        888.88, 999, 999.9, 999.99, 3276.7, 6553.5, 6999, 7999, 9999, 9999.9, 9999.99, 32767, 65535, 99999, 99999.9, 999999};
    private static final double SMALLEST_SUSPECT = 85;
    /** A DS18B20 beyond this may really measure 85 degrees. */
    private static final double WARM = 60;
    private static final Pattern LIGHT = Pattern.compile("(?:.*_)?(?:lx|lux|illuminance)");
    /** A kettle or a ray of sun is far from all other values. */
    private static final Pattern SPIKY = Pattern.compile("(?:.*_)?(?:w|watts?|power)|" + LIGHT);
    /** The most that four digits can show. Many loggers write it when a value is out of their range. */
    private static final double OVERRANGE_CODE = 9999;
    private static final double NEAR = 3;
    private static final double FAR_DEGREES = 40;

    /** The range of a column's values that are no suspects. */
    public record Others(double least, double most) {
        public static final Others NONE = new Others(Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY);

        boolean exist() {
            return least <= most;
        }

        /** Whether the value is more than that outside their range. So it is if there are none. */
        boolean areFurtherThan(double distance, double value) {
            return value < least - distance || value > most + distance;
        }

        /** Whether the value is several times as large as any of them, or is negative while none of them is. */
        boolean areDwarfedBy(double value, double factor) {
            double size = exist() ? Math.max(Math.abs(least), Math.abs(most)) * factor : 0;
            return Math.abs(value) > NEAR * size || (value < 0 && least >= 0);
        }
    }

    private MissingValues() {
    }

    /** Whether the number is a code whatever stands around it. */
    public static boolean isKnownCode(String number, String column) {
        // Each is negative and has three digits before its point, so a freezer's values need no pattern.
        if (!number.startsWith("-") || number.lastIndexOf('.', 3) >= 0) {
            return false;
        }
        return ALWAYS.matcher(number).matches() || (MOSTLY.matcher(number).matches() && !takesAnyNumber(column));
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
     * Judges a live value without any other, so that a restart changes nothing. A whole number such as 999 ppm is likely true.
     * {@link #CUT_PROBE_F} counts as a code here: only the caller knows whether the line says °C.
     *
     * @param measured what the column's title says; or null
     */
    public static boolean isCodeAlone(double value, String column, Dimension measured) {
        boolean isConverted = value > 600 && isSuspect(Math.rint((value - 32) / 1.8 * 100) / 100); // 621.8 °F is 327.67 °C
        if (!isSuspect(value) && !isConverted) {
            return false;
        }
        if ((value > 0 && value < 200) || value == -99) {
            return false; // a sudden 85 °C may be true, and has to ring
        }
        ColumnMeaning meaning = ColumnMeaning.of(column);
        if (measured == Dimension.TEMPERATURE || meaning.unit().dimension() == Dimension.TEMPERATURE) {
            return !(isConverted && meaning.isCelsius());
        }
        if (isConverted) {
            return false; // only temperatures are converted
        }
        return measured == Dimension.PERCENTAGE || !mayBeTrue(value, meaning, measured);
    }

    /** For a suspect of a quantity that is neither a temperature nor a humidity. */
    private static boolean mayBeTrue(double value, ColumnMeaning meaning, Dimension measured) {
        String column = meaning.column();
        if (meaning.kind() == ValueKind.COUNTER) {
            return true;
        }
        if ((value > 0 && LIGHT.matcher(column).matches()) || (measured == Dimension.PRESSURE && mayBeOfAir(value))) {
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

    /** In hPa or in Pa. */
    private static boolean mayBeOfAir(double pressure) {
        return (pressure > 0 && pressure < 2000) || (pressure > 10_000 && pressure < 110_000);
    }

    private static boolean isWhole(double value) {
        return value == Math.rint(value);
    }

    /**
     * Judges a number of a file by the other values of its column. A known code is a value if the others come close to it, and a suspect
     * is a value unless it is far from all of them.
     *
     * @param scale of a temperature; otherwise empty
     * @param factor by which the others are greater than they were read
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

    /** A column with nothing but 999 may count something. One with nothing but 9999 or -99 has no values. */
    private static boolean isUnlikelyAlone(double value, boolean isTemperature) {
        return isTemperature || value < 0 || value >= OVERRANGE_CODE;
    }

    /** A DS18B20 says 85 °C, which is 185 °F, until it has measured. */
    private static boolean isPowerUpValue(double value, String scale, Others others) {
        boolean isCelsius = value == 85;
        double warm = isCelsius ? WARM : WARM * 1.8 + 32;
        return others.exist() && scale.equals(isCelsius ? "c" : "f") && others.most < warm;
    }

    private static boolean isPeak(double value, String column) {
        return value > 0 && value <= OVERRANGE_CODE && isWhole(value) && SPIKY.matcher(column).matches();
    }

    /** 99 may be one in any column, and 99.9 where the name says so. */
    private static boolean mayBePercentage(double value, String digits, String column) {
        return value <= 100 && (!digits.contains(".") || column.matches(".*(?:pct|hum).*"));
    }
}
