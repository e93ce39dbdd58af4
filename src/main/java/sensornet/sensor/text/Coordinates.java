package sensornet.sensor.text;

import java.util.regex.Pattern;

/**
 * Distinguishes geographic coordinates from place names. Ambiguous text counts as a place name, so that two freezers in different places
 * never merge into one sensor.
 */
final class Coordinates {
    private static final String DEGREES = "(?:[-+]|[NSEW] ?)?\\d+\\.\\d{2,}\u00b0?(?: ?[NSEW])?";
    private static final String HEIGHT = "[-+]?\\d+(?:\\.\\d+)?";
    /** Matches coordinates such as {@code -33.87, 151.21} and {@code (48.13N 11.57E 520)}. */
    private static final Pattern POSITION = Pattern.compile("[(\\[]?" + DEGREES + "[,; ]+" + DEGREES + "(?:[,; ]+" + HEIGHT + ")?[)\\]]?");

    private Coordinates() {
    }

    static boolean isPosition(Field field) {
        boolean isLocation = field.name().equalsIgnoreCase("location") || field.name().equalsIgnoreCase("standort");
        return isLocation && POSITION.matcher(field.text()).matches();
    }
}
