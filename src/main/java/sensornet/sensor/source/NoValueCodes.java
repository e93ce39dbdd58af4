package sensornet.sensor.source;

import java.util.regex.Pattern;

/** The numbers that loggers and libraries write where they have no value. */
public final class NoValueCodes {
    private static final Pattern ALWAYS = Pattern.compile("-(?:9{4,6}(?:\\.(?:0+|9+0*))?"
            + "|888\\.8+0*|999\\.9+0*|3276\\.80*|32768(?:\\.0+)?)");
    /** The DS18B20 library gives -127, and Campbell's loggers -6999 and -7999. */
    private static final Pattern MOSTLY = Pattern.compile("-(?:127|888|999|6999|7999)(?:\\.0+)?");
    /** Quantities that pass through such numbers on an ordinary day, as the power of a house that feeds the grid does. */
    private static final Pattern SIGNED = Pattern.compile(".*(?:power|current|energy|accel|gyro|magn|lon|orp|balance).*"
            + "|(?:.*_)?(?:w|va|var|ma|mv|dbm?|x|y|z)");

    private NoValueCodes() {
    }

    /** @param quantity the name of its column */
    public static boolean is(String number, String quantity) {
        return number.startsWith("-") && (ALWAYS.matcher(number).matches()
                || MOSTLY.matcher(number).matches() && !SIGNED.matcher(quantity).matches() && !Reception.describes(quantity));
    }
}
