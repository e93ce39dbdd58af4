package sensornet.cli.setup;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.alarm.Condition;

/** Puts limits as a freezer's label has them, such as -15 or 2-8, into the words of a rule. The parser of rules reads the numbers. */
final class ShortLimits {
    /** In °C. A warmer limit may as well guard a fridge or a greenhouse against frost. */
    private static final double WARMEST_OF_FREEZER = -10;
    private static final String AMOUNT = "[-+]?\\d+(?:[.,]\\d+)?(?:°?[CF]|°)?";
    private static final Pattern RANGE = Pattern.compile(
            "(?i)(?:outside )?(?<from>" + AMOUNT + ")(?<between> ?(?:-|to|\\.\\.) ?)(?<to>" + AMOUNT + ")(?<delay> for .*|)");
    private static final Pattern SINGLE = Pattern.compile("(?i)(?<side>[<>]?) ?(?<limit>" + AMOUNT + ")(?<delay> for .*|)");

    private ShortLimits() {
    }

    /** Refuses what can mean two things, and returns any other text as it is. The sensor's present {@code celsius} may be null. */
    static String expand(String answer, Number celsius) {
        String plain = answer.replaceAll("[−–]", "-").replaceAll("\\h+", " ").replaceAll("(?i) (?=°|[CF]\\b)", "");
        Matcher range = RANGE.matcher(plain);
        boolean isRuleAlready = plain.matches("(?i)outside \\S+\\.\\.\\S.*");
        if (range.matches() && !isRuleAlready) {
            return outside(range.group("from"), range.group("between"), range.group("to")) + range.group("delay");
        }
        Matcher single = SINGLE.matcher(plain);
        return single.matches() ? beyond(single.group("side"), single.group("limit"), celsius) + single.group("delay") : answer;
    }

    private static String outside(String from, String between, String to) {
        boolean mayBeMinus = between.equals(" -") || (from.startsWith("-") && between.contains("-"));
        if (mayBeMinus && Character.isDigit(to.charAt(0))) {
            throw new IllegalArgumentException("the dash before " + to + " could be a minus sign: type '" + from + " to -" + to + "' or '"
                    + from + " to " + to + "'");
        }
        String unit = "(?i)[°CF]"; // often only one of the two has it
        boolean rises = inCelsius(from.replaceAll(unit, "")) <= inCelsius(to.replaceAll(unit, ""));
        return "outside " + (rises ? from + ".." + to : to + ".." + from);
    }

    private static String beyond(String side, String limit, Number celsius) {
        if (side.isEmpty() && !isUpperOfFreezer(inCelsius(limit), celsius)) {
            throw new IllegalArgumentException(limit + " can be an upper or a lower limit: type 'above " + limit + "', 'below " + limit
                    + "', or a range such as 2-8");
        }
        return (side.equals("<") ? "below " : "above ") + limit;
    }

    /** A warm probe tells nothing, since it often still lies on the desk. */
    private static boolean isUpperOfFreezer(double limit, Number celsius) {
        if (celsius == null || celsius.doubleValue() >= 0) {
            return limit <= WARMEST_OF_FREEZER;
        }
        return celsius.doubleValue() < limit && limit < 0;
    }

    private static double inCelsius(String amount) {
        return ((Condition.Limits) SensorSettings.parse("above " + amount).condition()).high();
    }
}
