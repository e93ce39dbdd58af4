package sensornet.imports.cell;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Units as people and loggers write them. Those that can be converted have one spelling here, such as {@code f} and {@code inhg}. */
public final class UnitText {
    /** The degree sign, what people type for it, and what wrong encodings make of it. */
    private static final String DEGREE = "(?:\u00c2?[\u00b0\u00ba\u02da*?\u00f8\u00a1\ufffd]|\u00ef\u00bf\u00bd|&deg;"
            + "|(?<!\\p{L})(?i:deg(?:rees?)?|grad)[._]?)";
    private static final Pattern SCALE = Pattern.compile(DEGREE + " ?(?<a>[CFKcfk])(?![A-Za-z])|(?<b>[\u2103\u2109])"
            + "|(?i:(?:deg(?:rees?)?[ _]?)?(?<c>cel[sc]ius|centigrade|fah?renheit|kelvin))|[(\\[] ?o?(?<d>[CFKcf]) ?[)\\]]"
            + "|(?<![\\p{L}\\d])(?<e>[CF])[\u00b0\u00ba]|(?<=[a-z])Deg(?<f>[CF])");
    private static final Pattern PRESSURE = Pattern.compile(
            "(?i)(?<!\\p{L})(hpa|kpa|pa|mbars?|millibars?|mb|hectopascals?|in(?:ch(?:es)?)?[ _.]?hg|mm[ _]?hg|torr|psi)(?![\\p{L}/])"
            + "|[(\\[](bar)[)\\]]");
    private static final Pattern RELATIVE = Pattern.compile("(?i)% ?(?:r\\.? ?[hf]|hr)\\.?(?!\\p{L})"
            + "|(?<!\\p{L})(?:r[hf] ?%|(?:r\\. ?[hf]|h\\.? ?r|u\\.? ?r)\\.? ?(?:%|[(\\[]%[)\\]]))");
    private static final Pattern OTHER = Pattern.compile("[CFK%\u00b0]|[kmM\u00b5\u03bcu]?(?:V|A|W|Wh|VA|Hz|g|S/cm|g/m\\^?[3\u00b3])"
            + "|(?i:pp[mb]|lu?x|dbm?|dba|volts?|amps?|watts?|percent|pct|bar|[kcm]?m|ft|in|m/s|km/h|kph|mph|knots|kts?|deg(?:rees)?"
            + "|w/m\\^?[2\u00b2]|mm/hr?|in/hr?|l|m[3\u00b3]|rpm|ph|ntu|mg/l|bq/m[3\u00b3]|ms|s|sec)");

    private UnitText() {
    }

    /** {@code c}, {@code f} or {@code k} if the text names a scale of temperature anywhere; otherwise empty. */
    public static String temperature(String text) {
        String bare = text.strip();
        if (bare.length() == 1 && "CFKcf".contains(bare)) {
            return bare.toLowerCase(Locale.ROOT);
        }
        Matcher found = SCALE.matcher(text);
        if (!found.find()) {
            return "";
        }
        int group = 1;
        while (found.group(group) == null) {
            group++;
        }
        char first = found.group(group).charAt(0);
        return first == '\u2103' ? "c" : first == '\u2109' ? "f" : String.valueOf(Character.toLowerCase(first));
    }

    /** The unit of pressure that the text names anywhere; otherwise empty. */
    public static String pressure(String text) {
        Matcher found = PRESSURE.matcher(text);
        if (!found.find()) {
            return "";
        }
        String unit = found.group().toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
        return unit.matches("mb.*|milli.*|hecto.*") ? "hpa" : unit.startsWith("in") ? "inhg" : unit;
    }

    /** Whether the text has a unit that only relative humidity has, such as {@code %RH}. */
    public static boolean isRelativeHumidity(String text) {
        return RELATIVE.matcher(text).find();
    }

    /** Whether the text is a unit and nothing else, with or without brackets. */
    public static boolean isUnit(String text) {
        String bare = bare(text);
        return OTHER.matcher(bare).matches() || SCALE.matcher(bare).matches() || PRESSURE.matcher(bare).matches()
                || RELATIVE.matcher(bare).matches();
    }

    /** Without brackets around it. */
    public static String bare(String text) {
        boolean isBracketed = text.length() > 1 && "([".indexOf(text.charAt(0)) >= 0 && ")]".indexOf(text.charAt(text.length() - 1)) >= 0;
        return isBracketed ? text.substring(1, text.length() - 1).strip() : text;
    }

    /** The text without the units that {@link #temperature} and {@link #pressure} find. */
    static String without(String text) {
        return PRESSURE.matcher(SCALE.matcher(text).replaceAll(" ")).replaceAll(" ");
    }
}
