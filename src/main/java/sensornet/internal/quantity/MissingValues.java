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
    private static final double NEAR = 3;
    private static final double FAR_DEGREES = 40;

    /** The range of a column's values that are no suspects. */
    public record Others(double least, double most) {
        public static final Others NONE = new Others(Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY);

        boolean exist() {
            return least <= most;
        }
    }

    private MissingValues() {
    }

    /** Whether the number is a code whatever stands around it. */
    public static boolean isKnownCode(String number, String column) {
        // Each has three digits before its point, so a freezer's values need no pattern.
        return number.startsWith("-") && number.lastIndexOf('.', 3) < 0 && (ALWAYS.matcher(number).matches()
                || MOSTLY.matcher(number).matches() && !SIGNED.matcher(column).matches() && !ColumnMeaning.isReception(column));
    }

    /** Whether the column's other values have to decide. */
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
        if (!isSuspect(value) && !isConverted || value > 0 && value < 200 || value == -99) {
            return false; // a sudden 85 °C may be true, and has to ring
        }
        ColumnMeaning meaning = ColumnMeaning.of(column);
        if (measured == Dimension.TEMPERATURE || meaning.unit().dimension() == Dimension.TEMPERATURE) {
            return !(isConverted && meaning.isCelsius());
        }
        boolean passesThrough = meaning.kind() == ValueKind.COUNTER || value > 0 && (LIGHT.matcher(column).matches()
                || measured == Dimension.PRESSURE && (value < 2000 || value > 10_000 && value < 110_000));
        return !isConverted && (measured == Dimension.PERCENTAGE || !passesThrough && (Math.abs(value) > 9999
                || !SPIKY.matcher(column).matches() && (value == 9999
                        || value != Math.rint(value) && !SIGNED.matcher(column).matches() && !ColumnMeaning.isReception(column))));
    }

    /**
     * Judges a known code or a suspect. The first is a value if the column passes through it; the second unless it is far from all others.
     *
     * @param scale of a temperature; otherwise empty
     * @param factor by which the others are greater than they were read
     */
    public static boolean isCode(String digits, String column, String scale, Others others, double factor) {
        double value = Double.parseDouble(digits);
        double size = others.exist() ? Math.max(Math.abs(others.least), Math.abs(others.most)) * factor : 0;
        boolean isFar = !scale.isEmpty() ? value < others.least - FAR_DEGREES || value > others.most + FAR_DEGREES
                : Math.abs(value) > NEAR * size || value < 0 && others.least >= 0;
        if (value == 85 || value == 185) {
            return others.exist() && scale.equals(value == 85 ? "c" : "f") && others.most < (value == 85 ? WARM : WARM * 1.8 + 32);
        }
        if (value > 0 && value <= 9999 && value == Math.rint(value) && SPIKY.matcher(column).matches()) {
            return false;
        }
        if (value > 0 && value < 999) {
            return others.exist() && isFar
                    && (!scale.isEmpty() || value > 100 || digits.contains(".") && !column.matches(".*(?:pct|hum).*"));
        }
        return isKnownCode(digits, column) ? value <= -999.5 || value < others.least - NEAR || value > others.most + NEAR
                : isFar && (others.exist() || value < 0 || value >= 9999 || !scale.isEmpty());
    }
}
