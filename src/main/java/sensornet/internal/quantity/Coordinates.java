package sensornet.internal.quantity;

import java.util.regex.Pattern;

/** Tells a position on the map from the name of a place. A position names no sensor, since it changes when the device moves. */
public final class Coordinates {
    private static final String COORDINATE = "[-+NSEW]?\\d+(?:\\.\\d+)?(?:°[\\d.'\"′″ ]*+| )?[NSEW]?";
    /** Two or three numbers and nothing else, as in {@code -33.9, 151.2}; or two with many decimals, as in {@code geo:48.137,11.575}. */
    private static final Pattern POSITION = Pattern.compile("[(\\[]?" + COORDINATE + "(?:[,; ]*(?<=[,; ])" + COORDINATE + "){1,2}[)\\]]?"
            + "|.*\\d[.,]\\d{3}.*\\d[.,]\\d{3}.*");
    private static final int LONGEST = 80;

    private Coordinates() {
    }

    /** @param name of the field or column that has the text */
    public static boolean isPosition(String name, String text) {
        boolean isLocation = name.equalsIgnoreCase("location") || name.equalsIgnoreCase("standort");
        return isLocation && text.length() <= LONGEST && POSITION.matcher(text).matches();
    }
}
